package io.grove.comparison.badday;

import static io.grove.comparison.badday.CaseResult.GROVE;
import static io.grove.comparison.badday.CaseResult.ZOOKEEPER;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The outcomes of one {@link ClientDay}, and the verdict on each group of Grove's clients.
 *
 * @param outcomes by system; with only one of them there is no verdict
 */
public record ClientDayResult(ClientDay day, Map<String, SystemOutcome> outcomes) {
    /** The number of columns that precede the figures. */
    public static final int LABELS = 4;

    /** How one system got through the case. A member has failed if it exited, or did not serve afterwards. */
    public record SystemOutcome(Map<ClientGroup, GroupOutcome> groups, int failedMembers) {}

    public boolean isFailure() {
        return hasVerdict() && outcomes.get(GROVE).groups().keySet().stream().anyMatch(this::isFailure);
    }

    private boolean isFailure(ClientGroup group) {
        List<String> accepted = Arrays.stream(Loss.values())
                .filter(day::accepts)
                .map(Loss::title)
                .toList();
        return !accepted.containsAll(worse(group));
    }

    private boolean hasVerdict() {
        return outcomes.size() > 1;
    }

    List<String> worse(ClientGroup group) {
        SystemOutcome grove = outcomes.get(GROVE);
        GroupOutcome control = outcomes.get(ZOOKEEPER).groups().get(group.onZooKeeper());
        List<String> respects =
                new ArrayList<>(Verdict.worse(day, group, grove.groups().get(group), control));
        if (grove.failedMembers() > 0) {
            respects.add(Loss.MEMBER.title());
        }
        return respects;
    }

    /** The column titles for {@link #rows}. */
    public static List<String> head() {
        List<String> head = new ArrayList<>(List.of("case", "system", "clients", "verdict"));
        Arrays.stream(Probe.values()).forEach(probe -> head.add(probe.title()));
        head.addAll(List.of("harm", "members survived"));
        return head;
    }

    /** One row for each group of clients on each of these systems. */
    public List<List<String>> rows(List<String> systems) {
        return systems.stream()
                .flatMap(system ->
                        outcomes.get(system).groups().keySet().stream().sorted().map(group -> row(system, group)))
                .toList();
    }

    private List<String> row(String system, ClientGroup group) {
        SystemOutcome outcome = outcomes.get(system);
        GroupOutcome clients = outcome.groups().get(group);
        List<String> row =
                new ArrayList<>(List.of(day.label(), CaseResult.title(system), group.title(), verdict(system, group)));
        for (Probe probe : Probe.values()) {
            Latency latency = clients.latencies().get(probe);
            row.add(latency == null ? "-" : latency.text());
        }
        row.add(Outcome.text(clients.losses()));
        row.add(outcome.failedMembers() == 0 ? "all" : "all but " + outcome.failedMembers());
        return row;
    }

    private String verdict(String system, ClientGroup group) {
        if (!system.equals(GROVE) || !hasVerdict()) {
            return "-";
        }
        return worse(group).isEmpty()
                ? "ok"
                : (isFailure(group) ? "WORSE: " : "accepted: ") + String.join(", ", worse(group));
    }
}
