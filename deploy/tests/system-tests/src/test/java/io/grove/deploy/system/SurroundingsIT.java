package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.SessionDescription;
import io.grove.client.SessionsOptions;
import io.grove.deploy.system.Distribution.Outcome;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real commands in pipes, on full disks, across sessions, and with various proxy settings, locales and home
 * directories.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SurroundingsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private LocalEnsemble ensemble;
    private String server;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path members) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(members, 1);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        server = layout.clientAddresses();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    /** A bash script in which "$@" is the grove launcher. */
    private ProcessBuilder bash(String script) {
        ProcessBuilder builder = Distribution.launcher().command(List.of());
        builder.command().addAll(0, List.of("bash", "-o", "pipefail", "-c", script, "bash"));
        builder.environment().put("GROVE_SERVERS", server);
        return builder.directory(directory.toFile());
    }

    private Outcome run(String script) throws Exception {
        return Distribution.run(bash(script));
    }

    private Outcome grove(Map<String, String> variables, String words) throws Exception {
        ProcessBuilder builder = Distribution.launcher().command(List.of(words.split(" ")));
        builder.environment().keySet().removeAll(List.of("HOME", "XDG_CONFIG_HOME"));
        builder.environment().putAll(variables);
        return Distribution.run(builder.directory(directory.toFile()));
    }

    private List<String> lines(String file) throws Exception {
        return Files.exists(directory.resolve(file)) ? Files.readAllLines(directory.resolve(file)) : List.of();
    }

    @Test
    void commandsExitQuietlyWhenPipeClosesEvenIfIdle() throws Exception {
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
        // This JVM runs without the jdk.net module.
        Process watch = bash("GROVE_JAVA_OPTS+=' --limit-modules=java.se,jdk.management,jdk.unsupported'"
                        + " exec \"$@\" watch /job --json --resume position --retries 1 --retry-pause 0.01s"
                        + " --exec sh -- -c 'echo $(cat) >>runs; ! mkdir failed 2>/dev/null'")
                .redirectError(directory.resolve("err").toFile())
                .start();
        try {
            await().atMost(TIMEOUT).until(() -> !lines("position").isEmpty());
            try (GroveClient client = Grove.connect(ClientConfig.of(server));
                    GroveAdmin admin = Grove.admin(ClientConfig.of(server))) {
                client.blocking().create("/job", "one".getBytes(UTF_8));
                await().atMost(TIMEOUT).until(() -> lines("runs").size() == 2);
                for (SessionDescription session :
                        admin.sessions(SessionsOptions.first()).get().items()) {
                    if (session.id() != client.session().orElseThrow().id()) {
                        admin.killSession(session.id()).get();
                    }
                }
                client.blocking().set("/job", "two".getBytes(UTF_8));
            }
            await().atMost(TIMEOUT).until(() -> lines("runs").size() >= 3);
        } finally {
            watch.destroy();
            watch.waitFor();
        }

        assertThat(lines("runs")).containsExactly("one", "one", "two");
        assertThat(lines("err").get(0)).startsWith("{").contains("exited with code 1", "retry 1 of 1");
    }

    @Test
    void quotesAndLocalTimesMeanWhatTheyMeanInAShell() throws Exception {
        Files.writeString(directory.resolve("script"), "create /a\\ b \\\n  'it'\\''s' # why\nget '/a b'\n");
        assertThat(run("\"$@\" shell <script").out()).isEqualTo("/a b\nit's\n");

        LocalDateTime soon =
                LocalDateTime.now(ZoneOffset.ofHours(-2)).plusHours(1).withNano(0);
        await().atMost(TIMEOUT)
                .until(() -> run("TZ=Etc/GMT+2 \"$@\" audit '/a b' --since 1h30m --until " + soon)
                        .out()
                        .contains("create"));
    }

    @Test
    void noConnectionGoesToAProxy() throws Exception {
        try (ServerSocketChannel proxy = ServerSocketChannel.open()) {
            proxy.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            // Without the last two properties, the JVM would bypass the proxy for loopback addresses.
            String flags = ("-Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=PORT -DsocksProxyHost=127.0.0.1"
                            + " -DsocksProxyPort=PORT -Dhttp.nonProxyHosts= -DsocksNonProxyHosts=")
                    .replace("PORT", String.valueOf(proxy.socket().getLocalPort()));
            for (String words : List.of("create /direct x", "get /direct")) {
                Outcome outcome = grove(Map.of("JAVA_TOOL_OPTIONS", flags, "GROVE_SERVERS", server), words);
                assertThat(outcome.exitCode()).as("%s", outcome).isZero();
            }
            assertThat(proxy.accept()).isNull();
        }
    }

    @Test
    void statusMergesHostAliasesInAnyLocaleAndExpandsTildeToHome() throws Exception {
        Files.writeString(directory.resolve("auth"), "digest:ann:pw\n");

        Outcome status = grove(
                Map.of(
                        "HOME",
                        directory.toString(),
                        "JAVA_TOOL_OPTIONS",
                        "-Duser.language=tr -Duser.language.format=ar -Duser.country.format=EG"),
                "status --auth-file=~/auth --servers=" + server + "," + server.replace("127.0.0.1", "localhost"));

        assertThat(status.exitCode()).as("%s", status).isZero();
        assertThat(status.out()).hasLineCount(2).matches("\\p{ASCII}+");
    }

    @Test
    void anAccountWithoutAHomeGetsNoDirectoryNamedAfterARequestMark() throws Exception {
        Outcome added = grove(Map.of("JAVA_TOOL_OPTIONS", "-Duser.home=?"), "context add a --servers=" + server);

        assertThat(added.exitCode()).isEqualTo(1);
        assertThat(added.err()).contains("set HOME or XDG_CONFIG_HOME");
        assertThat(directory.resolve("?")).doesNotExist();
    }

    @Test
    void jvmErrorsDoNotGoToStandardOutput() throws Exception {
        Outcome failed = grove(Map.of("GROVE_JAVA_OPTS", "-Xms2g -Xmx1g"), "ls / --servers=" + server);

        assertThat(failed.out()).isEmpty();
        assertThat(failed.err()).contains("heap size");
    }
}
