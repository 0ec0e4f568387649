package io.grove.comparison.badday;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The outcomes of one case, and the verdict on them.
 *
 * @param outcomes by system, {@link #GROVE} or {@link #ZOOKEEPER}; with only one of them there is no verdict
 */
public record CaseResult(BadDay day, Map<String, Outcome> outcomes, List<AcceptedException> exceptions) {
    public static final String GROVE = "grove";
    public static final String ZOOKEEPER = "zookeeper";

    /** Whether Grove was worse, and no exception accepts that. */
    public boolean isFailure() {
        return worse().stream().anyMatch(respect -> exception(respect).isEmpty());
    }

    List<String> worse() {
        return outcomes.size() < 2 ? List.of() : Verdict.worse(outcomes.get(GROVE), outcomes.get(ZOOKEEPER));
    }

    private Optional<AcceptedException> exception(String respect) {
        return exceptions.stream()
                .filter(one -> one.respects().contains(respect) && one.cases().test(day))
                .findFirst();
    }

    /** The column titles for {@link #row}. */
    public static List<String> head(List<String> systems) {
        List<String> head = new ArrayList<>(List.of("case", "verdict"));
        systems.forEach(system -> head.addAll(List.of(title(system) + ": outage", "elections", "lost")));
        return head;
    }

    static String title(String system) {
        return system.equals(GROVE) ? "Grove" : "ZooKeeper";
    }

    public List<String> row(List<String> systems) {
        List<String> row = new ArrayList<>(List.of(day.name(), verdict()));
        for (String system : systems) {
            Outcome outcome = outcomes.get(system);
            row.addAll(
                    List.of(outcome.outageText(), Long.toString(outcome.elections()), Outcome.text(outcome.losses())));
        }
        return row;
    }

    private String verdict() {
        if (worse().isEmpty()) {
            return outcomes.size() < 2 ? "-" : "ok";
        }
        return worse().stream()
                .map(respect -> respect
                        + exception(respect).map(one -> " (" + one.name() + ")").orElse(""))
                .collect(Collectors.joining(", ", isFailure() ? "WORSE: " : "accepted: ", ""));
    }
}
