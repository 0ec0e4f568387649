package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.deploy.ensemble.EnsembleLayout;
import io.grove.deploy.ensemble.LocalEnsemble;
import io.grove.deploy.system.Distribution.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real commands that stream: in pipes, on full disks, across sessions, and with what users type. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class StreamsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private LocalEnsemble ensemble;
    private String server;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path members) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(members, 1);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.patience());
        server = layout.clientAddresses();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    /** A script for bash, in which "$@" is the program. */
    private ProcessBuilder bash(String script) {
        ProcessBuilder builder = Distribution.launcher().command(List.of());
        builder.command().addAll(0, List.of("bash", "-o", "pipefail", "-c", script, "bash"));
        builder.environment().put("GROVE_SERVERS", server);
        return builder.directory(folder.toFile());
    }

    private Outcome run(String script) throws Exception {
        return Distribution.run(bash(script));
    }

    private List<String> lines(String file) throws Exception {
        return Files.exists(folder.resolve(file)) ? Files.readAllLines(folder.resolve(file)) : List.of();
    }

    @Test
    void commandsEndQuietlyWithTheirReaderEvenIfNothingHappens() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/fd/1")), "needs Linux");

        for (String command : List.of("watch /quiet --json", "audit /quiet --follow")) {
            Outcome outcome = run("\"$@\" " + command + " | head -n 1");
            assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
            assertThat(outcome.out()).hasLineCount(1);
            assertThat(outcome.err()).doesNotContain("grove:");
        }
        assertThat(run("yes 'stat /' 2>/dev/null | \"$@\" shell | head -n 1 >/dev/null; exit ${PIPESTATUS[1]}"))
                .isEqualTo(new Outcome(141, "", ""));
        assertThat(run("\"$@\" watch /quiet --initial --exec yes | head -n 1; exit ${PIPESTATUS[0]}")
                        .exitCode())
                .isEqualTo(141);
    }

    @Test
    void aWatchFailsWhenItsOutputCannotBeWritten() throws Exception {
        assumeTrue(Files.exists(Path.of("/dev/full")), "needs a device that is full");

        for (String redirection : List.of(">/dev/full", ">&-")) {
            Outcome outcome = run("\"$@\" watch /quiet --json " + redirection);
            assertThat(outcome.exitCode()).as(outcome.toString()).isOne();
            assertThat(outcome.err()).contains("the output is incomplete");
        }
    }

    @Test
    void aWatchRepeatsAFailedRunAndOutlastsItsSession() throws Exception {
        Process watch = bash("exec \"$@\" watch /job --json --resume position --retries 1 --retry-pause 0.01s"
                        + " --exec sh -- -c 'echo $(cat) >>runs; ! mkdir failed 2>/dev/null'")
                .redirectError(folder.resolve("err").toFile())
                .start();
        try {
            await().atMost(PATIENCE).until(() -> !lines("position").isEmpty());
            try (GroveClient client = Grove.connect(ClientConfig.of(server))) {
                client.blocking().create("/job", "one".getBytes(UTF_8));
            }
            await().atMost(PATIENCE).until(() -> lines("runs").size() == 2);
            Outcome ended =
                    run("for id in $(\"$@\" sessions list -o value); do \"$@\" sessions kill $id && echo $id; done");
            assertThat(ended.out()).as(ended.toString()).isNotEmpty();
            assertThat(run("\"$@\" set /job two").exitCode()).isZero();
            await().atMost(PATIENCE).until(() -> lines("runs").size() >= 3);
        } finally {
            watch.destroy();
            watch.waitFor();
        }

        assertThat(lines("runs")).containsExactly("one", "one", "two");
        assertThat(lines("err").get(0)).startsWith("{").contains("exit code 1", "retry 1 of 1");
    }

    @Test
    void quotesAndLocalTimesMeanWhatTheyMeanInAShell() throws Exception {
        Files.writeString(folder.resolve("script"), "create /a\\ b \\\n  'it'\\''s' # why\nget '/a b'\n");
        assertThat(run("\"$@\" shell <script").out()).isEqualTo("/a b\nit's\n");

        LocalDateTime soon =
                LocalDateTime.now(ZoneOffset.ofHours(-2)).plusHours(1).withNano(0);
        await().atMost(PATIENCE)
                .until(() -> run("TZ=UTC+2 \"$@\" audit '/a b' --since 1h30m --until " + soon)
                        .out()
                        .contains("create"));
    }
}
