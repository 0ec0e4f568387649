package io.grove.replication;

import io.grove.command.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The interface to the membership. Membership is part of the log, so its changes are ordered with all other entries.
 * Thread-safe.
 */
public interface MembershipLog extends Recognition.Self {
    /** Id of the Raft group. It never changes, whatever the members are. */
    UUID groupId();

    /** Id of this incarnation of the ensemble; empty while the data directory does not record it. */
    default Optional<EnsembleId> ensemble() {
        return identity().affiliation().ensemble();
    }

    /** The current membership, as far as this member knows. Cheap enough for every request. */
    @Override
    Membership membership();

    /**
     * Whether this member belongs to the ensemble. A joining member does not until its own log has a member list that
     * includes it.
     */
    boolean isAdmitted();

    /** Whether this member had a vote before its directory was lost, and has not got it back yet. */
    default boolean hasLostVote() {
        return false;
    }

    /**
     * The admission numbers of the members that were added at run time. Of several members with the same id, each later
     * one has a larger number. Initial members have none.
     */
    @Override
    default Map<MemberId, Long> admissions() {
        return Map.of();
    }

    /** Whether the member with this number in {@link #admissions} replaced this member: same id, but added later. */
    default boolean isReplaced(long admission) {
        return false;
    }

    /**
     * The random numbers of the initial members' data directories; only this member's number while its directory is
     * empty; empty if it was added later. A member whose number differs has lost its directory since.
     */
    default Map<MemberId, Long> directories() {
        return Map.of();
    }

    /**
     * For each other member, the last log entry that it has reported to have on its disk, and to know as committed.
     * Remembered across restarts. A member whose log ends earlier has lost what it once acknowledged.
     */
    default Map<MemberId, Long> committed() {
        return Map.of();
    }

    /** The replication progress of the other members; empty unless this member leads. */
    List<Progress> progress();

    /**
     * Changes the membership, on the leader. New members must be running; the leader brings them up to date before it
     * logs the change, which may take long.
     *
     * @param from the membership to change; if it is no longer the current one, the change fails
     * @param to the voters and listeners from then on; its other fields are ignored
     * @return completes when the change is committed, or with a {@link MembershipException}
     */
    CompletableFuture<Void> change(Membership from, Membership to);

    /**
     * Asks the other voters which of them should lead next. Blocks for at most a second.
     *
     * @return empty if none of them can lead, or this member does not lead
     */
    Optional<MemberId> chooseSuccessor();

    /**
     * Transfers leadership, on the leader. Proposals are rejected only while a running successor receives the last
     * entries and begins its election.
     *
     * @param successor another voter
     * @param timeoutMs time limit in milliseconds
     * @return completes when the other member leads, or with a {@link MembershipException}
     */
    CompletableFuture<Void> transferLeadership(MemberId successor, long timeoutMs);

    /**
     * Gives up leadership until the next election.
     *
     * @return completes when this member no longer leads, or with a {@link MembershipException}
     */
    CompletableFuture<Void> stepDown();

    /**
     * Records in the data directory that this member was removed, as other members reported, so that it does not start
     * there again.
     */
    void markRemoved();

    /** The feature level of the ensemble, as far as this member has applied the log. */
    default int featureLevel() {
        return FeatureLevel.FIRST;
    }

    /** The highest feature level that this member's version supports. */
    default int knownFeatureLevel() {
        return FeatureLevel.KNOWN;
    }
}
