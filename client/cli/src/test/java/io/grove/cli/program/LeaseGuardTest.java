package io.grove.cli.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.cli.thread.DaemonThreads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** How {@code LeaseGuard} stops a job before its session's lease expires. */
@Timeout(60)
class LeaseGuardTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration LAST = Duration.ofSeconds(1);

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final CompletableFuture<String> outlived = new CompletableFuture<>();
    private volatile Duration remaining = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private Path file;
    private Job job;

    @BeforeEach
    void name() {
        file = directory.resolve("written");
    }

    @AfterEach
    void end() {
        if (job != null) {
            job.close();
        }
    }

    /** Command prefixes with which a child process can detach from the program that started it. */
    static List<String> escapes() {
        return List.of("", "setsid", "setsid env -i", "prlimit --locks=unlimited: setsid");
    }

    /** A program that exits immediately, and leaves an orphan that ignores SIGTERM and runs while the file exists. */
    private static String leaving(String escape) {
        return "(" + escape + " sh -c 'trap \"\" TERM; echo $$ > \"$1.child\"; echo begun > \"$1\";"
                + " while [ -e \"$1\" ]; do sleep 0.05; done' sh \"$1\" &); exit 5";
    }

    private String child() throws Exception {
        return Files.readString(directory.resolve("written.child")).strip();
    }

    private boolean isChildRunning() throws Exception {
        return ProcessHandle.of(Long.parseLong(child()))
                .filter(Processes::isRunning)
                .isPresent();
    }

    private CompletableFuture<OptionalInt> run(String script) throws Exception {
        job = Job.start(List.of("sh", "-c", script, "sh", file.toString()), Map.of(), outlived::complete);
        LeaseGuard guard = new LeaseGuard(() -> remaining, over, GRACE, LAST);
        CompletableFuture<OptionalInt> outcome = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return guard.await(job);
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                DaemonThreads.named("guard"));
        await().atMost(SOON).until(() -> written().startsWith("begun"));
        return outcome;
    }

    private String written() throws Exception {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    @Test
    void programGetsSigtermFirstAndIsKilledBeforeTheLeaseExpires() throws Exception {
        CompletableFuture<OptionalInt> outcome =
                run("trap 'echo asked >> \"$1\"' TERM; echo begun > \"$1\"; while :; do sleep 0.05; done");

        remaining = GRACE;
        await().atMost(SOON).until(() -> written().equals("begun\nasked\n"));
        assertThat(outcome).isNotDone();
        remaining = LAST;

        assertThat(outcome.get(20, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void slowProcessSearchDoesNotDelayTheKill() throws Exception {
        CompletableFuture<OptionalInt> outcome =
                run("trap 'echo asked >> \"$1\"' TERM; echo begun > \"$1\"; while :; do sleep 0.05; done");
        remaining = GRACE;
        await().atMost(SOON).until(() -> written().equals("begun\nasked\n"));

        // Simulates a slow process search by holding the job's monitor, as a search does.
        Job searching = job;
        synchronized (searching) {
            remaining = LAST;
            assertThat(job.programEnded().get(20, TimeUnit.SECONDS)).isEqualTo(137);
        }

        assertThat(outcome.get(20, TimeUnit.SECONDS)).isEmpty();
    }

    /**
     * The {@link Keeper} shell stores the job's id in its variable {@code mark}. If that name were inherited as an
     * exported variable, the shell's own helper processes would count as part of the job forever.
     */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void theKeeperDoesNotDependOnTheEnvironment() throws Exception {
        job = Job.start(List.of("true"), Map.of(), outlived::complete);

        assertThat(ProcessHandle.current().children().map(ProcessHandle::pid))
                .filteredOn(pid -> Processes.file(pid, "cmdline").contains("job-keeper"))
                .map(pid -> Processes.file(pid, "environ").replaceAll("=[^\0]*\0", " "))
                .containsExactly("PATH ");
    }

    @Test
    void renewedLeaseKeepsTheProgramRunning() throws Exception {
        CompletableFuture<OptionalInt> outcome =
                run("echo begun > \"$1\"; while [ -e \"$1\" ]; do sleep 0.05; done; exit 5");

        remaining = GRACE.plusMillis(1);
        remaining = Duration.ofSeconds(10);
        Files.delete(file);

        assertThat(outcome.get(20, TimeUnit.SECONDS)).hasValue(5);
    }

    @Test
    void childProcessesAreKilledWithTheProgram() throws Exception {
        CompletableFuture<OptionalInt> outcome = run("sleep 1000 & echo $! > \"$1.child\"; echo begun > \"$1\"; wait");

        over.complete(null);

        assertThat(outcome.get(20, TimeUnit.SECONDS)).isEmpty();
        assertThat(isChildRunning()).isFalse();
    }

    @Test
    void childThatIgnoresSigtermDoesNotOutliveItsParent() throws Exception {
        CompletableFuture<OptionalInt> outcome = run("(trap '' TERM; touch \"$1.ready\"; while :; do sleep 0.05; done)"
                + " & echo $! > \"$1.child\"; while [ ! -e \"$1.ready\" ]; do sleep 0.05; done; echo begun > \"$1\";"
                + " wait");

        remaining = GRACE;
        job.programEnded().get(20, TimeUnit.SECONDS);
        remaining = Duration.ofSeconds(10);

        assertThat(outcome.get(20, TimeUnit.SECONDS)).isEmpty();
        assertThat(isChildRunning()).isFalse();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void anOrphanIsNamedAndWaitedFor() throws Exception {
        CompletableFuture<OptionalInt> outcome = run(leaving("setsid env -i"));

        assertThat(outlived.get(20, TimeUnit.SECONDS)).contains(child() + " (sh)");
        assertThat(outcome).isNotDone();
        Files.delete(file);

        assertThat(outcome.get(20, TimeUnit.SECONDS)).hasValue(5);
        assertThat(isChildRunning()).isFalse();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void aChainOfShortProcessesIsWaitedFor() throws Exception {
        CompletableFuture<OptionalInt> outcome = run("echo begun > \"$1\"; next() { if [ $2 -lt 300 ];"
                + " then next \"$1\" $(($2 + 1)) & else echo last >> \"$1\"; fi; }; next \"$1\" 0");

        assertThat(outcome.get(20, TimeUnit.SECONDS)).hasValue(0);
        assertThat(written()).isEqualTo("begun\nlast\n");
    }

    @ParameterizedTest
    @MethodSource("escapes")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void anOrphanIsKilledAtTheEndOfTheLease(String escape) throws Exception {
        CompletableFuture<OptionalInt> outcome = run(leaving(escape));
        job.programEnded().get(20, TimeUnit.SECONDS);

        remaining = LAST;

        assertThat(outcome.get(20, TimeUnit.SECONDS)).isEmpty();
        assertThat(isChildRunning()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("escapes")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc and util-linux")
    void theKeeperKillsAnOrphanWithoutAGuard(String escape) throws Exception {
        job = Job.start(List.of("sh", "-c", leaving(escape), "sh", file.toString()), Map.of(), outlived::complete);
        await().atMost(SOON).until(() -> written().startsWith("begun"));

        job.close();

        await().atMost(SOON).until(() -> !isChildRunning());
    }

    @Test
    void gracePeriodNeverStopsTheJobOfAHealthySession() {
        Duration timeout = Duration.ofSeconds(10);
        // The lease is 9,800 ms; the next heartbeat is sent after 3,333 ms and acknowledged up to 500 ms later.
        Duration healthy = Duration.ofMillis(9_800 - 3_334 - 500);

        assertThat(LeaseGuard.of(() -> healthy, over, timeout, Duration.ofMillis(6_600))
                        .grace())
                .isBetween(Duration.ofMillis(5_700), healthy.minusMillis(1));
        assertThat(LeaseGuard.of(() -> healthy, over, timeout, GRACE).grace()).isEqualTo(GRACE);
    }

    @Test
    void theDefaultGraceLeavesTimeToMoveToAnotherMember() {
        Duration timeout = Duration.ofSeconds(6);
        // The client abandons an unresponsive member 3,400 ms after the last confirmed heartbeat, and the next member
        // responds within 500 ms.
        Duration afterTheMove = Duration.ofMillis(5_880 - 3_400 - 500);

        assertThat(LeaseGuard.defaultGrace(timeout)).isLessThan(afterTheMove);
    }
}
