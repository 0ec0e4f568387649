package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.style.Markdown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client commands as processes against an ensemble with one member down. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CliIT {
    private LocalEnsemble ensemble;
    private Path directory;

    @BeforeAll
    void startAndKillOne(@TempDir Path temporary) throws Exception {
        directory = temporary;
        ensemble = LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        ensemble.kill("m1");
        ensemble.awaitLeader(Distribution.longDeadline());
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    private Distribution.Outcome grove(String... arguments) throws Exception {
        return Distribution.run(withServers(arguments));
    }

    private String[] withServers(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--servers=" + ensemble.layout().clientAddresses());
        return all.toArray(String[]::new);
    }

    private static void assertExit(Distribution.Outcome outcome, int exitCode) {
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
    }

    @Test
    void whatIsCreatedIsReadBackByAnotherProcess() throws Exception {
        assertExit(grove("create", "/greeting", "hello"), 0);

        Distribution.Outcome read = grove("get", "/greeting");

        assertExit(read, 0);
        assertThat(read.out().strip()).isEqualTo("hello");
        assertThat(read.err()).isEmpty();
    }

    @Test
    void theShellRunsWhatWasTypedWhileItStarted() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/fd")), "needs Linux's version of the program script");
        String script = """
                printf '%s\\n' 'create /typed-ahead x' quit | script -qec 'exec "$GROVE" shell "$SERVERS"' /dev/null
                """;
        ProcessBuilder terminal = new ProcessBuilder("bash", "-c", script);
        terminal.environment().put("GROVE", Distribution.launcher().script().toString());
        terminal.environment().put("SERVERS", "--servers=" + ensemble.layout().clientAddresses());
        terminal.environment().put("TERM", "xterm-256color");

        Distribution.Outcome outcome = Distribution.run(terminal);

        assertThat(outcome.out()).as("%s", outcome).contains("grove> ");
        assertExit(grove("get", "/typed-ahead"), 0);
    }

    @Test
    void inputFromASlowProducerIsNotIgnoredAndALoopKeepsItsInput() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/fd")), "needs /proc");
        String script = """
                coproc silent { read -r; }
                "$0" create /late "$1" <&"${silent[0]}"
                echo "exit code $?"
                echo >&"${silent[1]}"
                printf '%s\\n' a b | while read -r name; do "$0" create "/loop-$name" "$1"; done
                """;
        String servers = "--servers=" + ensemble.layout().clientAddresses();
        String grove = Distribution.launcher().script().toString();

        Distribution.Outcome outcome = Distribution.run(new ProcessBuilder("bash", "-c", script, grove, servers));

        assertThat(outcome.out().lines()).as("%s", outcome).containsExactly("exit code 2", "/loop-a", "/loop-b");
    }

    @Test
    void jsonOutputIsOneObjectPerLine() throws Exception {
        assertExit(grove("create", "/for-programs", "x"), 0);

        Distribution.Outcome read = grove("get", "/for-programs", "--json", "--stat");

        assertExit(read, 0);
        assertThat(read.out().lines())
                .singleElement()
                .asString()
                .startsWith("{")
                .contains("\"/for-programs\"");
    }

    @Test
    void outputThatCannotBeWrittenIsAnError() throws Exception {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full), "needs a device that is full");
        Path err = directory.resolve("full.err");

        Process reading = Distribution.start(full, err, withServers("scan", "/"));

        assertThat(reading.waitFor()).isEqualTo(1);
        assertThat(err).content().startsWith("grove: the output is incomplete: ");
    }

    @Test
    void aRejectionNamesItsReason() throws Exception {
        assertExit(grove("create", "/versioned", "0"), 0);

        Distribution.Outcome rejected = grove("set", "/versioned", "1", "--version", "7");

        assertExit(rejected, 1);
        assertThat(rejected.errorLines()).singleElement().asString().contains("BAD_VERSION");
        assertExit(grove("get", "/missing"), 1);
    }

    @Test
    void wrongUsageIsExitCodeTwo() throws Exception {
        assertExit(grove("get"), 2);
        assertExit(grove("no-such-command"), 2);
    }

    @Test
    void noConnectionIsExitCodeThree() throws Exception {
        Distribution.Outcome outcome = Distribution.run(
                "get",
                "/",
                "--timeout=2s",
                "--servers=" + EnsembleLayout.HOST + ":"
                        + ensemble.layout().member("m1").client());

        assertExit(outcome, 3);
        assertThat(outcome.errorLines())
                .singleElement()
                .asString()
                .startsWith("grove: NO_CONNECTION: connection refused: ");
    }

    @Test
    void theDistributionCarriesItsDocumentation() throws IOException {
        Path home = Distribution.home();

        assertThat(home.resolve("README.md")).isRegularFile();
        assertThat(home.resolve("docs/reference/guarantees.md")).isRegularFile();
        assertThat(home.resolve("proto").resolve("grove")).isDirectory();
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(file -> file.toString().endsWith(".md"))
                            .flatMap(page -> new Markdown(page)
                                    .deadLinks().stream().map(link -> home.relativize(page) + ": " + link)))
                    .as("ship the target of the link in src/main/assembly/directory.xml")
                    .isEmpty();
        }
    }

    @Test
    void statusShowsWhoIsDownAndThatTheOthersAgree() throws Exception {
        Distribution.Outcome status = grove("status", "--timeout=5s");

        assertExit(status, 5);
        assertThat(status.err()).contains("does not answer");
        assertThat(status.out()).contains("unreachable", "leader", "follower", "m2", "m3");
    }

    @Test
    void anEphemeralLivesAsLongAsItsCommand() throws Exception {
        Path out = directory.resolve("ephemeral.out");
        Process holder = Distribution.start(
                out, directory.resolve("ephemeral.err"), withServers("create", "-e", "/held", "by me"));
        try {
            Distribution.longDeadline().await("it says so", () -> out.toFile().length() > 0 || !holder.isAlive());
            assertExit(grove("get", "/held"), 0);
        } finally {
            holder.destroy();
        }
        assertThat(holder.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertExit(grove("get", "/held"), 1);
    }

    @Test
    void aWatchShowsChangesOfOthers() throws Exception {
        assertExit(grove("create", "/watched", "0"), 0);
        Path out = directory.resolve("watch.out");
        Process watching =
                Distribution.start(out, directory.resolve("watch.err"), withServers("watch", "/watched", "--json"));
        try {
            // Keeps changing the znode until a change is shown, because the watch may not have started yet.
            Distribution.longDeadline().await("a change is shown", () -> {
                change("/watched");
                return read(out).contains("/watched");
            });
        } finally {
            watching.destroy();
        }
        assertThat(watching.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    private void change(String path) {
        try {
            assertExit(grove("set", path, "more"), 0);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
