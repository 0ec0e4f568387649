package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A program run by {@code lock}, {@code elect} or {@code watch --exec} sees the same environment as when run directly.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and GNU tools")
class InvisibleWrapperIT {
    /** A script that writes what its process inherited to the file "seen". It has no "#!" line. */
    private static final String PROBE = """
            { tr '\\0' '\\n' </proc/$$/environ | grep -av '^GROVE_\\(JOB\\|LOCK\\|ELECTION\\|FENCING\\|EVENT\\)_'
              printf '[%s]' "$@"; umask; grep -v 'file locks' /proc/$$/limits; cat <&3; cat "$1"; echo more >&9
            } >seen.part; mv seen.part seen
            """;

    /** A script that appends the name of each signal it receives to the file "seen", and exits on TERM. */
    private static final String LISTENER = """
            sub note { open my $f, '>>', 'seen'; print $f "@_\\n" }
            $SIG{$_} = \\&note for qw(HUP INT QUIT USR1 USR2 ALRM WINCH CONT);
            $SIG{TERM} = sub { note(@_); $ends = 1 };
            note('ready');
            select undef, undef, undef, 0.02 until $ends;
            exit 9;
            """;

    private final List<Process> started = new ArrayList<>();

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

    @AfterEach
    void killCommands() {
        started.forEach(Process::destroyForcibly);
        started.clear();
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    /** Starts a bash script in a new process group, with default signal handling, as a terminal would. */
    private Process bash(String script) throws IOException {
        Files.writeString(directory.resolve("listener"), LISTENER);
        ProcessBuilder builder = Distribution.launcher().command(List.of());
        builder.environment().put("GROVE", builder.command().get(0));
        builder.environment().put("GROVE_SERVERS", server);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.command("setsid", "env", "--default-signal", "bash", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("out").toFile())
                .start();
        started.add(process);
        return process;
    }

    private String printedBy(String script) throws Exception {
        bash(script).waitFor();
        return text("out");
    }

    private String text(String name) throws IOException {
        return Files.exists(directory.resolve(name)) ? Files.readString(directory.resolve(name), ISO_8859_1) : "";
    }

    private List<String> seen() throws IOException {
        return text("seen").lines().toList();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private static void kill(String signal, long pid) throws Exception {
        assertThat(new ProcessBuilder("bash", "-c", "kill -s " + signal + " -- " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }

    private void killAndAwait(String signal, long pid) throws Exception {
        int before = seen().size();
        kill(signal, pid);
        until(() -> seen().size() > before);
    }

    private static String state(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/stat")).replaceFirst("(?s).*\\) (.).*", "$1");
        } catch (IOException e) {
            return "Z";
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock /a -- ./probe", "elect /b -- ./probe", "watch /c --initial --exec ./probe --"})
    void aProgramInheritsWhatTheCommandWasGiven(String command) throws Exception {
        assertThat(Files.writeString(directory.resolve("probe"), PROBE).toFile().setExecutable(true))
                .isTrue();
        String script = """
                umask 027; ulimit -Sn 300; printf 'one\\ntwo\\n' >three; exec 3<three 9>nine; read -r <&3
                exec env -i "GROVE_SERVERS=$GROVE_SERVERS" "JAVA_HOME=$JAVA_HOME" PATH=/usr/bin:/bin LANG=xx_XX.UTF-8 \\
                  a.b=c $'LATIN=\\xe9' 'BASH_FUNC_job%%=() { :; }' OLDPWD=/nowhere SHLVL=7 home=mine PERL5OPT=-Mnone \\
                  JAVA_TOOL_OPTIONS='-Dx="a b" -agentlib:none' GROVE_CDS=no \\
                  PROGRAM <(echo piped) $'caf\\xe9' $'caf\\xe8' '' @three --help -- $'\\xc3\\xa4'
                """;
        assertThat(printedBy(script.replace("PROGRAM", "./probe"))).isEmpty();
        String alone = text("seen");
        Files.delete(directory.resolve("seen"));

        bash(script.replace("PROGRAM", "\"$GROVE\" " + command));

        until(() -> !seen().isEmpty());
        assertThat(text("seen")).contains("two\npiped\n").isEqualTo(alone);
        assertThat(text("nine")).isEqualTo("more\n");
        assertThat(text("out")).doesNotContain("Picked up", "warning");
        started.get(1).destroy();
        started.get(1).waitFor();
    }

    @Test
    void signalSettingsAndDescriptorsAreNeitherAddedNorLost() throws Exception {
        String script = """
                trap '' HUP PIPE USR2
                WRAPPER grep 'Sig[BI]' /proc/self/status
                WRAPPER ls /proc/self/fd 7</dev/null <&- 2>&-
                printf 'one\\ntwo\\n' | { WRAPPER bash -c 'read -r'; cat; }
                """;

        assertThat(printedBy(script.replace("WRAPPER", "env --block-signal=USR1 \"$GROVE\" lock /d --")))
                .isEqualTo(printedBy(script.replace("WRAPPER", "env --block-signal=USR1")));
    }

    @Test
    void eachSignalArrivesOnceAndUnchanged() throws Exception {
        Process command = bash("exec \"$GROVE\" lock /e -- perl listener");
        until(() -> !seen().isEmpty());
        List<String> names = List.of("HUP", "INT", "QUIT", "USR1", "USR2", "ALRM", "WINCH");
        List<String> expected = new ArrayList<>(List.of("ready"));

        for (String name : names) {
            killAndAwait(name, command.pid());
            expected.add(name);
        }
        for (String name : names) {
            killAndAwait(name, -command.pid());
            expected.add(name);
        }
        // The command handles signals in order, so a duplicate of an earlier signal would arrive before TERM.
        killAndAwait("TERM", command.pid());
        expected.add("TERM");

        assertThat(command.waitFor()).isEqualTo(9);
        assertThat(seen()).isEqualTo(expected);
        assertThat(text("out")).isEmpty();
    }

    @Test
    void handlerReceivesSignalsAndOnlyTerminatingSignalsStopWatch() throws Exception {
        Process command = bash("exec \"$GROVE\" watch /f --initial --exec perl -- listener");
        until(() -> !seen().isEmpty());

        killAndAwait("USR1", command.pid());
        killAndAwait("TERM", command.pid());

        assertThat(command.waitFor()).isEqualTo(143);
        assertThat(seen()).containsExactly("ready", "USR1", "TERM");
    }

    @Test
    void noProcessOfAHandlerOutlivesAKilledWatch() throws Exception {
        Process command = bash("exec \"$GROVE\" watch /g --initial --exec sh -- -c"
                + " '(setsid sleep 1000 & echo $! >seen); sleep 1000'");
        until(() -> !seen().isEmpty());
        List<ProcessHandle> helpers = command.descendants().toList();

        command.destroyForcibly();

        until(() -> state(Long.parseLong(seen().get(0))).equals("Z"));
        until(() -> helpers.stream().allMatch(helper -> state(helper.pid()).equals("Z")));
    }

    @Test
    void commandExitsWithItsProgramsSignalOrExitCode() throws Exception {
        String status = "perl -e 'system @ARGV; print $? & 127, \" \", $? >> 8, \"\\n\"' \"$GROVE\" lock /h -- sh -c ";

        assertThat(printedBy(status + "'kill -INT $$'; " + status + "'exit 130'"))
                .isEqualTo("2 0\n0 130\n");
    }

    @Test
    void theNameOfAProgramMayLookLikeAnOption() throws Exception {
        assertThat(printedBy("echo 'echo runs' >./-x; chmod +x ./-x; PATH=$PWD:$PATH \"$GROVE\" lock /n -- -x"))
                .isEqualTo("runs\n");
    }

    @Test
    void ctrlZStopsTheCommandWithItsProgram() throws Exception {
        Files.writeString(directory.resolve("job"), "echo $PPID >seen; read -r line; echo \"$line\" >>seen; exit 5\n");
        Process terminal = bash("exec script -qec 'bash --norc -i +o history' /dev/null");
        try (Writer keys = terminal.outputWriter(UTF_8)) {
            keys.append("env -u GROVE_STOP_WITH_PARENT \"$GROVE\" lock /i -- sh job\n")
                    .flush();
            until(() -> !seen().isEmpty());
            long command = Long.parseLong(seen().get(0));

            keys.append("\032").flush();
            until(() -> text("out").contains("Stopped"));
            keys.append("fg; exit\n").flush();
            until(() -> !state(command).equals("T"));
            keys.append("typed\n").flush();

            assertThat(terminal.waitFor()).isEqualTo(5);
        }
        assertThat(seen()).endsWith("typed");
    }

    @Test
    void jobDoesNotKeepRunningWhileJvmIsStopped() throws Exception {
        String script = """
                "$GROVE" lock /m -- perl listener & holder=$!
                until [ -s seen ]; do sleep 0.05; done
                kill -STOP $(grep -hs "^[0-9]* (java) . $holder " /proc/[0-9]*/stat | cut -d ' ' -f 1) && echo stopped
                kill $holder; wait $holder; echo $?
                """;

        assertThat(printedBy(script)).isEqualTo("stopped\n9\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock TSTP", "lock STOP", "elect STOP"})
    void aStoppedCommandThatWaitsDoesNotBlockOthers(String commandAndSignal) throws Exception {
        String script = """
                set -m; places() { "$GROVE" ls /l$1$2 -o value | grep -c .; }
                "$GROVE" $1 /l$1$2 -- perl listener & holder=$!
                until [ -s seen ]; do sleep 0.05; done
                "$GROVE" $1 /l$1$2 --session-timeout 4s -- echo continued & waiter=$!
                until [ "$(places $1 $2)" = 2 ]; do :; done
                kill -$2 $waiter; until grep -q '^State:.T' /proc/$waiter/status; do sleep 0.05; done
                kill $holder; "$GROVE" $1 /l$1$2 -- echo other
                kill -CONT $waiter; wait -f $waiter
                """;

        assertThat(printedBy("set -- " + commandAndSignal + "\n" + script).lines())
                .containsSubsequence("other", "continued");
    }

    @Test
    void theLauncherWorksInTheEnvironmentsOfUsers() throws Exception {
        String script = """
                mkdir -p gone other/bin; touch -- -Dx=1; ln -s "${GROVE%/bin/grove}" 'with space'
                echo 'IFS=e; set -f' >startup; export GROVE_CDS=no
                env SHELLOPTS=noglob:noclobber:posix POSIXLY_CORRECT=1 BASH_ENV=startup CDPATH="$PWD:$PWD/other" \\
                  LANG=xx_XX.UTF-8 GROVE_JAVA_OPTS='-Dy=* -Dx*' 'with space/bin/grove' lock $'/\\xc3\\xa4' -- \\
                  printenv GROVE_LOCK_PATH
                cd gone; rmdir ../gone
                "$GROVE" lock /j -- echo runs 2>/dev/null; "$GROVE" sync >/dev/null 2>&1; echo $?
                """;

        assertThat(printedBy(script)).isEqualTo(new String("/ä\nruns\n0\n".getBytes(UTF_8), ISO_8859_1));
    }

    @Test
    void jvmStartsProgramWhenSupervisorIsMissing() throws Exception {
        Process command = bash("""
                mkdir -p plain/bin; cp "$GROVE" plain/bin; ln -s "${GROVE%/bin/grove}"/{lib,conf} plain
                export LC_ALL=C GROVE_CDS=no
                exec plain/bin/grove lock /k -- sh -c 'echo "$LC_ALL"; exec perl listener'
                """);
        until(() -> !seen().isEmpty());

        killAndAwait("HUP", command.pid());
        killAndAwait("TERM", command.pid());

        assertThat(command.waitFor()).isEqualTo(9);
        assertThat(seen()).containsExactly("ready", "HUP", "TERM");
        assertThat(text("out")).isEqualTo("C\n");
    }
}
