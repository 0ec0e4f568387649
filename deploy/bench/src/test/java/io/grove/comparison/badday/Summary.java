package io.grove.comparison.badday;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Condenses the results of these systems into one table row for each kind of fault. */
public record Summary(List<String> systems, List<CaseResult> results) {
    public List<String> head() {
        List<String> head = new ArrayList<>(List.of("fault", "cases"));
        systems.forEach(system -> head.add("longest outage, " + CaseResult.title(system)));
        systems.forEach(system -> head.add("lost on " + CaseResult.title(system)));
        head.add("cases worse on Grove");
        return head;
    }

    public List<List<String>> rows() {
        Map<FaultKind, List<CaseResult>> byKind = results.stream()
                .collect(Collectors.groupingBy(
                        result -> result.day().kind(), () -> new EnumMap<>(FaultKind.class), Collectors.toList()));
        return byKind.entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
    }

    private List<String> row(FaultKind kind, List<CaseResult> cases) {
        List<String> row = new ArrayList<>(List.of(kind.title(), Integer.toString(cases.size())));
        systems.forEach(system -> row.add(longestOutage(system, cases)));
        systems.forEach(system -> row.add(losses(system, cases)));
        long worse = cases.stream().filter(result -> !result.worse().isEmpty()).count();
        long accepted = worse - cases.stream().filter(CaseResult::isFailure).count();
        row.add(systems.size() < 2 ? "-" : worse + (accepted == 0 ? "" : " (" + accepted + " accepted)"));
        return row;
    }

    private static String longestOutage(String system, List<CaseResult> cases) {
        return cases.stream()
                .map(result -> result.outcomes().get(system))
                .max(Comparator.comparing(Outcome::outage))
                .orElseThrow()
                .outageText();
    }

    private static String losses(String system, List<CaseResult> cases) {
        Map<Loss, Integer> sums = Loss.sum(cases.stream()
                .map(result -> result.outcomes().get(system).losses())
                .toList());
        // Lost connections do no lasting harm, and would hide the losses that do.
        sums.remove(Loss.CONNECTION);
        return Outcome.text(sums);
    }
}
