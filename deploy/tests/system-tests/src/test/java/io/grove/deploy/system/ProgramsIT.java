package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.ClientVariables;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.deploy.system.Distribution.Outcome;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests programs run by {@code grove lock} and {@code grove watch --exec}, with real processes and real signals. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ProgramsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int STATES_KEPT = 20;
    private static final int CONTENDERS = Integer.getInteger("programs.contenders", 5);
    private static final int ROUNDS = Integer.getInteger("programs.rounds", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private LocalEnsemble ensemble;
    private String server;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path members) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(members, 1);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of("--history.states.max=" + STATES_KEPT));
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        server = layout.clientAddresses();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    private Process start(String command, String... rest) throws IOException {
        String[] all = Stream.concat(Stream.of(command, "--servers", server), Arrays.stream(rest))
                .toArray(String[]::new);
        return Distribution.start(directory.resolve("out"), directory.resolve("err"), all);
    }

    private List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** A process that has exited has no command, even while it is a zombie. */
    private static boolean isAlive(String pid) {
        return ProcessHandle.of(Long.parseLong(pid))
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    @Test
    void oneContenderRunsAtATime() throws Exception {
        Path file = directory.resolve("turns");
        String criticalSection = "echo in >> \"$1\"; sleep 0.1; echo out >> \"$1\"";
        for (int round = 0; round < ROUNDS; round++) {
            List<Process> contenders = new ArrayList<>();
            for (int i = 0; i < CONTENDERS; i++) {
                contenders.add(start("lock", "/jobs/a", "--", "sh", "-c", criticalSection, "sh", file.toString()));
            }
            for (Process contender : contenders) {
                assertThat(contender.waitFor()).isZero();
            }
        }

        List<String> entriesAndExits = lines(file);
        assertThat(entriesAndExits).hasSize(2 * CONTENDERS * ROUNDS);
        for (int i = 0; i < entriesAndExits.size(); i++) {
            assertThat(entriesAndExits.get(i)).isEqualTo(i % 2 == 0 ? "in" : "out");
        }
    }

    @Test
    void signalReachesProgramAndItsExitCodeIsReturned() throws Exception {
        Path file = directory.resolve("signalled");
        Process command = start(
                "lock",
                "/jobs/b",
                "--name",
                "night job",
                "--",
                "sh",
                "-c",
                "trap 'exit 9' TERM; echo begun > \"$1\"; while :; do sleep 0.05; done",
                "sh",
                file.toString());
        await().atMost(TIMEOUT).until(() -> !lines(file).isEmpty());
        Outcome locks = Distribution.run("locks", "/jobs/b", "--servers", server);
        assertThat(locks.out()).containsPattern("/jobs/b +holds +\\d+ +\\d+ +\\S+ +night job");

        command.destroy();

        assertThat(command.waitFor()).isEqualTo(9);
        assertThat(Distribution.run("ls", "/jobs/b", "--servers", server).out()).isEmpty();
    }

    @Test
    void noProcessOfAJobOutlivesItsCommandEvenWithinAnotherJob() throws Exception {
        Path file = directory.resolve("pids");
        String job = "p='echo $$ >> \"$0\"; exec sleep 1000'; (sh -c \"$p\" \"$1\" &);"
                + " (setsid env -i sh -c \"$p\" \"$1\" &); exec sh -c \"$p\" \"$1\"";
        List<String> words = new ArrayList<>(List.of("/jobs/c", "--", "env", "-u", "GROVE_JOB_MARKS"));
        words.addAll(Distribution.launcher()
                .command(List.of("lock", "/jobs/inner", "--servers", server, "--"))
                .command());
        words.addAll(List.of("sh", "-c", job, "sh", file.toString()));
        Process command = start("lock", words.toArray(String[]::new));
        await().atMost(TIMEOUT)
                .until(() -> lines(file).size() == 3 && lines(file).stream().allMatch(ProgramsIT::isAlive));

        command.destroyForcibly();

        await().atMost(TIMEOUT).until(() -> lines(file).stream().noneMatch(ProgramsIT::isAlive));
    }

    @Test
    void theLockIsKeptForAServerThatOutlivesItsStartScript() throws Exception {
        Path file = directory.resolve("serving");
        String script = "(trap '' TERM; touch \"$1\"; while [ -e \"$1\" ]; do sleep 0.05; done) & wait";
        Process command = start("lock", "/jobs/d", "--", "sh", "-c", script, "sh", file.toString());
        await().atMost(TIMEOUT).until(() -> Files.exists(file));

        command.destroy();

        await().atMost(TIMEOUT)
                .until(() -> Files.readString(directory.resolve("err")).contains("/jobs/d is not released"));
        assertThat(Distribution.run("lock", "/jobs/d", "--try", "--servers", server, "--", "true")
                        .exitCode())
                .isEqualTo(76);
        Files.delete(file);
        assertThat(command.waitFor()).isEqualTo(143);
    }

    @Test
    void aProgramReadsItsTerminalAndGetsCtrlCOnce() throws Exception {
        Path file = directory.resolve("typed");
        Path program = Files.writeString(directory.resolve("asking.sh"), """
                trap 'echo INT >> "$1"' INT
                trap 'echo TERM >> "$1"' TERM
                until [ "$line" = last ]; do read -r line </dev/tty && echo "$line" >> "$1"; done
                """);
        ProcessBuilder builder = Distribution.launcher()
                .command(List.of(
                        "lock", "/jobs/e", "--servers", server, "--", "sh", program.toString(), file.toString()));
        String line = String.join(
                " ", builder.command().stream().map(ClientVariables::quoted).toList());
        // Resets SIGINT to its default, because a build that runs in the background ignores SIGINT, and a shell that
        // inherits this cannot trap it.
        Process terminal = builder.command("env", "--default-signal=INT", "script", "-qec", "exec " + line, "/dev/null")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("screen").toFile())
                .start();
        try (Writer keys = terminal.outputWriter(UTF_8)) {
            for (String typed : List.of("first\n", "\003", "last\n")) {
                int before = lines(file).size();
                keys.append(typed).flush();
                await().atMost(TIMEOUT).until(() -> lines(file).size() > before);
            }
            assertThat(terminal.waitFor()).isZero();
        } finally {
            terminal.destroy();
        }
        assertThat(lines(file)).containsExactly("first", "INT", "last");
    }

    @Test
    void onceWithinMarkerExpires() throws Exception {
        assertThat(start("lock", "/jobs/f", "--once-within", "100ms", "--", "true")
                        .waitFor())
                .isZero();

        await().atMost(TIMEOUT)
                .until(() -> Distribution.run("ls", "/jobs/f", "--servers", server)
                        .out()
                        .isEmpty());
    }

    @Test
    void interruptedRunIsRepeatedWithCurrentDataAfterEventIsCompacted() throws Exception {
        Path file = directory.resolve("runs");
        String handler = "echo \"$GROVE_EVENT_DATA $(cat)\" >> \"$1\"; exec sleep 1000";
        String[] watch = {
            "/slow",
            "--exec",
            "sh",
            "--resume",
            directory.resolve("slow").toString(),
            "--",
            "-c",
            handler,
            "sh",
            file.toString()
        };
        try (GroveClient client = Grove.connect(ClientConfig.of(server))) {
            client.blocking().create("/other", null);
            Process first = start("watch", watch);
            await().atMost(TIMEOUT).until(() -> Files.exists(directory.resolve("slow")));
            client.blocking().create("/slow", "value".getBytes(UTF_8));
            await().atMost(TIMEOUT).until(() -> lines(file).size() == 1);
            first.destroy();
            first.waitFor();
            for (int write = 0; write < 2 * STATES_KEPT; write++) {
                client.blocking().set("/other", null);
            }
        }

        Process second = start("watch", watch);

        await().atMost(TIMEOUT).until(() -> lines(file).size() == 2);
        second.destroy();
        second.waitFor();
        assertThat(lines(file)).containsExactly("event value", "current value");
    }

    @Test
    void aProgramRunsAtEachChangeAlsoAfterARestart() throws Exception {
        Path file = directory.resolve("values");
        assertThat(Distribution.run("create", "/config", "one", "--servers", server)
                        .exitCode())
                .isZero();
        String[] watch = {
            "/config",
            "--exec",
            "sh",
            "--initial",
            "--resume",
            directory.resolve("position").toString(),
            "--",
            "-c",
            "echo \"$GROVE_EVENT_TYPE $(cat)\" >> \"$1\"",
            "sh",
            file.toString()
        };
        Process first = start("watch", watch);
        await().atMost(TIMEOUT).until(() -> lines(file).equals(List.of("INITIAL one")));
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(directory.resolve("err")).contains("running sh"));
        set("two");
        await().atMost(TIMEOUT).until(() -> lines(file).size() == 2);
        long changed = changedAt("/config");
        await().atMost(TIMEOUT).until(() -> isHandled(directory.resolve("position"), changed));
        first.destroy();
        first.waitFor();

        set("three");
        watch[3] = "--types=data_changed";
        Process second = start("watch", watch);

        await().atMost(TIMEOUT).until(() -> lines(file).size() == 3);
        second.destroy();
        second.waitFor();
        assertThat(lines(file)).containsExactly("INITIAL one", "DATA_CHANGED two", "DATA_CHANGED three");
    }

    private long changedAt(String path) throws Exception {
        return Distribution.run("stat", path, "--servers", server)
                .out()
                .lines()
                .filter(line -> line.startsWith("mzxid"))
                .mapToLong(
                        line -> Long.parseLong(line.substring("mzxid".length()).strip()))
                .findFirst()
                .orElseThrow();
    }

    private boolean isHandled(Path position, long zxid) throws IOException {
        return lines(position).stream().anyMatch(line -> Long.parseLong(line.split(" ", 2)[0]) >= zxid);
    }

    private void set(String data) throws Exception {
        assertThat(Distribution.run("set", "/config", data, "--servers", server).exitCode())
                .isZero();
    }
}
