package io.grove.server.members;

import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipLog;
import io.grove.server.request.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The membership changes that a leader makes. They block, so they run on their own thread, one at a time. */
final class LeaderChanges {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderChanges.class);
    private static final long PROBE_MS = 5_000;

    private final MemberId self;
    private final MembershipLog members;
    private final MemberCalls calls;
    private final LeaderSteps steps;

    LeaderChanges(MemberId self, MembershipLog members, MemberCalls calls, LeaderSteps steps) {
        this.self = self;
        this.members = members;
        this.calls = calls;
        this.steps = steps;
    }

    /**
     * Makes a change, or the part of it that has to come before this member transfers leadership.
     *
     * @return the membership after the change; empty when the new leader has to do the rest
     */
    Optional<Membership> make(ChangeOrder order) throws ChangeRejectedException {
        return switch (order.change()) {
            case MemberChange.Add add -> {
                if (add.asVoter() && isRunningVoter(add.applicant())) {
                    yield Optional.of(members.membership());
                }
                Member added = add(add.applicant(), order);
                yield Optional.of(add.asVoter() ? promote(added.id(), order) : members.membership());
            }
            case MemberChange.Promote(MemberId id) -> Optional.of(promote(id, order));
            case MemberChange.Remove(MemberId id) -> remove(id, order);
            case MemberChange.Replace replace -> replace(replace, order);
            case MemberChange.Lead(Optional<MemberId> successor) -> {
                lead(successor);
                yield Optional.of(members.membership());
            }
        };
    }

    /**
     * Whether the applicant is already a live voter. A voter that has lost its data is still listed, but does not
     * count: it must be replaced, not added.
     */
    private boolean isRunningVoter(MemberChange.Applicant applicant) throws ChangeRejectedException {
        return steps.settled().voters().stream().anyMatch(voter -> applicant.matches(voter) && !isDead(voter));
    }

    /** Adds a member without a vote; an existing listener is accepted, so that a change can be repeated. */
    private Member add(MemberChange.Applicant applicant, ChangeOrder order) throws ChangeRejectedException {
        Membership now = steps.settled();
        Optional<Member> listener =
                now.listeners().stream().filter(applicant::matches).findFirst();
        if (listener.isPresent()) {
            return listener.get();
        }
        Member member = probed(applicant, now);
        Membership wanted = with(now, now.voters(), add(now.listeners(), member));
        steps.commit(now, wanted, member.id(), order.timeoutMs());
        // Wait for the confirmation: a member that is removed before it has recorded its admission would wait forever
        // to be added. It is part of the ensemble either way.
        var _ = awaitAdmission(member);
        return member;
    }

    /**
     * Asks the applicant to describe itself, and checks that it is new, before any step that would wait for an
     * unreachable member.
     */
    private Member probed(MemberChange.Applicant applicant, Membership now) throws ChangeRejectedException {
        Optional<Member> taken = now.all()
                .filter(member -> member.id().value().equals(applicant.id())
                        || member.peerAddress().equals(applicant.peerAddress()))
                .findFirst();
        if (taken.isPresent()) {
            throw exists(taken.get());
        }
        Description found = describe(applicant);
        requireNew(found, now);
        return found.self();
    }

    private void requireNew(Description found, Membership now) throws ChangeRejectedException {
        Member member = found.self();
        if (found.isAdmitted() || !found.isWith(members)) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY,
                    "member " + member.id() + " at " + member.peerAddress()
                            + " is not waiting to be added: start it with join=true and an empty data directory");
        }
        int level = members.featureLevel();
        if (found.knownFeatureLevel() < level) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY,
                    "the ensemble has feature level " + level + ", but member " + member.id()
                            + " supports feature levels only up to " + found.knownFeatureLevel()
                            + ": start it with a newer version");
        }
        Optional<Member> taken = now.all()
                .filter(other -> other.id().equals(member.id())
                        || other.raftAddress().equals(member.raftAddress())
                        || other.clientAddress().equals(member.clientAddress()))
                .findFirst();
        if (taken.isPresent()) {
            throw exists(taken.get());
        }
    }

    private static ChangeRejectedException exists(Member member) {
        return new ChangeRejectedException(
                RejectionReason.MEMBER_EXISTS,
                "ids and addresses must be unique, and member " + member.id() + " already has client address "
                        + member.clientAddress() + ", peer address " + member.peerAddress() + ", Raft address "
                        + member.raftAddress());
    }

    private Description describe(MemberChange.Applicant applicant) throws ChangeRejectedException {
        Description found = describe(applicant.peerAddress());
        if (!applicant.matches(found.self())) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY,
                    "the member at " + applicant.peerAddress() + " is not the one that was named: " + found.self());
        }
        return found;
    }

    private Description describe(String peerAddress) throws ChangeRejectedException {
        try {
            return calls.describe(peerAddress).get(PROBE_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ChangeRejectedException rejected
                    ? withJoinAdvice(rejected)
                    : new ChangeRejectedException(RejectionReason.INTERNAL, String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "no answer from peer address " + peerAddress);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChangeRejectedException(RejectionReason.NO_LEADER, "this member is stopping");
        }
    }

    private static ChangeRejectedException withJoinAdvice(ChangeRejectedException rejected) {
        return rejected.problem() == ChangeRejectedException.CallProblem.NO_ANSWER
                ? new ChangeRejectedException(
                        rejected.rejection().reason(),
                        rejected.getMessage() + ": is it running, and was it started with join=true?")
                : rejected;
    }

    private Membership promote(MemberId id, ChangeOrder order) throws ChangeRejectedException {
        Membership now = steps.settled();
        Member member = find(now, id);
        if (now.hasVoter(id)) {
            return now;
        }
        requireReady(member, order);
        Membership wanted = with(now, add(now.voters(), member), without(now.listeners(), id));
        steps.requireQuorum(wanted, order.isForced());
        return steps.commit(now, wanted);
    }

    /**
     * Waits until a member has caught up and recorded its admission. It must do so before it gets a vote, because a
     * voter must remember its votes.
     */
    private void requireReady(Member member, ChangeOrder order) throws ChangeRejectedException {
        steps.requireCaughtUp(member, order.timeoutMs());
        if (!awaitAdmission(member)) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "member " + member.id() + " did not confirm its admission");
        }
    }

    /** Waits a short time until a member reports its current admission; returns whether it does. */
    private boolean awaitAdmission(Member member) {
        return steps.waited(PROBE_MS, () -> {
            try {
                Description found = describe(member.peerAddress());
                long listed = members.admissions().getOrDefault(member.id(), 0L);
                return found.isAdmitted() && found.identity().admission() >= listed;
            } catch (ChangeRejectedException e) {
                return false;
            }
        });
    }

    private Optional<Membership> remove(MemberId id, ChangeOrder order) throws ChangeRejectedException {
        Membership now = steps.settled();
        find(now, id);
        Membership wanted = without(now, id);
        steps.requireQuorum(wanted, order.isForced());
        if (id.equals(self)) {
            lead(Optional.empty());
            return Optional.empty();
        }
        return Optional.of(steps.commit(now, wanted));
    }

    /**
     * Replaces a member. Skips the steps that are already done, because a leader that is itself replaced leaves the
     * rest to the next leader.
     */
    private Optional<Membership> replace(MemberChange.Replace replace, ChangeOrder order)
            throws ChangeRejectedException {
        Membership before = steps.settled();
        if (isReadmission(replace, before)) {
            return Optional.of(readmit(replace, before, order));
        }
        // An earlier attempt may have promoted the replacement. An initial member cannot be that replacement.
        Optional<Member> voter = before.voters().stream()
                .filter(member -> !member.id().equals(replace.id()))
                .filter(member -> members.admissions().containsKey(member.id()))
                .filter(replace.applicant()::matches)
                .findFirst();
        if (voter.isPresent() && !before.contains(replace.id())) {
            return Optional.of(before);
        }
        Optional<Member> listener =
                before.listeners().stream().filter(replace.applicant()::matches).findFirst();
        if (listener.isPresent() && !before.contains(replace.id()) && !hasOddVoters(before)) {
            // An earlier attempt has added the replacement as a listener and removed the dead voter, so only the
            // promotion remains.
            return Optional.of(promote(listener.get().id(), order));
        }
        Member old = find(before, replace.id());
        if (voter.isPresent()) {
            requireInterrupted(old, voter.get(), before);
            return remove(old.id(), order);
        }
        boolean leavesFirst = before.hasVoter(old.id()) && hasOddVoters(before) && isDead(old);
        Member added = add(replace.applicant(), order);
        Membership now = steps.settled();
        if (!now.hasVoter(old.id())) {
            return Optional.of(steps.commit(now, without(now, old.id())));
        }
        // After the promotion, the number of voters would be odd, and the next leader would not continue.
        if (old.id().equals(self) && !hasOddVoters(now)) {
            lead(Optional.empty());
            return Optional.empty();
        }
        // Ratis is safe only if one voter changes at a time. Remove the dead voter first: otherwise the new voter would
        // raise the majority of an odd-sized ensemble, and its failure could stop the ensemble.
        if (leavesFirst) {
            requireReady(added, order);
            var _ = remove(old.id(), order);
            return Optional.of(promote(added.id(), order));
        }
        promote(added.id(), order);
        return remove(old.id(), order);
    }

    /**
     * Rejects a replacement by a voter, unless an earlier attempt has evidently stopped before the removal: that leaves
     * an odd-sized ensemble with one voter too many. Otherwise, a mistyped address would cost the ensemble a member.
     */
    private static void requireInterrupted(Member old, Member voter, Membership list) throws ChangeRejectedException {
        if (!list.hasVoter(old.id()) || hasOddVoters(list)) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_EXISTS,
                    "member " + voter.id() + " at " + voter.peerAddress() + " is already a voter: check the address,"
                            + " or finish an interrupted replacement with: grove members remove " + old.id());
        }
    }

    private static boolean hasOddVoters(Membership list) {
        return list.voters().size() % 2 == 1;
    }

    /**
     * Whether a member neither responds to this leader's replication nor reports that it has its data. A member that is
     * only slow is not dead.
     */
    private boolean isDead(Member member) {
        if (steps.living().contains(member.id())) {
            return false;
        }
        try {
            Description found = describe(member.peerAddress());
            return !found.isAdmitted() || !found.self().id().equals(member.id());
        } catch (ChangeRejectedException e) {
            return true;
        }
    }

    /** Whether a member is replaced at its own addresses, under its own ID or a new one. */
    private boolean isReadmission(MemberChange.Replace replace, Membership before) {
        MemberChange.Applicant applicant = replace.applicant();
        if (before.contains(replace.id())) {
            return before.find(replace.id()).orElseThrow().peerAddress().equals(applicant.peerAddress());
        }
        if (applicant.id().equals(replace.id().value())) {
            return true;
        }
        // An interrupted readmission may have removed the member already. Then only the member itself knows its id.
        try {
            return describe(applicant).self().id().equals(replace.id());
        } catch (ChangeRejectedException e) {
            return false;
        }
    }

    /**
     * Readmits a member that has lost its data directory: it loses its vote, receives the whole state, and gets the
     * vote back. A listener stays a listener. Steps that an earlier leader has completed are not repeated.
     */
    private Membership readmit(MemberChange.Replace replace, Membership before, ChangeOrder order)
            throws ChangeRejectedException {
        MemberId id = replace.id();
        Description found = describe(replace.applicant());
        boolean isEmpty = isEmpty(found, before);
        if (before.hasVoter(id) && !isEmpty) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_EXISTS,
                    "member " + id
                            + " is a voter with data; if an earlier replacement was interrupted, it has finished");
        }
        if (before.contains(id) && isEmpty) {
            requireNew(found, without(before, id));
            var _ = remove(id, order);
            LOG.info("event=lost_member_returns member={} step=vote_taken", id);
        }
        Member added = add(replace.applicant(), order);
        LOG.info("event=lost_member_returns member={} step=filled", id);
        if (wasListener(id, found, before)) {
            return members.membership();
        }
        Membership after = promote(added.id(), order);
        LOG.info("event=lost_member_returns member={} step=vote_returned", id);
        return after;
    }

    /**
     * Whether a member has no data and is not already rejoining. A listener in the member list that is catching up
     * records its admission by itself, and removing it would make that admission stale.
     */
    private static boolean isEmpty(Description member, Membership list) {
        boolean isListener =
                list.listeners().stream().map(Member::id).anyMatch(member.self().id()::equals);
        return !member.isAdmitted() && !(isListener && member.identity().admission() == Identity.JOINING);
    }

    /**
     * Whether a member that has lost its data was a listener. After an interrupted readmission, the member list no
     * longer shows whether a member had a vote, so the member's own report is trusted. It may have been removed before
     * it saw its vote in the list; then the number of voters is usually even.
     */
    private static boolean wasListener(MemberId id, Description member, Membership list) {
        boolean isUntouched = list.contains(id) && isEmpty(member, list);
        return !list.hasVoter(id) && member.missesNoVote() && (isUntouched || hasOddVoters(list));
    }

    private void lead(Optional<MemberId> requested) throws ChangeRejectedException {
        Membership now = steps.settled();
        if (requested.isPresent() && !now.hasVoter(requested.get())) {
            throw new ChangeRejectedException(RejectionReason.NO_MEMBER, "there is no voter " + requested.get());
        }
        if (requested.isPresent() && requested.get().equals(self)) {
            return;
        }
        Optional<MemberId> successor = requested.isPresent() ? requested : steps.bestSuccessor();
        if (successor.isEmpty()) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "no other voter is reachable and able to lead");
        }
        steps.transfer(successor.get());
    }

    private static Member find(Membership now, MemberId id) throws ChangeRejectedException {
        return now.find(id)
                .orElseThrow(() -> new ChangeRejectedException(RejectionReason.NO_MEMBER, "there is no member " + id));
    }

    private static Membership with(Membership now, List<Member> voters, List<Member> listeners) {
        return new Membership(now.index(), false, voters, listeners);
    }

    private static List<Member> add(List<Member> members, Member member) {
        return Stream.concat(members.stream(), Stream.of(member)).toList();
    }

    private static Membership without(Membership now, MemberId id) {
        return with(now, without(now.voters(), id), without(now.listeners(), id));
    }

    private static List<Member> without(List<Member> members, MemberId id) {
        return members.stream().filter(member -> !member.id().equals(id)).toList();
    }
}
