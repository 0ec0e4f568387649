package io.grove.ratis;

import static io.grove.ratis.StallingLinks.Traffic.requests;
import static io.grove.ratis.StallingLinks.Traffic.responses;
import static io.grove.ratis.TestGroup.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import io.grove.replication.MembershipException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leadership transfer ends whatever happens to the successor, and writes continue. */
@Tag("ensemble")
class LeadershipTransferTest {
    /** A time limit that no test reaches, so that something else has to end the transfer. */
    private static final long HOUR_MS = 3_600_000;

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final StallingLinks links = new StallingLinks();
    private final CompletableFuture<Void> disksWork = new CompletableFuture<>();
    private final AtomicInteger writes = new AtomicInteger();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private TestMember successor;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(directory, 3);
        group.view = links::seenBy;
        int maxMs = (int) ELECTION_TIMEOUT.toMillis();
        group.timing = new RatisSettings.Timing(maxMs / 2, maxMs, 3 * maxMs / 2, 10_000, 10_000);
        group.start();
        assertThat(group.awaitLeader().create("/first")).succeedsWithin(LIMIT);
        group.awaitEqual(1);
        leader = group.awaitLeader();
        successor = group.anyFollower();
    }

    @AfterEach
    void stop() {
        disksWork.complete(null);
        group.close();
        links.close();
    }

    @Test
    void aSuccessorThatIsStoppingKilledOrRemovedIsRejectedWithoutAPause() throws Exception {
        successor.node.handOver();
        assertFailsWithoutAPause(transfer(HOUR_MS), "it is stopping");

        group.kill(group.idOf(successor));
        assertFailsWithoutAPause(transfer(HOUR_MS), "it is not running");

        RatisMembershipTest.remove(group, group.idOf(successor));
        assertFailsWithoutAPause(transfer(HOUR_MS), "it is not one of the other voters");
    }

    @Test
    void aSilentSuccessorIsRejectedWithoutAPause() {
        silenceSuccessor();

        assertFailsWithoutAPause(transfer(HOUR_MS), "it has not answered");
    }

    /** RB-49: without an appender, Ratis's own transfer fails at once, and stays pending. */
    @Test
    void aSuccessorWithoutAnAppenderIsRejectedWithoutAPause() {
        Appenders.drop(leader.division(), successor.division().getId());

        assertFailsWithoutAPause(transfer(HOUR_MS), "it has not answered");
    }

    @Test
    void aSuccessorThatDoesNotCatchUpIsRejectedWithoutAPause() {
        makeSuccessorLag();

        assertFailsWithoutAPause(transfer(2 * ELECTION_TIMEOUT.toMillis()), "it did not catch up within 2000 ms");
    }

    /** RB-47: Ratis's timer for the first transfer would end the last one. */
    @Test
    void aLaggingSuccessorTakesOverAfterTheTimeLimitOfAnEarlierTransfer() {
        Duration earlierLimit = ELECTION_TIMEOUT.multipliedBy(3);
        assertThat(transfer(earlierLimit.toMillis())).succeedsWithin(LIMIT);
        await().atMost(LIMIT).until(successor::leads);
        assertThat(successor.node.transferLeadership(leader.settings.self(), HOUR_MS))
                .succeedsWithin(LIMIT);
        await().atMost(LIMIT).until(leader::leads);
        makeSuccessorLag();

        CompletableFuture<Void> transfer = transfer(HOUR_MS);
        await().during(earlierLimit).atMost(LIMIT).until(() -> !transfer.isDone());
        disksWork.complete(null);

        assertThat(transfer).succeedsWithin(LIMIT);
        assertThat(leader.meters
                        .get("grove.raft.leadership.transfers")
                        .functionCounter()
                        .count())
                .isEqualTo(2);
    }

    @Test
    void aSuccessorWhoseDiskStallsDuringThePauseEndsIt() {
        CompletableFuture<Void> majorityWorks = new CompletableFuture<>();
        CompletableFuture<Void> transfer;
        try {
            transfer = pauseWithAnUncommittedEntry(majorityWorks);
        } finally {
            majorityWorks.complete(null);
        }

        assertFailsWith(transfer, "it stores entries more slowly than the other voters");
        assertThat(write()).succeedsWithin(LIMIT);
    }

    @Test
    void aTransferWaitsForDisksThatAreEquallySlow() {
        CompletableFuture<Void> transfer = pauseWithAnUncommittedEntry(disksWork);

        await().during(ELECTION_TIMEOUT.multipliedBy(2)).atMost(LIMIT).until(() -> !transfer.isDone());
        disksWork.complete(null);

        assertThat(transfer).succeedsWithin(LIMIT);
    }

    @Test
    void aSuccessorThatIsCutOffDuringThePauseEndsIt() {
        CompletableFuture<Void> transfer = pauseWithAnUncommittedEntry(disksWork);

        silenceSuccessor();

        assertFailsWith(transfer, "it has not answered");
        disksWork.complete(null);
        assertThat(write()).succeedsWithin(LIMIT);
    }

    @Test
    void writesContinueWhileTheSuccessorCannotStoreItsVote() {
        try (VoteFile vote = new VoteFile(successor.division())) {
            vote.freeze();
            CompletableFuture<Void> transfer = transfer(HOUR_MS);
            await().atMost(LIMIT).until(() -> vote.writes() > 0);

            await().atMost(LIMIT).until(this::isWriteCommitted);

            assertThat(transfer).isNotDone();
        }
    }

    @Test
    void aLeaderWithASlowDiskWaitsForTheSuccessorToStoreItsVote() {
        LeadershipTransfer.Leader real =
                FieldSupport.EXTRACTION.fieldValue("log.handover.leader", LeadershipTransfer.Leader.class, leader.node);
        LeadershipTransfer.Leader slow = new LeadershipTransfer.Leader(
                real.division(), real.followers(), real.gate(), real.electionTimeoutMs(), () -> true);
        FutureTask<?> transfer = new FutureTask<>(() -> {
            new LeadershipTransfer(slow, successor.division().getId(), HOUR_MS).run();
            return null;
        });
        try (VoteFile vote = new VoteFile(successor.division())) {
            vote.freeze();
            new Thread(transfer).start();
            await().atMost(LIMIT).until(() -> vote.writes() > 0);

            await().during(ELECTION_TIMEOUT.multipliedBy(2)).atMost(LIMIT).until(() -> !isWriteCommitted());
        }

        assertThat(transfer).succeedsWithin(LIMIT);
    }

    @Test
    void aLeaderStepsDownDuringThePause() {
        CompletableFuture<Void> transfer = pauseWithAnUncommittedEntry(disksWork);

        assertThat(leader.node.stepDown()).succeedsWithin(LIMIT);

        assertFailsWith(transfer, "no longer the leader");
        disksWork.complete(null);
        assertThat(group.awaitLeader().create("/later")).succeedsWithin(LIMIT);
    }

    @Test
    void aStoppingLeaderPassesOverAVoterThatHasJustDied() {
        TestMember survivor = third();
        group.kill(group.idOf(successor));

        assertThat(leader.node.chooseSuccessor()).contains(survivor.settings.self());
        leader.node.handOver();

        assertThat(group.awaitLeader()).isSameAs(survivor);
    }

    private CompletableFuture<Void> transfer(long timeoutMs) {
        return leader.node.transferLeadership(successor.settings.self(), timeoutMs);
    }

    private CompletableFuture<Void> write() {
        return leader.create("/n" + writes.incrementAndGet());
    }

    private boolean isWriteCommitted() {
        return write().handle((done, failure) -> failure == null).join();
    }

    private TestMember third() {
        return group.members().stream()
                .filter(member -> member != leader && member != successor)
                .findFirst()
                .orElseThrow();
    }

    private void silenceSuccessor() {
        links.stall(requests(group.idOf(leader), group.idOf(successor)));
        links.stall(responses(group.idOf(successor), group.idOf(leader)));
    }

    private void makeSuccessorLag() {
        successor.stallDisk(disksWork);
        assertThat(write()).succeedsWithin(LIMIT);
    }

    /** Returns a transfer that rejects writes, and waits for an entry that neither follower has synced. */
    private CompletableFuture<Void> pauseWithAnUncommittedEntry(CompletableFuture<Void> thirdDiskWorks) {
        successor.stallDisk(disksWork);
        third().stallDisk(thirdDiskWorks);
        var _ = write();
        CompletableFuture<Void> transfer = transfer(HOUR_MS);
        await().atMost(LIMIT).until(() -> write().isCompletedExceptionally());
        return transfer;
    }

    /** Writes until the transfer has ended, and once more. */
    private void assertFailsWithoutAPause(CompletableFuture<Void> transfer, String reason) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .until(() -> {
                    boolean hasEnded = transfer.isDone();
                    assertThat(write()).succeedsWithin(LIMIT);
                    return hasEnded;
                });
        assertFailsWith(transfer, reason);
    }

    private static void assertFailsWith(CompletableFuture<Void> transfer, String reason) {
        assertThat(transfer)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(MembershipException.class)
                .withMessageContaining(reason);
    }
}
