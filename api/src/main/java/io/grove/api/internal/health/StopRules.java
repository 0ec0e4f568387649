package io.grove.api.internal.health;

import static io.grove.api.internal.health.Diagnosis.and;
import static io.grove.api.internal.health.Diagnosis.id;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.MemberLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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

    private MemberLoss loss(String lost) {
        return new MemberLoss(lost, responses, voters, this::works);
    }

    /** Whether a link works; an unreported link is assumed to. */
    private boolean works(String from, String to) {
        return checks.link(from, to).map(link -> link.getProblem().isEmpty()).orElse(true);
    }

    /** The voters whose loss stops all writes because of broken links, although enough others would be left. */
    Stream<Finding> singlePointsOfFailure() {
        return voters.stream().flatMap(voter -> {
            MemberLoss loss = loss(voter);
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
        MemberLoss loss = loss(member);
        List<Finding> obstacles = new ArrayList<>(changeOfVoters().stream().toList());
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
            if (!loss.leaders().isEmpty()) {
                shortages(status.get()).forEach(obstacles::add);
            }
        }
        return new StopVerdict(obstacles.stream().distinct().toList(), loss.leaders());
    }

    /**
     * The resources for which the ready members cannot hold a member's clients. Listeners do not count for a voter's
     * clients, which may not know their addresses.
     */
    private Stream<Finding> shortages(GetStatusResponse stopped) {
        List<GetStatusResponse> others = responses.stream()
                .filter(status ->
                        !id(status).equals(id(stopped)) && status.getNotReady().isEmpty())
                .filter(status -> voters.contains(id(status)) || !voters.contains(id(stopped)))
                .toList();
        return CapacityRules.shortages(stopped, others);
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
}
