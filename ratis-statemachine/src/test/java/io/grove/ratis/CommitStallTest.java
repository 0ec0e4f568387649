package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.CommitStall.Cause;
import io.grove.ratis.transport.FollowerStatus;
import io.grove.ratis.transport.FollowerStatus.Delivery;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.junit.jupiter.api.Test;

/** Tests when the leader is considered the cause of an entry that stays uncommitted (RB-21). */
class CommitStallTest {
    private static final long TIMEOUT_MS = 800;
    private static final long TICK_MS = 200;
    private static final FollowerStatus SYNCED = new FollowerStatus(Long.MAX_VALUE, 0, Delivery.ADVANCING);
    private static final FollowerStatus SLOW_LINK = new FollowerStatus(0, 0, Delivery.ADVANCING);
    private static final FollowerStatus SLOW_DISK = new FollowerStatus(0, 0, Delivery.WAITING);
    private static final FollowerStatus HEARTBEATS_ONLY = new FollowerStatus(0, 0, Delivery.BLOCKED);
    private static final FollowerStatus DOWN = FollowerStatus.UNKNOWN;

    private final CommitStall stall = new CommitStall();
    private long nowMs;
    private long commitIndex = 10;
    private long inheritedEntries;
    private boolean isSynced = true;
    private boolean isLeader = true;

    private CommitStall.Sample sample(FollowerStatus... followers) {
        List<RaftPeer> voters = IntStream.rangeClosed(0, followers.length)
                .mapToObj(i -> RaftPeer.newBuilder().setId(Integer.toString(i)).build())
                .toList();
        long nextIndex = commitIndex + inheritedEntries + 1;
        return new CommitStall.Sample(
                RaftPeerId.valueOf("0"),
                isLeader ? CommitStall.Role.READY_LEADER : CommitStall.Role.NOT_LEADER,
                ServerImplUtils.newRaftConfiguration(voters, List.of(), 0, List.of(), List.of()),
                commitIndex,
                nextIndex,
                isSynced ? nextIndex : nextIndex - 1,
                nextIndex,
                id -> followers[Integer.parseInt(id.toString()) - 1]);
    }

    /** The successor's position among these followers, from 1. */
    private Optional<String> successor(Cause cause, FollowerStatus... followers) {
        List<RaftPeerId> voters = IntStream.rangeClosed(1, followers.length)
                .mapToObj(i -> RaftPeerId.valueOf(Integer.toString(i)))
                .toList();
        return CommitStall.successor(sample(followers), cause, voters).map(RaftPeerId::toString);
    }

    /** Observes these followers for a number of election timeouts, or until a stall cause is reported. */
    private Optional<Cause> observe(int timeouts, FollowerStatus... followers) {
        CommitStall.Sample sample = sample(followers);
        Optional<Cause> cause = Optional.empty();
        for (long endMs = nowMs + timeouts * TIMEOUT_MS; nowMs < endMs && cause.isEmpty(); nowMs += TICK_MS) {
            cause = stall.observe(sample, nowMs, TIMEOUT_MS);
        }
        return cause;
    }

    @Test
    void entriesThatReachNoMajorityAreBlamedOnTheLeaderInTheSecondTimeout() {
        assertThat(observe(1, HEARTBEATS_ONLY, HEARTBEATS_ONLY)).isEmpty();
        assertThat(observe(1, HEARTBEATS_ONLY, HEARTBEATS_ONLY)).hasValue(Cause.NETWORK);
    }

    @Test
    void aLeaderOfFiveVotersThatReachesOnlyOneHealthyFollowerIsBlamed() {
        assertThat(observe(3, SYNCED, SLOW_DISK, DOWN, DOWN)).hasValue(Cause.NETWORK);
    }

    /**
     * The successor must be a follower that entries do not reach. Otherwise the leader and the follower on its side of
     * the broken link would nominate each other forever.
     */
    @Test
    void theSuccessorIsBeyondTheBrokenLink() {
        FollowerStatus longer = new FollowerStatus(commitIndex, 0, Delivery.BLOCKED);
        assertThat(successor(Cause.NETWORK, SYNCED, HEARTBEATS_ONLY, longer, HEARTBEATS_ONLY))
                .hasValue("3");
        assertThat(successor(Cause.DISK, HEARTBEATS_ONLY, SYNCED)).hasValue("2");
    }

    @Test
    void entriesOfEarlierTermsDoNotExcuseANewLeader() {
        inheritedEntries = 5;
        FollowerStatus inherited = new FollowerStatus(commitIndex + inheritedEntries, 0, Delivery.BLOCKED);
        assertThat(observe(3, inherited, inherited)).hasValue(Cause.NETWORK);
        isSynced = false;
        assertThat(observe(3, SYNCED, SYNCED)).hasValue(Cause.DISK);
    }

    @Test
    void aTransferThatAdvancesHasNoDeadline() {
        assertThat(observe(1_000, SLOW_LINK, DOWN)).isEmpty();
        assertThat(observe(1_000, SYNCED, SLOW_LINK, DOWN, DOWN)).isEmpty();
    }

    @Test
    void slowFollowerDisksCauseNoElection() {
        assertThat(observe(100, SLOW_DISK, SLOW_DISK)).isEmpty();
        assertThat(observe(100, SLOW_DISK, HEARTBEATS_ONLY)).isEmpty();
    }

    @Test
    void aSilentMajorityIsLeftToTheMajorityCheck() {
        assertThat(observe(100, DOWN, DOWN)).isEmpty();
    }

    @Test
    void theLeadersDiskIsBlamedOnlyInTheSecondTimeoutAfterTheOthersHaveSynced() {
        isSynced = false;
        assertThat(observe(100, SLOW_DISK, SLOW_DISK)).isEmpty();
        assertThat(observe(1, SYNCED, SYNCED)).isEmpty();
        assertThat(observe(1, SYNCED, SYNCED)).hasValue(Cause.DISK);
    }

    @Test
    void aSlowLeaderThatCommitsStays() {
        isSynced = false;
        for (; commitIndex < 100; commitIndex++) {
            assertThat(observe(1, SYNCED, SYNCED)).isEmpty();
        }
    }

    @Test
    void aLeaderThatEveryMajorityNeedsStays() {
        isSynced = false;
        assertThat(observe(100, SYNCED)).isEmpty();
        assertThat(observe(100)).isEmpty();
    }

    @Test
    void onlyALeaderReportsStallTimeAndAnElectionDoesNotResetIt() {
        observe(1, SLOW_DISK, DOWN);
        isLeader = false;
        observe(1, DOWN, DOWN);
        assertThat(stall.stalledMs()).isZero();
        isLeader = true;
        observe(1, SLOW_DISK, DOWN);
        assertThat(stall.stalledMs()).isEqualTo(2 * TIMEOUT_MS - TICK_MS);
    }
}
