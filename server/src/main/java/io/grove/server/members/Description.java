package io.grove.server.members;

import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipLog;
import io.grove.replication.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * How a member describes itself and the membership.
 *
 * @param identity the member, with its configured addresses
 * @param isAdmitted whether it has been admitted to the ensemble
 * @param leader the leader, as far as it knows
 * @param membership the membership, as far as it knows
 * @param progress the other members' replication progress; empty unless it leads
 * @param admissions the incarnation numbers of the members that were added while the ensemble ran
 * @param directories the random numbers that identify the initial members' data directories, see
 *     {@link MembershipLog#directories}
 * @param committed how much of the log the others are known to have had, see {@link MembershipLog#committed}
 * @param knownFeatureLevel the highest feature level that it supports
 * @param missesNoVote the opposite of {@link MembershipLog#hasLostVote}
 */
public record Description(
        Identity identity,
        boolean isAdmitted,
        Optional<MemberId> leader,
        Membership membership,
        List<Progress> progress,
        Map<MemberId, Long> admissions,
        Map<MemberId, Long> directories,
        Map<MemberId, Long> committed,
        int knownFeatureLevel,
        boolean missesNoVote) {
    /** Copies the collections. */
    public Description {
        progress = List.copyOf(progress);
        admissions = Map.copyOf(admissions);
        directories = Map.copyOf(directories);
        committed = Map.copyOf(committed);
    }

    /** The member. */
    public Member self() {
        return identity.member();
    }

    /** Id of its Raft group. */
    public UUID groupId() {
        return identity.groupId();
    }

    /** Whether this member belongs to the same ensemble as the member with this log, as far as both know. */
    public boolean isWith(MembershipLog log) {
        return isWith(log.identity(), log.admissions());
    }

    boolean isWith(Description other) {
        return other.isWith(identity, admissions);
    }

    private boolean isWith(Identity own, Map<MemberId, Long> listed) {
        return groupId().equals(own.groupId())
                && !disowns(own)
                && !own.disowns(identity, listed.getOrDefault(self().id(), 0L));
    }

    boolean disowns(Identity other) {
        return identity.disowns(other, admissions.getOrDefault(other.member().id(), 0L));
    }

    /** Whether this member's data directory is empty: it has never voted, and waits for its first start. */
    public boolean isEmpty() {
        return !isAdmitted && directories.containsKey(self().id());
    }

    /** Whether this member leads. */
    public boolean leads() {
        return leader.filter(self().id()::equals).isPresent();
    }

    /** A member's replication progress, if this is the leader's description. */
    public Optional<Progress> progressOf(MemberId id) {
        return progress.stream()
                .filter(follower -> follower.member().equals(id))
                .findFirst();
    }

    /**
     * How many more voters may fail before the ensemble cannot write, if this is the leader's description. Negative if
     * too few voters already respond.
     *
     * @param silenceMsMax a member that has not responded for this time counts as failed, in milliseconds
     */
    public OptionalInt spareVoters(long silenceMsMax) {
        if (!leads()) {
            return OptionalInt.empty();
        }
        long silent = progress.stream()
                .filter(follower -> follower.silenceMs() > silenceMsMax && membership.hasVoter(follower.member()))
                .count();
        int majority = membership.voters().size() / 2 + 1;
        return OptionalInt.of(membership.voters().size() - (int) silent - majority);
    }
}
