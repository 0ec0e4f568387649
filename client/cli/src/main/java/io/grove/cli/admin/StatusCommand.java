package io.grove.cli.admin;

import io.grove.cli.GroveCli;
import io.grove.cli.JsonLine;
import io.grove.cli.Listing;
import io.grove.cli.OutputFormat;
import io.grove.client.MemberStatus;
import io.grove.client.internal.EnsembleSurvey;
import io.grove.client.internal.EnsembleSurvey.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code grove status}: prints the state of each member. Needs neither a leader nor a session. */
@Command(
        name = "status",
        description = {
            "Prints the state of every member.",
            "One address is enough to find all members. Members at the same zxid must have the same digest. A member"
                    + " that only the leader can reach is shown as 'connected'.",
            "Exit codes: 0 all members respond, agree and know a leader; 3 no member responds, or there is no majority"
                    + " or no leader; 5 the ensemble works, but a member does not respond, has different data, or"
                    + " belongs to another ensemble."
        })
public final class StatusCommand extends SurveyCommand {

    @Override
    int judge(EnsembleSurvey survey) {
        print(survey);
        Optional<String> outage = survey.outage();
        List<String> problems = survey.problems();
        outage.map(List::of).orElse(problems).forEach(what -> output().remark("grove: " + what));
        remarkStale(survey);
        if (outage.isPresent()) {
            return GroveCli.NO_CONNECTION;
        }
        return problems.isEmpty() ? 0 : GroveCli.DEGRADED;
    }

    private void remarkStale(EnsembleSurvey survey) {
        List<String> stale = survey.responses().stream()
                .filter(status -> !status.notReady().isEmpty())
                .map(MemberStatus::id)
                .toList();
        if (!stale.isEmpty()) {
            output().remark("grove: note: the figures of members that are not ready may be out of date: "
                    + String.join(", ", stale));
        }
    }

    private void print(EnsembleSurvey survey) {
        Listing listing = output().listing(
                        "MEMBER",
                        "ADDRESS",
                        "ROLE",
                        "TERM",
                        "ZXID",
                        "DIGEST",
                        "ZNODES",
                        "SESSIONS",
                        "STREAMS",
                        "VERSION",
                        "LEVEL",
                        "COMMIT",
                        "HISTORY");
        for (Entry member : survey.members()) {
            listing.add(
                    fields(member),
                    member.address(),
                    member.status()
                            .map(status -> cells(member.address(), status))
                            .orElseGet(() -> unasked(member)));
        }
        listing.end();
        if (output().format() == OutputFormat.TEXT && !hasProtectedPorts(survey)) {
            survey.responses().forEach(this::remarkOpenPorts);
        }
    }

    /**
     * Whether the ports that members list as open are in fact protected. Members also list TLS ports that require
     * authentication, and only the production checks can distinguish those.
     */
    private boolean hasProtectedPorts(EnsembleSurvey survey) {
        List<String> protections = survey.responses().stream()
                .flatMap(status -> status.openPorts().stream())
                .map(port -> port.protection())
                .distinct()
                .toList();
        return protections.equals(List.of("encryption"))
                && survey.production(connection().clientConfig()).stream()
                        .noneMatch(finding -> finding.name().matches("GroveOpenPort|GroveNotChecked"));
    }

    /** Reports the open ports that other machines can reach. */
    private void remarkOpenPorts(MemberStatus status) {
        String open = status.openPorts().stream()
                .filter(port -> !port.protection().equals("loopback"))
                .map(port -> port.name() + " " + port.port()
                        + (port.protection().equals("none") ? "" : " (" + port.protection() + ")"))
                .collect(Collectors.joining(", "));
        if (!open.isEmpty()) {
            output().remark("grove: open ports of " + status.id() + ": " + open);
        }
    }

    private static Object[] unasked(Entry member) {
        String id = member.id().isEmpty() ? "?" : member.id();
        String role = member.lag().isPresent() ? "connected" : "unreachable";
        return new Object[] {id, member.address(), role, "-", "-", "-", "-", "-", "-", "-", "-", "-", "-"};
    }

    private static Object[] cells(String address, MemberStatus status) {
        return new Object[] {
            status.id(),
            address,
            role(status),
            status.raft().term(),
            status.state().zxid(),
            status.state().digest(),
            status.state().znodes(),
            status.state().sessions(),
            status.state().connections(),
            status.version(),
            level(status.state()),
            status.commit().isEmpty() ? "-" : status.commit(),
            status.history().map(history -> age(history.time())).orElse("-")
        };
    }

    /** How far back the history reaches, rounded down. */
    private static String age(Instant oldest) {
        long seconds = Math.max(0, Duration.between(oldest, Instant.now()).toSeconds());
        return seconds < 120 ? seconds + "s" : seconds < 7_200 ? seconds / 60 + "m" : seconds / 3_600 + "h";
    }

    /**
     * The feature level, followed by the highest supported level if that is higher, which means an upgrade is
     * unfinished.
     */
    private static String level(MemberStatus.State state) {
        return state.knownFeatureLevel() > state.featureLevel()
                ? state.featureLevel() + " of " + state.knownFeatureLevel()
                : String.valueOf(state.featureLevel());
    }

    private static JsonLine fields(Entry member) {
        JsonLine line = new JsonLine().put("address", member.address());
        if (member.status().isEmpty() && !member.id().isEmpty()) {
            line.put("member", member.id()).put("answers_leader", member.lag().isPresent());
        }
        line.put("reachable", member.status().isPresent());
        member.status()
                .ifPresent(status -> line.put("cluster", status.cluster())
                        .put("ensemble", status.ensemble())
                        .put("member", status.id())
                        .put("role", role(status))
                        .put("leader", status.raft().leader())
                        .put("term", status.raft().term())
                        .put("zxid", status.state().zxid())
                        .put("digest", status.state().digest())
                        .put("committed_index", status.raft().committedIndex())
                        .put("applied_index", status.raft().appliedIndex())
                        .put("znodes", status.state().znodes())
                        .put("sessions", status.state().sessions())
                        .put("connections", status.state().connections())
                        .put("watches", status.state().watches())
                        .put("not_ready", status.notReady())
                        .put(
                                "open_ports",
                                status.openPorts().stream()
                                        .map(port -> new JsonLine()
                                                .put("name", port.name())
                                                .put("port", port.port())
                                                .put("protection", port.protection()))
                                        .toList())
                        .put("cpu_time_ms", status.usage().cpuTime().toMillis())
                        .put("uptime_ms", status.usage().uptime().toMillis())
                        .put("version", status.version())
                        .put("commit", status.commit())
                        .put("feature_level", status.state().featureLevel())
                        .put("known_feature_level", status.state().knownFeatureLevel()));
        member.status()
                .flatMap(MemberStatus::history)
                .ifPresent(history -> line.put(
                        "history",
                        new JsonLine()
                                .put("zxid", history.zxid())
                                .put("time", history.time().toString())
                                .put("bytes", history.bytes())));
        return line;
    }

    private static String role(MemberStatus status) {
        return status.raft().role().name().toLowerCase(Locale.ROOT);
    }
}
