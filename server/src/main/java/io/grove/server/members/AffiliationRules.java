package io.grove.server.members;

import io.grove.replication.Affiliation;
import io.grove.replication.EnsembleId;
import io.grove.replication.Identity;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides from the other members' responses which ensemble a member belongs to. Pure functions. */
final class AffiliationRules {
    private AffiliationRules() {}

    /**
     * Returns why a member's data directory does not belong to the ensemble that lists this member; empty if the
     * responses do not show that. One foreign process at a member's address must not stop a healthy member, so this
     * requires a majority of the other ensemble's voters, and no majority of the member's own ensemble.
     * @param self the member's own description; its member list may be empty before startup
     */
    static Optional<String> rejection(Description self, List<Description> responses) {
        Set<MemberId> fellows = Stream.concat(
                        Stream.of(self), responses.stream().filter(other -> other.isAdmitted() && self.isWith(other)))
                .map(member -> member.self().id())
                .collect(Collectors.toSet());
        if (fellows.size() > 1 && isMajority(fellows, self.membership())) {
            return Optional.empty();
        }
        return responses.stream()
                .filter(other -> other.isAdmitted() && other.disowns(self.identity()))
                .collect(Collectors.groupingBy(other -> other.identity().ensembleText()))
                .values()
                .stream()
                .flatMap(others -> rejectionBy(others, self.identity()).stream())
                .findFirst();
    }

    private static Optional<String> rejectionBy(List<Description> others, Identity self) {
        Description newest = others.stream()
                .max(Comparator.comparingLong(other -> other.membership().index()))
                .orElseThrow();
        Set<MemberId> ids = others.stream().map(other -> other.self().id()).collect(Collectors.toSet());
        boolean countsOnSelf = newest.membership()
                .find(self.member().id())
                .filter(listed -> listed.peerAddress().equals(self.member().peerAddress()))
                .isPresent();
        if (!countsOnSelf || !isMajority(ids, newest.membership())) {
            return Optional.empty();
        }
        return Optional.of("the data directory belongs to " + self.ensembleText() + ", but members "
                + ids.stream().map(MemberId::value).sorted().collect(Collectors.joining(", ")) + " list member "
                + self.member().id() + " as part of " + newest.identity().ensembleText()
                + ": mount the right volume, or replace this member");
    }

    private static boolean isMajority(Set<MemberId> ids, Membership list) {
        return ids.stream().filter(list::hasVoter).count() > list.voters().size() / 2;
    }

    /**
     * Returns a member's next step in agreeing on an id for an ensemble that an earlier version bootstrapped. If no
     * member has an id or a proposal, this member proposes an id. All members adopt the smallest proposal, which
     * becomes the id once all have adopted it. No other proposal can arise then, because a member proposes only before
     * it has adopted one.
     * @param self the description of a member without an id
     */
    static Affiliation next(Description self, List<Description> responses, Supplier<EnsembleId> random) {
        List<Description> fellows = responses.stream()
                .filter(other -> other.isAdmitted() && self.isWith(other))
                .toList();
        Optional<EnsembleId> known = fellows.stream()
                .flatMap(other -> other.identity().affiliation().ensemble().stream())
                .findFirst();
        if (known.isPresent()) {
            return Affiliation.to(known.get());
        }
        if (!haveAllResponded(self, fellows)) {
            return self.identity().affiliation();
        }
        List<Optional<EnsembleId>> proposals = Stream.concat(Stream.of(self), fellows.stream())
                .map(member -> member.identity().affiliation().proposed())
                .toList();
        EnsembleId smallest = proposals.stream()
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .orElseGet(random);
        return proposals.stream().allMatch(Optional.of(smallest)::equals)
                ? Affiliation.to(smallest)
                : Affiliation.proposing(smallest);
    }

    /**
     * Whether all members have responded with the same member list, so that no member was added that some do not know
     * yet.
     */
    private static boolean haveAllResponded(Description self, List<Description> fellows) {
        Membership list = self.membership();
        Set<MemberId> agreeing = Stream.concat(Stream.of(self), fellows.stream())
                .filter(member -> member.membership().index() == list.index())
                .map(member -> member.self().id())
                .collect(Collectors.toSet());
        return list.isSettled() && list.all().map(Member::id).allMatch(agreeing::contains);
    }
}
