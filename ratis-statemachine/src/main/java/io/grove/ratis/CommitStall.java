package io.grove.ratis;

import io.grove.ratis.transport.FollowerStatus;
import io.grove.ratis.transport.FollowerStatus.Delivery;
import io.grove.ratis.transport.Quorum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the commit index has stood still, and decides whether the leader may be to blame. Slow followers
 * and slow links do not count against it. A {@link SuccessorSearch} then decides whether another voter would do better.
 * One thread calls {@link #observe}; any thread may call {@link #stalledMs}.
 */
final class CommitStall {
    private long commitIndex = -1;
    private boolean isPending;
    private long observedMs;
    private long ledWhileStalledMs;
    private @Nullable Cause cause;
    private long causeSinceMs;
    private volatile long stalledMs;

    /** Why the leader cannot commit. */
    enum Cause {
        /** The leader has not synced the next entry. Ratis commits nothing without the leader's own copy. */
        DISK,

        /** A majority responds to the leader's heartbeats, but the entries do not reach a majority. */
        NETWORK,

        /** No write has been applied within the progress bound, for any other reason. */
        UNKNOWN
    }

    /** The role of a member. A new leader accepts no writes until it has applied an entry of its own term. */
    enum Role {
        NOT_LEADER,
        NEW_LEADER,
        READY_LEADER
    }

    /**
     * The log of a member at one moment.
     *
     * @param nextIndex the first entry that can be committed. A new leader has to begin with one of its own term
     * @param syncedIndex the last entry on this member's disk
     * @param followers the status of each other voter, if this member leads
     */
    record Sample(
            RaftPeerId self,
            Role role,
            RaftConfiguration members,
            long commitIndex,
            long nextIndex,
            long syncedIndex,
            long lastIndex,
            Function<RaftPeerId, FollowerStatus> followers) {
        boolean isLeader() {
            return role != Role.NOT_LEADER;
        }

        /** Whether the next entry waits only for data that a majority is receiving, however slowly. */
        boolean isNextEntryInTransit() {
            return lastIndex >= nextIndex
                    && !hasQuorumWith(follower -> follower.matchIndex() >= nextIndex)
                    && hasQuorumWith(hasNextEntryOr(Delivery.ADVANCING));
        }

        /** Whether the followers that meet a condition are a quorum together with the leader. */
        boolean hasQuorumWith(Predicate<FollowerStatus> condition) {
            return Quorum.exists(
                    members, voter -> voter.getId().equals(self) || condition.test(followers.apply(voter.getId())));
        }

        /** Whether the followers that meet a condition are a quorum without the leader. */
        boolean hasQuorumOf(Predicate<FollowerStatus> condition) {
            return Quorum.exists(
                    members, voter -> !voter.getId().equals(self) && condition.test(followers.apply(voter.getId())));
        }

        /** Whether a follower has synced the next entry to commit, or its link is in the given delivery state. */
        Predicate<FollowerStatus> hasNextEntryOr(Delivery delivery) {
            return follower -> follower.matchIndex() >= nextIndex || follower.delivery() == delivery;
        }
    }

    /** The time that a new leader gets, and one whose entries do not arrive, before it looks for a successor. */
    static long toleratedMs(long electionTimeoutMs) {
        return 7 * electionTimeoutMs / 4;
    }

    /** Takes a sample, and returns a cause while the leader should look for a successor. */
    Optional<Cause> observe(Sample log, long nowMs, long electionTimeoutMs) {
        boolean isStalled = isPending && log.commitIndex() == commitIndex && log.lastIndex() > commitIndex;
        commitIndex = log.commitIndex();
        isPending = log.lastIndex() > commitIndex;
        long ledMs = log.isLeader() ? nowMs - observedMs : 0;
        observedMs = nowMs;
        ledWhileStalledMs = isStalled ? ledWhileStalledMs + ledMs : 0;
        stalledMs = log.isLeader() ? ledWhileStalledMs : 0;

        Cause found = isPending && log.isLeader() ? cause(log, electionTimeoutMs) : null;
        causeSinceMs = isStalled && found == cause ? causeSinceMs : nowMs;
        cause = found;
        // A leader with a stalled disk has a successor after one timeout, like a silent leader. A network cause need
        // not persist, because a link counts as blocked only after it has failed twice.
        boolean isLate = found == Cause.DISK
                ? Math.min(stalledMs, nowMs - causeSinceMs) >= 7 * electionTimeoutMs / 8
                : stalledMs >= toleratedMs(electionTimeoutMs);
        return isLate ? Optional.ofNullable(found) : Optional.empty();
    }

    private static @Nullable Cause cause(Sample log, long electionTimeoutMs) {
        // Stepping down helps only if a quorum of followers may do better: those that have the entry, and those that
        // the leader cannot reach, which may still reach each other.
        if (!log.hasQuorumOf(log.hasNextEntryOr(Delivery.BLOCKED))) {
            return null;
        }
        if (log.syncedIndex() < log.nextIndex()) {
            return Cause.DISK;
        }
        boolean hasResponsiveQuorum = log.hasQuorumWith(follower -> follower.silentMs() <= electionTimeoutMs);
        return hasResponsiveQuorum && !log.hasQuorumWith(log.hasNextEntryOr(Delivery.ADVANCING)) ? Cause.NETWORK : null;
    }

    /**
     * Chooses the next leader: the voter with the longest log. After a network fault, voters that did not receive the
     * leader's log entries come first, because the other voters may be behind the same broken link as the leader.
     *
     * @param voters the winners of trial elections; in a tie, the first is chosen
     */
    static Optional<RaftPeerId> successor(Sample log, Cause cause, List<RaftPeerId> voters) {
        Comparator<FollowerStatus> order = Comparator.comparing(
                        (FollowerStatus follower) -> cause == Cause.NETWORK && follower.matchIndex() < log.nextIndex())
                .thenComparingLong(FollowerStatus::matchIndex);
        return voters.stream().max(Comparator.comparing(log.followers(), order));
    }

    /** How long this member has led without committing its next entry, over all its terms; 0 unless it leads. */
    long stalledMs() {
        return stalledMs;
    }
}
