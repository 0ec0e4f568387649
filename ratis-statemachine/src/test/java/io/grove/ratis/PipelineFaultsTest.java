package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.StallingLinks.Traffic;
import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Connections between real members stall or break while requests are in flight. The timeouts are longer than the tests,
 * so no election and no new connection can hide a missing step.
 */
@Tag("ensemble")
class PipelineFaultsTest {
    private static final int NEVER_MS = 600_000;
    private static final RatisSettings.Timing WITHOUT_HEARTBEATS =
            new RatisSettings.Timing(NEVER_MS / 2, NEVER_MS, NEVER_MS, 2 * NEVER_MS, 0);
    private static final RatisSettings.Timing WITH_HEARTBEATS =
            new RatisSettings.Timing(400, NEVER_MS, NEVER_MS, 2 * NEVER_MS, 0);

    private final StallingLinks links = new StallingLinks();
    private final CompletableFuture<Void> diskContinues = new CompletableFuture<>();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;

    private void start(RatisSettings.Timing timing) throws Exception {
        group = new TestGroup(directory, 3);
        group.timing = timing;
        group.view = links::seenBy;
        leader = group.start().elect("n1");
        assertThat(leader.create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
    }

    @AfterEach
    void stop() {
        diskContinues.complete(null);
        group.close();
        links.close();
    }

    /**
     * Each linearizable read sends a heartbeat that waits behind the entries, and must not postpone the heartbeats on
     * the second connection.
     */
    @Test
    void theSecondConnectionConfirmsReadsWhileEntriesBlockTheFirst() throws Exception {
        // Keep-alives are half a second apart, so the reads are much more frequent.
        start(new RatisSettings.Timing(2_000, NEVER_MS, NEVER_MS, 2 * NEVER_MS, 0, false));
        List<Traffic> toFollowers = List.of(Traffic.requests("n1", "n2"), Traffic.requests("n1", "n3"));
        toFollowers.forEach(traffic -> links.impair(traffic, Impairment.MTU_BLACK_HOLE));
        CompletableFuture<Void> write = leader.node.propose(TestMember.batch(3_000, "/blocked"));
        await().atMost(TestGroup.LIMIT).until(() -> toFollowers.stream().allMatch(links::hasDropped));

        CompletableFuture<Long> read = new CompletableFuture<>();
        await().atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    leader.node.findReadPoint(group.term(), null, read::complete);
                    return read.isDone();
                });

        assertThat(write).isNotDone();
    }

    /**
     * Ratis throws an exception if a follower's newer term is reported to a leader that has already stepped down.
     * Awaitility would report that uncaught exception.
     */
    @Test
    void aLateRejectionOnTheSecondConnectionIsHarmless() throws Exception {
        start(WITH_HEARTBEATS);
        Traffic toFollower = Traffic.requests("n1", "n3");
        links.impair(toFollower, Impairment.MTU_BLACK_HOLE);
        assertThat(leader.node.propose(TestMember.batch(3_000, "/blocked"))).succeedsWithin(TestGroup.LIMIT);
        await().atMost(TestGroup.LIMIT).until(() -> links.hasDropped(toFollower));
        links.stall(toFollower);
        await().atMost(TestGroup.LIMIT).until(() -> links.holds(toFollower));
        TestMember successor = group.elect("n2");
        group.awaitEqual(2);

        await().atMost(TestGroup.LIMIT).during(Duration.ofMillis(500)).until(() -> {
            links.resume(toFollower);
            return successor.leads() && leader.failures.isEmpty();
        });
    }

    @Test
    void aCommitIndexThatOvertakesTheFollowersDiskIsRepeated() throws Exception {
        start(WITHOUT_HEARTBEATS.committingEarly(false));
        TestMember slow = group.member("n2");
        slow.stallDisk(diskContinues);
        assertThat(leader.create("/a")).succeedsWithin(TestGroup.LIMIT);
        long commitIndex = leader.division().getRaftLog().getLastCommittedIndex();
        await().atMost(TestGroup.LIMIT)
                .until(() -> slow.division().getCommitInfos().stream()
                        .anyMatch(member -> member.getCommitIndex() == commitIndex));

        diskContinues.complete(null);

        group.awaitEqual(2);
    }

    @Test
    void entriesThatTheFollowerHasCommittedCountAlthoughItsReplyWasLost() throws Exception {
        start(WITHOUT_HEARTBEATS);
        group.kill("n3");
        links.impair(Traffic.responses("n2", "n1"), links.deadConnections());
        CompletableFuture<Void> write = leader.create("/a");
        await().atMost(TestGroup.LIMIT).until(() -> group.member("n2").state.zxid() == 2);
        assertThat(write).isNotDone();

        links.resetAll();

        assertThat(write).succeedsWithin(TestGroup.LIMIT);
    }

    @Test
    void aFormerLeadersConflictingEntriesAreSkippedInFewRoundTrips() throws Exception {
        int conflicting = 60;
        start(WITHOUT_HEARTBEATS);
        List.of("n2", "n3").forEach(other -> links.impair(Traffic.requests("n1", other), Impairment.CUT));
        for (int i = 0; i < conflicting; i++) {
            var _ = leader.create("/lost" + i);
        }
        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.division().getRaftLog().getFlushIndex() > conflicting);
        group.kill("n1");
        TestMember second = group.elect("n2");
        for (int i = 0; i < conflicting; i++) {
            assertThat(second.create("/" + i)).succeedsWithin(TestGroup.LIMIT);
        }
        group.awaitEqual(1 + conflicting);
        group.elect("n3");

        group.start("n1");
        group.awaitEqual(1 + conflicting);

        assertThat(links.carriedPackets(Traffic.responses("n1", "n3"))).isLessThan(conflicting / 2);
    }

    @Test
    void aSnapshotTransferContinuesAfterItsConnectionBreaksWithChunksInFlight() throws Exception {
        start(WITH_HEARTBEATS);
        group.close("n2");
        long snapshotBytes = group.outrun(8);
        Traffic toFollower = Traffic.requests("n1", "n2");
        // The follower installs chunks whose replies are lost, so it gets them twice.
        links.impair(Traffic.responses("n2", "n1"), packet -> packet.totalBytes() > 1_000 ? 50 : 0);
        CompletableFuture<Void> reset = links.resetAfter(toFollower, snapshotBytes * 3 / 4);

        group.start("n2");
        group.awaitEqual(9);

        assertThat(reset).isDone();
        assertThat(links.carriedBytes(toFollower)).isLessThan(snapshotBytes * 7 / 4);
    }

    @Test
    void aSnapshotTransferRestartsAfterAFollowerRestart() throws Exception {
        start(WITH_HEARTBEATS);
        group.close("n2");
        group.outrun(4);
        Traffic toFollower = Traffic.requests("n1", "n2");
        links.impair(toFollower, packet -> packet.totalBytes() > 1 << 20 ? Impairment.DROPPED : 0);
        group.start("n2");
        await().atMost(TestGroup.LIMIT).until(() -> links.hasDropped(toFollower));

        group.kill("n2");
        group.start("n2");
        links.impair(toFollower, Impairment.NONE);
        links.resetAll();

        group.awaitEqual(5);
    }
}
