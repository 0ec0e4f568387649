package io.grove.cli.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.GroveCli;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.ClientConfig;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.fake.FakeEnsemble;
import io.grove.client.fake.FakeGrpcMembers;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.LeaderElection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code grove lock} and {@code grove elect}, which run a program while holding a lock or leadership. */
@Tag("ensemble")
@Timeout(60)
class LockCommandTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private final FakeEnsemble ensemble = new FakeEnsemble();
    private final FakeGrpcMembers members = new FakeGrpcMembers(ensemble, 1);
    private final GroveClient other = Grove.connect(ClientConfig.of(members.addresses()));
    private final StringWriter errors = new StringWriter();

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("written by the program");
    }

    @AfterEach
    void end() {
        other.close();
        members.close();
    }

    private int run(String command, String... rest) {
        String[] all = Stream.concat(Stream.of(command, "--servers", members.addresses()), Arrays.stream(rest))
                .toArray(String[]::new);
        CommandLine line = GroveCli.commandLine();
        line.setErr(new PrintWriter(errors, true));
        return line.execute(all);
    }

    private CompletableFuture<Integer> running(String command, String... rest) {
        return CompletableFuture.supplyAsync(() -> run(command, rest), DaemonThreads.named("command"));
    }

    private String script(String text) {
        return text.replace("FILE", "'" + file + "'");
    }

    private long sessionOfTheCommand() {
        return ensemble.sessionIds().stream()
                .filter(id -> id != other.session().orElseThrow().id())
                .findFirst()
                .orElseThrow();
    }

    private String written() throws Exception {
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    @Test
    void programGetsItsArgumentsAndCommandReturnsItsExitCode() throws Exception {
        String print = script("printf '%s|' \"$GROVE_LOCK_PATH\" \"$1\" \"$2\" > FILE; [ $GROVE_FENCING_TOKEN -gt 0 ]"
                + " && exit 7");

        assertThat(run("lock", "/jobs/night", "--", "sh", "-c", print, "sh", "two words", "@x * $HOME"))
                .isEqualTo(7);

        assertThat(written()).isEqualTo("/jobs/night|two words|@x * $HOME|");
        assertThat(other.blocking().children("/jobs/night")).isEmpty();
    }

    @Test
    void aTakenLockIsNotWaitedForLongerThanWanted() throws Exception {
        try (Held held = new DistributedLock(other, "/lock").acquire(SOON)) {
            assertThat(held.isCertain()).isTrue();
            assertThat(run("lock", "/lock", "--try", "--", "touch", file.toString()))
                    .isEqualTo(76);
            assertThat(run("lock", "/lock", "--wait", "100ms", "--", "touch", file.toString()))
                    .isEqualTo(76);
            assertThat(errors.toString()).contains("grove: TAKEN: the lock is held by another client");
        }
        assertThat(run("lock", "/lock", "--try", "--", "true")).isZero();
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "elect"})
    void onlyTheEnsembleDecidesWhetherALockIsTakenAtTheTimeLimit(String command) throws Exception {
        assertThat(run(command, "/lock", "--wait=1ms", "--", "true"))
                .as("%s", errors)
                .isZero();

        AutoCloseable holder = command.equals("lock")
                ? new DistributedLock(other, "/lock").acquire(SOON)
                : new LeaderElection(other, "/lock", new byte[0]).campaign().get();
        try (holder) {
            assertThat(run(command, "/lock", "--wait=1ms", "--", "true"))
                    .as("%s", errors)
                    .isEqualTo(76);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "elect"})
    void aMemberThatReportsItsStatusButGrantsNothingIsNoHolder(String command) {
        ensemble.hold();

        assertThat(run(command, "/lock", "--wait=1ms", "--timeout=300ms", "--", "true"))
                .as("%s", errors)
                .isEqualTo(3);
        assertThat(errors.toString()).contains(members.addresses());
        ensemble.release();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "elect"})
    void anEmptyPathOrProgramIsAUsageErrorButAnEmptyArgumentOfTheProgramIsNot(String command) {
        assertThat(run(command, "", "--", "true")).isEqualTo(2);
        assertThat(run(command, "jobs/night", "--", "true")).isEqualTo(2);
        assertThat(run(command, "/lock", "--", "")).isEqualTo(2);
        assertThat(ensemble.appliedWrites()).isEmpty();

        assertThat(run(command, "/lock", "--", "test", "-z", "")).isZero();
    }

    @Test
    void slowStatusDoesNotOverrideTheResultThatTheLockIsTaken() throws Exception {
        try (Held held = new DistributedLock(other, "/lock").acquire(SOON)) {
            members.ignoreStatusRequests();

            assertThat(run("lock", "/lock", "--try", "--", "true")).isEqualTo(76);
            assertThat(run("lock", "/lock", "--once-within", "1m", "--", "true"))
                    .isEqualTo(76);
            assertThat(held.isCertain()).isTrue();
        }
    }

    @Test
    void sharedLockAdmitsOnlyOtherSharedHolders() throws Exception {
        CompletableFuture<Integer> first = running(
                "lock", "/lock", "--shared", "--", "sh", "-c", script("touch FILE; while [ -e FILE ]; do :; done"));
        await().atMost(SOON).until(() -> Files.exists(file));

        assertThat(run("lock", "/lock", "--shared", "--try", "--", "true")).isZero();
        assertThat(run("lock", "/lock", "--try", "--", "true")).isEqualTo(76);
        assertThat(run("lock", "/lock", "--slots", "1", "--try", "--", "true")).isEqualTo(76);

        Files.delete(file);
        assertThat(first.get(20, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void differentRecipeOnThePathIsReportedWithoutWaiting() throws Exception {
        try (Held held = new DistributedLock(other, "/lock").acquire(SOON)) {
            assertThat(run("lock", "/lock", "--slots", "2", "--try", "--", "true"))
                    .isEqualTo(76);
            assertThat(run("lock", "/lock", "--slots", "2", "--", "true")).isEqualTo(1);
            assertThat(run("elect", "/lock", "--", "true")).isEqualTo(1);
            assertThat(held.isCertain()).isTrue();
        }
        assertThat(errors.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("TAKEN", "/lock", "a lock", "a semaphore"),
                        line -> assertThat(line).contains("BAD_ARGUMENTS", "/lock", "a lock", "a semaphore"),
                        line -> assertThat(line).contains("BAD_ARGUMENTS", "/lock", "a lock", "an election"));
    }

    @Test
    void aShortJobRunsOnceEvenIfItFails() throws Exception {
        String[] line = {
            "/lock", "--once-within", "10m", "--name", "m1", "--", "sh", "-c", script("echo ran >> FILE; exit 9")
        };
        assertThat(run("lock", "/lock", "--once-within", "10m", "--", "no-such-program"))
                .isEqualTo(127);

        assertThat(run("lock", line)).isEqualTo(9);
        assertThat(run("lock", line)).isEqualTo(76);

        assertThat(written()).isEqualTo("ran");
        assertThat(errors.toString()).contains("TAKEN: the program was started a short time ago; /lock/started");
        assertThat(other.blocking().get("/lock/started").data()).asString().isEqualTo("m1");
        assertThat(run("lock", "/lock", "--try", "--", "true")).isZero();
        assertThat(run("lock", "/lock", "--once-within", "1m", "--shared", "--", "true"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"lock, kazoo, grove__lock__", "lock, curator, lock-", "elect, curator, latch-"})
    void theZnodeCanBeNamedForAnotherLibrary(String command, String naming, String prefix) throws Exception {
        CompletableFuture<Integer> running = running(
                command,
                "/lock",
                "--naming",
                naming,
                "--",
                "sh",
                "-c",
                script("touch FILE; while [ -e FILE ]; do sleep 0.05; done"));
        await().atMost(SOON).until(() -> Files.exists(file));

        assertThat(other.blocking().children("/lock"))
                .singleElement()
                .asString()
                .startsWith(prefix);

        Files.delete(file);
        assertThat(running.get(20, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void theProgramIsKilledWhenAnotherClientDeletesItsZnode() throws Exception {
        CompletableFuture<Integer> running = running(
                "lock", "/lock", "--", "sh", "-c", script("trap '' TERM; touch FILE; while :; do sleep 1; done"));
        await().atMost(SOON).until(() -> Files.exists(file));

        String holder = other.blocking().children("/lock").get(0);
        other.blocking().delete("/lock/" + holder, DeleteOptions.any());

        assertThat(running.get(20, TimeUnit.SECONDS)).isEqualTo(75);
        assertThat(errors.toString()).contains("LOCK_LOST");
    }

    @Test
    void theProgramEndsWithTheLeaseOfTheSession() throws Exception {
        CompletableFuture<Integer> running = running(
                "lock",
                "/lock",
                "--session-timeout",
                "2s",
                "--",
                "sh",
                "-c",
                script("touch FILE; while :; do sleep 0.05; done"));
        await().atMost(SOON).until(() -> Files.exists(file) || running.isDone());

        members.stop(0);

        assertThat(running.get(40, TimeUnit.SECONDS)).isEqualTo(75);
    }

    @Test
    void programsThatCannotBeStartedAreNamed() {
        assertThat(run("lock", "/lock", "--", "no-such-program")).isEqualTo(127);
        assertThat(run("lock", "/lock", "--", directory.toString())).isEqualTo(126);
        assertThat(errors.toString())
                .contains("there is no program no-such-program")
                .contains(directory + " cannot be executed");
        assertThat(run("lock", "/lock")).isEqualTo(2);
        assertThat(run("lock", "/lock", "--shared", "--slots", "2", "--", "true"))
                .isEqualTo(2);
        assertThat(run("lock", "/lock", "--slots", "0", "--", "true")).isEqualTo(2);
        assertThat(run("lock", "/lock", "--slots", "2", "--naming", "kazoo", "--", "true"))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "elect"})
    void invalidSessionTimeoutOrNameIsAUsageError(String command) {
        assertThat(run(command, "/lock", "--session-timeout", "99ms", "--", "true"))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("--session-timeout must be at least 100ms");

        assertThat(run(command, "/lock", "--name", "two\nlines", "--", "true")).isEqualTo(2);
        assertThat(run(command, "/lock", "--name", "x".repeat(195), "--", "true"))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("--name must be one line of at most 194 characters");
        assertThat(run(command, "/lock", "--name", "x".repeat(194), "--", "true"))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "elect"})
    void aGraceThatWouldEndTheProgramInAHealthySessionIsRejected(String command) throws Exception {
        assertThat(run(command, "/lock", "--session-timeout", "30s", "--grace", "20s", "--", "touch", file.toString()))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("--grace must be below 20000ms, two thirds of the session timeout");

        assertThat(run(command, "/lock", "--session-timeout", "600m", "--grace", "50m", "--", "touch", file.toString()))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("below 2400000ms, two thirds of the session timeout that the ensemble");
        assertThat(file).doesNotExist();
        assertThat(other.blocking().children("/lock")).isEmpty();

        assertThat(run(command, "/lock", "--session-timeout", "60s", "--grace", "20s", "--", "true"))
                .isZero();
    }

    @Test
    void aWaitContinuesWithANewSessionWhenTheFirstOneHasExpired() throws Exception {
        CompletableFuture<Integer> running;
        try (Held held = new DistributedLock(other, "/lock").acquire(SOON)) {
            assertThat(held.isCertain()).isTrue();
            running = running("lock", "/lock", "--wait", "30s", "--", "sh", "-c", "exit 9");
            await().atMost(SOON).until(() -> other.blocking().children("/lock").size() == 2);

            ensemble.expire(sessionOfTheCommand());

            await().atMost(SOON)
                    .until(() -> running.isDone()
                            || other.blocking().children("/lock").size() == 2);
        }
        assertThat(running.get(20, TimeUnit.SECONDS)).isEqualTo(9);
    }

    @Test
    void leaderRejoinsTheElectionAfterSessionExpiry() throws Exception {
        CompletableFuture<Integer> running = running(
                "elect",
                "/leader",
                "--",
                "sh",
                "-c",
                script("echo $GROVE_ELECTION_PATH >> FILE; [ $(wc -l < FILE) -lt 2 ] || exit 9;"
                        + " while :; do sleep 1; done"));
        await().atMost(SOON).until(() -> written().equals("/leader"));

        ensemble.expire(sessionOfTheCommand());

        assertThat(running.get(20, TimeUnit.SECONDS)).isEqualTo(9);
        assertThat(written()).isEqualTo("/leader\n/leader");
    }
}
