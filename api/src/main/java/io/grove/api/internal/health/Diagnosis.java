package io.grove.api.internal.health;

import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Member;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that diagnose an ensemble from its members' status responses. {@code grove status}, {@code grove doctor},
 * the explanations of failed commands and the console use them. An empty field never counts as a disagreement between
 * members.
 */
public final class Diagnosis {
    static final Next ADD_VOTERS = Next.change("add voters with 'grove members add', until there are three or five");

    /**
     * The command that is suggested for a lagging member: the member list shows how far each member is behind the
     * leader.
     */
    private static final Next WATCH_LAG = Next.grove("members list");

    /** A member that is more log entries behind the leader than this is catching up, or stuck. */
    private static final long LAG_MAX = 10_000;

    /** What the operator has to do about a member that is too old. Members log the same words. */
    public static final String UPGRADE_STEP = "upgrade that member to 0.3.0 first, or stop all members and start them"
            + " with this release (docs/operate/upgrade.md, \"From a release before 0.3\")";

    /** The fields that identify an ensemble. */
    private static final List<Function<GetStatusResponse, String>> IDENTITY = List.of(
            status -> status.getHeader().getCluster(), GetStatusResponse::getGroup, GetStatusResponse::getEnsemble);

    /**
     * A member that could not be queried, but responds to the leader.
     *
     * @param id its id
     * @param name its name in diagnostic messages
     * @param lag the number of log entries that it is behind
     */
    public record Follower(String id, String name, long lag) {}

    private final Map<String, GetStatusResponse> responses;
    private final List<Absent> absent;
    private final List<Follower> followers;

    /** The voters, according to the member with the highest applied index. */
    private final List<String> voters;

    private final CheckRules checks;
    private final StopRules stops;

    /** Diagnoses these responses, without the leader's report on its followers. */
    public Diagnosis(Map<String, GetStatusResponse> responses, List<Absent> absent) {
        this(responses, absent, List.of());
    }

    /**
     * Diagnoses these responses.
     * @param responses the responses by member address, in the order in which findings name them
     * @param absent the members that did not respond
     * @param followers the members that only the leader reaches
     */
    public Diagnosis(Map<String, GetStatusResponse> responses, List<Absent> absent, List<Follower> followers) {
        this.responses = new LinkedHashMap<>(responses);
        this.absent = List.copyOf(absent);
        this.followers = List.copyOf(followers);
        voters = voters(memberList(responses.values()));
        // Responses from several ensembles are not used, because their member ids may collide.
        List<GetStatusResponse> ofOneEnsemble =
                ensembles(responses.values()) < 2 ? List.copyOf(responses.values()) : List.of();
        checks = new CheckRules(ofOneEnsemble);
        stops = new StopRules(ofOneEnsemble, voters, checks);
    }

    /** A copy of this diagnosis, updated with newer responses by member address. */
    public Diagnosis with(Map<String, GetStatusResponse> newer) {
        Map<String, GetStatusResponse> all = new LinkedHashMap<>(responses);
        all.putAll(newer);
        return new Diagnosis(all, absent, followers);
    }

    static List<String> voters(List<Member> members) {
        return members.stream()
                .filter(Member::getVoter)
                .map(Member::getId)
                .sorted()
                .toList();
    }

    /**
     * The member list of the member with the highest applied index; empty if no response has a list, or if the
     * responses come from several ensembles.
     */
    public static List<Member> memberList(Collection<GetStatusResponse> responses) {
        return responses.stream()
                .filter(status -> status.getMembersCount() > 0 && ensembles(responses) < 2)
                .max(Comparator.comparingLong(GetStatusResponse::getAppliedIndex))
                .map(GetStatusResponse::getMembersList)
                .orElse(List.of());
    }

    /** Whether these members belong to different ensembles. */
    public static boolean areInDifferentEnsembles(GetStatusResponse one, GetStatusResponse other) {
        return ensembles(List.of(one, other)) > 1;
    }

    private static long ensembles(Collection<GetStatusResponse> responses) {
        return IDENTITY.stream()
                .mapToLong(field -> responses.stream()
                        .map(field)
                        .filter(value -> !value.isEmpty())
                        .distinct()
                        .count())
                .max()
                .orElse(0);
    }

    /** All findings, the worst first. */
    public List<Finding> findings() {
        Stream<Finding> warnings = responses.values().stream().flatMap(MemberRules::findings);
        return Stream.of(
                        outage().stream(),
                        move(),
                        memberProblems(),
                        checks.findings(),
                        spare(),
                        warnings,
                        versions(),
                        checks.differentAddresses())
                .flatMap(Function.identity())
                .toList();
    }

    /** Whether a member can be stopped now. The status requests must have asked for self-checks. */
    public StopVerdict stopVerdict(String member) {
        StopVerdict verdict = stops.verdict(member);
        // Diverged state is an obstacle: such a member stops itself, and stopping another member may then cost the
        // majority. If the verdict has obstacles, unresponsive members are reported too, because they may be the cause.
        Stream<Finding> causes = verdict.obstacles().isEmpty() ? Stream.empty() : unresponsiveMembers();
        List<Finding> obstacles = Stream.of(
                        outage().stream(),
                        outdatedMembers(),
                        mixedEnsembles(),
                        differences(),
                        verdict.obstacles().stream(),
                        causes)
                .flatMap(Function.identity())
                .toList();
        return new StopVerdict(obstacles, verdict.leaders());
    }

    /** Why the ensemble is unavailable; empty when it is available. */
    public Optional<Finding> outage() {
        return unavailability()
                .map(sentence -> new Finding("GroveNoLeader", Severity.OUTAGE, sentence, outageRemedy()))
                .or(() -> responses.values().stream()
                        .flatMap(MemberRules::commitStall)
                        .findFirst());
    }

    private Next outageRemedy() {
        return absent.stream()
                .map(member -> member.next(checks.isReachedByOthers(member)))
                .findFirst()
                .or(() -> checks.brokenLinks().map(Finding::next).findFirst())
                .orElseGet(() -> Next.log("each member"));
    }

    private List<String> silent() {
        return absent.stream().map(Absent::name).toList();
    }

    private Optional<String> tlsFailure() {
        return absent.stream()
                .filter(member -> member.fault() == ConnectionFault.TLS)
                .map(Absent::failure)
                .findFirst();
    }

    private Optional<String> unavailability() {
        if (responses.isEmpty() && !absent.isEmpty()) {
            return tlsFailure().or(() -> Optional.of("no member answers: " + and(silent())));
        }
        if (voters.isEmpty() && ensembles(responses.values()) < 2) {
            return Optional.of("no reachable member belongs to an ensemble"
                    + unreadiness()
                            .map(finding -> ": " + finding.sentence())
                            .findFirst()
                            .orElse(""));
        }
        List<String> voting = responsiveVoters();
        if (!voters.isEmpty() && voting.size() <= voters.size() / 2) {
            return Optional.of("no majority: "
                    + (voting.isEmpty() ? "no voter answers" : with(voting, "answers", "answer")) + ", "
                    + with(silent(), "does not", "do not")
                    + tlsFailure().map(why -> "; " + why).orElse(""));
        }
        if (responses.values().stream().allMatch(status -> status.getLeader().isEmpty())) {
            List<String> all =
                    responses.entrySet().stream().map(Diagnosis::name).toList();
            return Optional.of("no leader: " + with(all, "does not see one", "do not see one"));
        }
        return Optional.empty();
    }

    /** The problems of individual members, the worst first. */
    public Stream<Finding> memberProblems() {
        return Stream.of(
                        outdatedMembers(),
                        mixedEnsembles(),
                        differences(),
                        unresponsiveMembers(),
                        unreadiness(),
                        lags())
                .flatMap(Function.identity());
    }

    /** Reports the members that run a release before 0.3, whose responses lack facts that the other rules rely on. */
    public Stream<Finding> outdatedMembers() {
        return responses.values().stream()
                .filter(status -> status.getVersion().matches("0\\.[12]\\..*"))
                .flatMap(status -> memberProblem(
                        StopRules.NOT_CHECKED,
                        "member " + id(status) + " runs a release before 0.3: " + UPGRADE_STEP,
                        Next.grove("status")));
    }

    /** Reports that the server list contains members of several ensembles. */
    public Stream<Finding> mixedEnsembles() {
        long count = ensembles(responses.values());
        if (count < 2) {
            return Stream.empty();
        }
        List<String> members = responses.entrySet().stream()
                .map(response -> name(response) + " of " + ensemble(response.getValue()))
                .toList();
        return memberProblem(
                "GroveStateDiffers",
                "these are members of " + count + " ensembles: " + and(members),
                new Next("grove status --servers HOST:PORT,...", false));
    }

    private static String ensemble(GetStatusResponse status) {
        return status.getHeader().getCluster() + " "
                + (status.getEnsemble().isEmpty() ? status.getGroup() : status.getEnsemble());
    }

    private Stream<Finding> differences() {
        Stream<GetStatusResponse> known = responses.values().stream()
                .filter(status -> !status.getDigest().isEmpty() && ensembles(responses.values()) < 2);
        return groups(known, status -> status.getHeader().getZxid()).values().stream()
                .flatMap(Diagnosis::differences);
    }

    /**
     * Reports those of these members, all at the same zxid, whose state digest differs from the most frequent one. The
     * advice is to replace them, so it must never name a healthy majority.
     */
    private static Stream<Finding> differences(List<GetStatusResponse> members) {
        GetStatusResponse usual = Collections.max(
                        groups(members.stream(), GetStatusResponse::getDigest).values(),
                        Comparator.comparingInt(List::size))
                .getFirst();
        return members.stream()
                .filter(status -> !status.getDigest().equals(usual.getDigest()))
                .flatMap(status -> memberProblem(
                        "GroveStateDiffers",
                        "members differ: at zxid " + status.getHeader().getZxid() + " " + id(status)
                                + " has a different digest than " + id(usual),
                        Next.grove("members replace " + id(status) + " HOST:PEER-PORT")));
    }

    /** Reports the unresponsive members, with one finding per cause. */
    private Stream<Finding> unresponsiveMembers() {
        Map<String, List<Absent>> byCause = absent.stream()
                .collect(Collectors.groupingBy(
                        member ->
                                (member.cause().isEmpty() ? "" : ": " + member.cause()) + checks.secondOpinion(member),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byCause.entrySet().stream().flatMap(same -> {
            List<String> names = same.getValue().stream().map(Absent::name).toList();
            String sentence = with(names, "does not answer", "do not answer") + same.getKey();
            Absent first = same.getValue().getFirst();
            return memberProblem("GroveMemberDown", sentence, first.next(checks.isReachedByOthers(first)));
        });
    }

    private Stream<Finding> unreadiness() {
        return responses.entrySet().stream()
                .filter(response -> !response.getValue().getNotReady().isEmpty())
                .flatMap(response -> memberProblem(
                        "GroveMemberNotReady",
                        name(response) + " is not ready: " + response.getValue().getNotReady(),
                        readinessRemedy(response.getValue())));
    }

    private Next readinessRemedy(GetStatusResponse status) {
        if (status.getNotReady().contains("catching up")) {
            return WATCH_LAG;
        }
        return checks.brokenLinksOf(id(status)).map(Finding::next).findFirst().orElseGet(() -> Next.log(id(status)));
    }

    /**
     * Reports an unfinished migration from ZooKeeper. The members' health probes do not reveal it: they pass during the
     * migration, so that no load balancer delays the clients when it finishes.
     */
    private Stream<Finding> move() {
        return responses.values().stream()
                .max(Comparator.comparingLong(GetStatusResponse::getAppliedIndex))
                .filter(GetStatusResponse::getMoving)
                .stream()
                .map(status -> new Finding(
                        "GroveMemberNotReady",
                        Severity.OUTAGE,
                        "the ensemble serves no clients until the move from ZooKeeper finishes",
                        Next.grove("move ZOO.CFG")));
    }

    private Stream<Finding> lags() {
        return followers.stream()
                .filter(follower -> follower.lag() > LAG_MAX)
                .flatMap(follower -> memberProblem(
                        "GroveMemberNotReady",
                        follower.name() + " is not ready: it is " + follower.lag() + " log entries behind the leader",
                        WATCH_LAG));
    }

    private static Stream<Finding> memberProblem(String name, String sentence, Next next) {
        return Stream.of(new Finding(name, Severity.DEFECT, sentence, next));
    }

    /**
     * Warns if the next failure would stop all writes. An ensemble that is unavailable or has one voter gets no
     * warning.
     */
    private Stream<Finding> spare() {
        List<String> voting = responsiveVoters();
        if (unavailability().isPresent() || voters.size() <= 1) {
            return Stream.empty();
        }
        if (voting.size() > voters.size() / 2 + 1) {
            return stops.singlePointsOfFailure();
        }
        String sentence =
                "when one more of " + and(voting) + " fails, the ensemble loses its majority and accepts no writes";
        Next next = voting.size() == voters.size()
                ? ADD_VOTERS
                : Next.change("bring the other voters back, or replace them with 'grove members replace'");
        return Stream.of(new Finding("GroveNoSpareMember", Severity.WARNING, sentence, next));
    }

    /**
     * Reports members that run different versions. This is only a note, because each rolling upgrade passes through it.
     */
    private Stream<Finding> versions() {
        List<String> versionGroups = groups(responses.values().stream(), Diagnosis::versionOf).entrySet().stream()
                .map(same ->
                        with(same.getValue().stream().map(Diagnosis::id).toList(), "runs ", "run ") + same.getKey())
                .toList();
        String sentence = "members run different versions: " + String.join("; ", versionGroups);
        return versionGroups.size() < 2
                ? Stream.empty()
                : Stream.of(new Finding("GroveMixedVersions", Severity.NOTE, sentence, Next.grove("status")));
    }

    private static String versionOf(GetStatusResponse status) {
        return status.getVersion() + (status.getCommit().isEmpty() ? "" : " (commit " + status.getCommit() + ")");
    }

    private List<String> responsiveVoters() {
        return Stream.concat(
                        responses.entrySet().stream()
                                .filter(response -> voters.contains(id(response.getValue())))
                                .map(Diagnosis::name),
                        followers.stream()
                                .filter(follower -> voters.contains(follower.id()))
                                .map(Follower::name))
                .toList();
    }

    private static <K> Map<K, List<GetStatusResponse>> groups(
            Stream<GetStatusResponse> members, Function<GetStatusResponse, K> key) {
        return members.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    static String id(GetStatusResponse status) {
        return status.getHeader().getMember();
    }

    private static String name(Map.Entry<String, GetStatusResponse> response) {
        return id(response.getValue()) + " (" + response.getKey() + ")";
    }

    /** Joins the names, and appends the singular verb for one name or the plural verb for several. */
    private static String with(List<String> names, String singular, String plural) {
        return and(names) + " " + (names.size() == 1 ? singular : plural);
    }

    static String and(List<String> all) {
        int last = all.size() - 1;
        return last < 1 ? String.join("", all) : String.join(", ", all.subList(0, last)) + " and " + all.get(last);
    }
}
