package io.grove.api.internal.health;

import static io.grove.api.internal.health.Diagnosis.and;
import static io.grove.api.internal.health.Diagnosis.id;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.MemberLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member can be stopped safely: writes must continue without it, the other members must have capacity
 * for its clients, and it must be able to restart.
 */
final class StopRules {
    static final String NOT_CHECKED = "GroveNotChecked";
    private static final String NO_SPARE = "GroveNoSpareMember";

    private final List<GetStatusResponse> responses;
    private final List<String> voters;
    private final CheckRules checks;

    StopRules(Collection<GetStatusResponse> responses, List<String> voters, CheckRules checks) {
        this.responses = List.copyOf(responses);
        this.voters = voters;
        this.checks = checks;
    }

    /** The loss of a member, assuming that unreported links work. */
    private MemberLoss atBest(String lost) {
        return new MemberLoss(lost, responses, voters, (from, to) -> works(from, to, true));
    }

    private MemberLoss atWorst(String lost) {
        return new MemberLoss(lost, responses, voters, (from, to) -> works(from, to, false));
    }

    private boolean works(String from, String to, boolean ifUnreported) {
        return checks.link(from, to).map(link -> link.getProblem().isEmpty()).orElse(ifUnreported);
    }

    /** The voters whose loss stops all writes because of broken links, although enough others would be left. */
    Stream<Finding> singlePointsOfFailure() {
        return voters.stream().flatMap(voter -> {
            MemberLoss loss = atBest(voter);
            boolean isForLinks = loss.leaders().isEmpty() && loss.remaining().size() >= loss.majority();
            return isForLinks ? Stream.of(writesStop(voter, loss)) : Stream.empty();
        });
    }

    private Finding writesStop(String lost, MemberLoss loss) {
        String sentence = "without " + lost + ", the ensemble accepts no writes: ";
        List<String> remaining = loss.remaining();
        if (remaining.size() >= loss.majority()) {
            return new Finding(
                    NO_SPARE,
                    Severity.WARNING,
                    sentence + "no " + loss.majority() + " of " + and(remaining) + " all reach each other",
                    Next.change("repair the broken links before you stop " + lost));
        }
        List<String> reasons = voters.stream()
                .filter(voter -> !voter.equals(lost) && !remaining.contains(voter))
                .map(voter -> voter + " "
                        + response(voter).flatMap(MemberLoss::handicap).orElse("does not answer this command"))
                .toList();
        String needs = "a majority is " + loss.majority() + " of " + voters.size() + " voters";
        return reasons.isEmpty()
                ? new Finding(NO_SPARE, Severity.WARNING, sentence + needs, Diagnosis.ADD_VOTERS)
                : new Finding(
                        NO_SPARE,
                        Severity.WARNING,
                        sentence + needs + ", and " + and(reasons),
                        Next.change("bring the other voters back before you stop " + lost));
    }

    private Optional<GetStatusResponse> response(String member) {
        return responses.stream().filter(status -> id(status).equals(member)).findFirst();
    }

    StopVerdict verdict(String member) {
        MemberLoss loss = atBest(member);
        List<Finding> obstacles = new ArrayList<>(changeOfVoters().stream().toList());
        List<Finding> unchecked = new ArrayList<>();
        if (loss.leaders().isEmpty()) {
            obstacles.add(writesStop(member, loss));
            if (loss.remaining().size() >= loss.majority()) {
                checks.brokenLinks().forEach(obstacles::add);
            }
        }
        Optional<GetStatusResponse> status = response(member);
        if (status.isEmpty()) {
            obstacles.add(new Finding(
                    NOT_CHECKED,
                    Severity.WARNING,
                    member + " does not answer this command, so nobody knows whether it would come back",
                    Next.grove("doctor")));
        } else {
            checks.restartProblems(status.get()).forEach(obstacles::add);
            // The members that the restarted member must reach: it rejoins through the leader, and after an election
            // any remaining voter may be the leader.
            List<String> partners = loss.keepsLeader() ? loss.leaders() : loss.remaining();
            partners.forEach(partner -> brokenRejoinLinks(member, partner).forEach(obstacles::add));
            if (!status.get().hasChecks()) {
                unchecked.add(ofEarlierVersion(List.of(member), "its links, settings and files"));
            }
            List<String> unreported = withoutChecks(dependsOn(member, loss, partners));
            if (!unreported.isEmpty()) {
                unchecked.add(ofEarlierVersion(unreported, "links to other members"));
            }
            if (!loss.leaders().isEmpty()) {
                checkCapacity(status.get(), obstacles, unchecked);
                slowElection(loss).ifPresent(unchecked::add);
            }
        }
        return new StopVerdict(obstacles.stream().distinct().toList(), unchecked, loss.leaders());
    }

    /** A note if the loss needs an election on slow disks, for which members of earlier versions may not wait. */
    private Optional<Finding> slowElection(MemberLoss loss) {
        List<String> slow = matching(loss.remaining(), status -> isMostlySlow(status.getHealth()));
        List<String> impatient =
                matching(loss.remaining(), status -> !status.getChecks().getWaitsForSlowVoters());
        boolean needsSlowDisk = loss.remaining().size() - slow.size() < loss.majority();
        if (loss.keepsLeader() || !needsSlowDisk || impatient.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                NOT_CHECKED,
                Severity.NOTE,
                "most fsyncs of " + and(slow) + " take longer than 0.1 s, and the earlier version on " + and(impatient)
                        + " may elect no leader with such disks",
                Next.change("upgrade " + and(impatient) + " first; --allow-unchecked accepts this risk")));
    }

    private static boolean isMostlySlow(Health health) {
        return health.getSlowLogSyncs() >= MemberRules.SLOW_SYNCS_MIN
                && 2 * health.getSlowLogSyncs() > health.getLogSyncs();
    }

    private List<String> matching(List<String> members, Predicate<GetStatusResponse> condition) {
        return members.stream()
                .filter(member -> response(member).filter(condition).isPresent())
                .toList();
    }

    /**
     * Adds an obstacle if the ready members cannot hold a member's clients, or a note if that is unknown. Listeners do
     * not count for a voter's clients, which may not know their addresses.
     */
    private void checkCapacity(GetStatusResponse stopped, List<Finding> obstacles, List<Finding> unchecked) {
        List<GetStatusResponse> others = responses.stream()
                .filter(status ->
                        !id(status).equals(id(stopped)) && status.getNotReady().isEmpty())
                .filter(status -> voters.contains(id(status)) || !voters.contains(id(stopped)))
                .toList();
        List<String> unreported = others.stream()
                .filter(status -> status.getCapacitiesCount() == 0)
                .map(Diagnosis::id)
                .toList();
        List<Finding> shortages = CapacityRules.shortages(stopped, others).toList();
        if (unreported.isEmpty()) {
            obstacles.addAll(shortages);
        } else if (!shortages.isEmpty()) {
            unchecked.add(ofEarlierVersion(unreported, "the room for watches and connections"));
        }
    }

    /**
     * The members whose links can affect whether {@code lost} may be stopped: only {@code partners} if the reported
     * links prove that the leader keeps its majority, otherwise all remaining voters.
     */
    private List<String> dependsOn(String lost, MemberLoss atBest, List<String> partners) {
        MemberLoss atWorst = atWorst(lost);
        return atBest.keepsLeader() && atWorst.keepsLeader() ? partners : atBest.remaining();
    }

    private List<String> withoutChecks(List<String> members) {
        return matching(members, status -> !status.hasChecks());
    }

    /**
     * The broken links, in either direction, that would keep a restarted member from rejoining through {@code partner}.
     */
    private Stream<Finding> brokenRejoinLinks(String member, String partner) {
        // Counts the link only if it is broken both now and after the restart. A link that only the restart would break
        // is reported separately, as a restart problem.
        Optional<Finding> outbound = checks.link(member, partner)
                .filter(link -> !link.getProblem().isEmpty()
                        && !problemAfterRestart(link).isEmpty())
                .map(link -> checks.brokenLink(member, link, problemAfterRestart(link)));
        Optional<Finding> inbound = checks.link(partner, member)
                .filter(link -> !link.getProblem().isEmpty())
                .map(link -> checks.brokenLink(partner, link, link.getProblem()));
        return Stream.concat(outbound.stream(), inbound.stream());
    }

    private static String problemAfterRestart(MemberLink link) {
        return link.hasProblemAfterRestart() ? link.getProblemAfterRestart() : link.getProblem();
    }

    /**
     * A finding if a membership change is in progress, which is the only time that ready members disagree about the
     * voters.
     */
    private Optional<Finding> changeOfVoters() {
        boolean isChanging = responses.stream()
                .filter(status -> status.getNotReady().isEmpty() && status.getMembersCount() > 0)
                .anyMatch(status -> !Diagnosis.voters(status.getMembersList()).equals(voters));
        return isChanging
                ? Optional.of(new Finding(
                        NO_SPARE,
                        Severity.WARNING,
                        "the members disagree about who votes: a membership change is in progress",
                        Next.grove("members list")))
                : Optional.empty();
    }

    /** The finding that members of an earlier version cannot report something. */
    static Finding ofEarlierVersion(List<String> members, String what) {
        return new Finding(
                NOT_CHECKED,
                Severity.NOTE,
                and(members) + (members.size() == 1 ? " runs" : " run") + " an earlier version, which does not report "
                        + what,
                Next.change("upgrade " + and(members) + "; until then, --allow-unchecked accepts this risk"));
    }
}
