package io.grove.api.internal.health;

import static io.grove.api.internal.health.Diagnosis.and;
import static io.grove.api.internal.health.Diagnosis.id;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Member;
import io.grove.api.v1.MemberLink;
import io.grove.api.v1.StartProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Interprets the members' self-checks: broken links, inconsistent addresses, and restarts that would fail. */
final class CheckRules {
    private static final String RESTART_FAILS = "GroveRestartWouldFail";

    private final Map<String, GetStatusResponse> responses = new LinkedHashMap<>();

    /** The responses must come from one ensemble. */
    CheckRules(Collection<GetStatusResponse> responses) {
        responses.forEach(status -> this.responses.put(id(status), status));
    }

    Stream<Finding> findings() {
        Stream<Finding> restarts = responses.values().stream().flatMap(this::restartProblems);
        return Stream.concat(brokenLinks(), restarts);
    }

    /** The link from one member to another; empty if the first member has not reported it. */
    Optional<MemberLink> link(String from, String to) {
        return Optional.ofNullable(responses.get(from)).stream()
                .flatMap(status -> status.getChecks().getLinksList().stream())
                .filter(link -> link.getTo().getId().equals(to))
                .findFirst();
    }

    /**
     * The findings for broken links between members. Omits links to an unresponsive member, which gets a separate
     * finding.
     */
    Stream<Finding> brokenLinks() {
        return brokenLinks((from, to) -> true);
    }

    /** The broken links from and to one member. */
    Stream<Finding> brokenLinksOf(String member) {
        return brokenLinks((from, to) -> from.equals(member) || to.equals(member));
    }

    private Stream<Finding> brokenLinks(BiPredicate<String, String> isWanted) {
        return responses.keySet().stream()
                .flatMap(from -> responses.keySet().stream()
                        .filter(to -> isWanted.test(from, to))
                        .flatMap(to -> link(from, to).stream())
                        .filter(link -> !link.getProblem().isEmpty())
                        .map(link -> brokenLink(from, link, link.getProblem())));
    }

    Finding brokenLink(String from, MemberLink link, String problem) {
        String to = link.getTo().getId();
        String sentence = from + " cannot reach " + to + ": " + problem;
        Optional<Member> own = ownAddresses(to).filter(member -> !isAtSameAddresses(member, link.getTo()));
        if (own.isPresent()) {
            return new Finding(
                    "GroveLinkBroken",
                    Severity.WARNING,
                    sentence + "; " + to + " itself uses the Raft address "
                            + own.get().getRaftAddress() + " and the peer address "
                            + own.get().getPeerAddress(),
                    Next.change("correct the entry of " + to + " in the setting members, and restart the member"
                            + " that has it wrong (" + from + " or " + to + ")"));
        }
        String next = switch (ConnectionFault.of(problem)) {
            case TLS -> "check peer.tls.mode, the certificates and peer.tls.trust.file of " + from + " and " + to;
            case DISTANT -> "raise election.timeout.min and election.timeout.max on all members";
            case UNKNOWN_HOST, WRONG_MEMBER -> "check the DNS record of " + to + " on the machine of " + from;
            case REFUSED, TIMEOUT, OTHER ->
                "check firewalls, routes and the MTU between the machines of " + from + " and " + to
                        + ", and listen.host of " + to;
        };
        return new Finding("GroveLinkBroken", Severity.WARNING, sentence, Next.change(next));
    }

    private Optional<Member> ownAddresses(String member) {
        return Optional.ofNullable(responses.get(member)).flatMap(status -> addresses(status, member));
    }

    private static Optional<Member> addresses(GetStatusResponse lister, String member) {
        return lister.getMembersList().stream()
                .filter(listed -> listed.getId().equals(member))
                .findFirst();
    }

    private static boolean isAtSameAddresses(Member one, Member other) {
        return one.getRaftAddress().equalsIgnoreCase(other.getRaftAddress())
                && one.getPeerAddress().equalsIgnoreCase(other.getPeerAddress());
    }

    private static boolean isAtSameClientAddressToo(Member one, Member other) {
        return isAtSameAddresses(one, other) && one.getClientAddress().equalsIgnoreCase(other.getClientAddress());
    }

    boolean isReachedByOthers(Absent absent) {
        return responses.keySet().stream()
                .flatMap(from -> link(from, absent.id()).stream())
                .anyMatch(link -> link.getProblem().isEmpty());
    }

    /** What the other members' links reveal about an unresponsive member; empty if they add nothing. */
    String secondOpinion(Absent absent) {
        List<String> reaching = new ArrayList<>();
        for (String from : responses.keySet()) {
            Optional<String> problem = link(from, absent.id()).map(MemberLink::getProblem);
            if (problem.filter(String::isEmpty).isPresent()) {
                reaching.add(from);
            }
            ConnectionFault fault = ConnectionFault.of(problem.orElse(""));
            if (fault == ConnectionFault.TLS || fault == ConnectionFault.WRONG_MEMBER) {
                return "; " + from + " cannot reach it either: " + problem.orElseThrow();
            }
        }
        return reaching.isEmpty() ? "" : "; it runs, and is reachable from " + and(reaching);
    }

    /** The problems in a member's settings and files that would prevent a restart. */
    Stream<Finding> restartProblems(GetStatusResponse status) {
        String id = id(status);
        Stream<Finding> reported =
                status.getChecks().getStartProblemsList().stream().map(problem -> restartProblem(id, problem));
        return Stream.concat(reported, movedAddresses(status).stream()).distinct();
    }

    private static Finding restartProblem(String id, StartProblem problem) {
        String details = problem.getMessage().isEmpty()
                ? "it has a problem with its " + problem.getCause() + "; the details need the duty observe"
                : problem.getMessage();
        String next = switch (problem.getCause()) {
            case "settings" -> "correct the settings file of " + id + " before it restarts";
            case "certificates" -> "install a valid certificate, its key and the CA file on the machine of " + id;
            case "files" -> "restore the file on the machine of " + id + ", or remove the setting that names it";
            case "data" ->
                "restore the file or mount the volume; if the data is damaged, run 'grove members replace " + id
                        + " HOST:PEER-PORT'";
            case "disk" -> "enlarge the data volume of " + id + ", or remove other files from it";
            default -> "check members, peer.route and peer.tls.* in the settings of " + id + ", and its certificates";
        };
        return new Finding(
                RESTART_FAILS,
                Severity.WARNING,
                id + " would not come back after a restart: " + details,
                Next.change(next));
    }

    /**
     * A finding if a restart would change a member's addresses, but other members do not use the new addresses yet and
     * so could not reach it.
     */
    private Optional<Finding> movedAddresses(GetStatusResponse status) {
        String id = id(status);
        Member next = status.getChecks().getAddressesAfterRestart();
        if (!status.getChecks().hasAddressesAfterRestart()
                || ownAddresses(id)
                        .filter(now -> isAtSameClientAddressToo(now, next))
                        .isPresent()) {
            return Optional.empty();
        }
        List<String> unaware = responses.values().stream()
                .filter(other -> !id(other).equals(id))
                .filter(other -> addresses(other, id)
                        .filter(used -> !isAtSameClientAddressToo(used, next))
                        .isPresent())
                .map(Diagnosis::id)
                .toList();
        if (unaware.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                RESTART_FAILS,
                Severity.WARNING,
                id + " would not come back after a restart: its settings on disk move it to "
                        + next.getClientAddress() + ", " + next.getPeerAddress() + " and " + next.getRaftAddress()
                        + ", which differs from the entry at " + and(unaware),
                Next.change("correct the entry of " + id + " in its setting members")));
    }

    /**
     * Reports members whose addresses differ between the members' settings although the link works, as behind a proxy.
     * This is not a fault, but it is worth a note: at the next membership change, the leader writes the addresses that
     * it uses to the replicated member list.
     */
    Stream<Finding> differentAddresses() {
        return responses.keySet().stream().flatMap(member -> {
            List<String> others = responses.keySet().stream()
                    .filter(from -> link(from, member)
                            .filter(link -> link.getProblem().isEmpty() && differsFromOwn(link.getTo()))
                            .isPresent())
                    .toList();
            String sentence = member + " has other addresses for itself than it has in the settings of " + and(others);
            Next next = Next.change("give all members the same setting members");
            return others.isEmpty()
                    ? Stream.empty()
                    : Stream.of(new Finding("GroveAddressesDiffer", Severity.NOTE, sentence, next));
        });
    }

    private boolean differsFromOwn(Member used) {
        return ownAddresses(used.getId())
                .filter(own -> !isAtSameClientAddressToo(own, used))
                .isPresent();
    }
}
