package io.grove.deploy.chaos.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/** The totals of all attempts of a lock campaign. Thread-safe. */
final class LockReport {
    private final Map<String, Integer> counted = new TreeMap<>();
    private final Map<HolderKind, LongSummaryStatistics> marginsMs = new EnumMap<>(HolderKind.class);
    private int hostCuts;
    private int memberCuts;
    private int kills;
    private int repeated;
    private int violations;

    /** Adds an attempt, and returns the lines that describe it. */
    synchronized List<String> add(CutPlan plan, LockTrial.Result result) {
        List<String> lines = new ArrayList<>();
        violations += result.violations().size();
        if (result.violations().isEmpty() && !result.doubts().isEmpty()) {
            repeated++;
            return List.of("not counted: " + plan.title() + ": " + String.join("; ", result.doubts()));
        }
        counted.merge(plan.title(), 1, Integer::sum);
        kills += plan.killsSessions() ? 1 : 0;
        if (plan.cut() == Cut.NONE) {
            lines.add("%s; margins in ms:%s".formatted(plan.title(), addMargins(result)));
        } else if (plan.cut().sparesHolders()) {
            memberCuts++;
            lines.add(plan.title() + (result.violations().isEmpty() ? ": the locks were kept" : ""));
        } else {
            hostCuts++;
            lines.add("cut %d: %s; margins in ms:%s".formatted(hostCuts, plan.title(), addMargins(result)));
        }
        result.violations().forEach(violation -> lines.add("  VIOLATION: " + violation));
        return Collections.unmodifiableList(lines);
    }

    private String addMargins(LockTrial.Result result) {
        StringBuilder text = new StringBuilder();
        for (Handover handover : result.handovers()) {
            handover.margin().map(Duration::toMillis).ifPresent(margin -> {
                marginsMs
                        .computeIfAbsent(handover.kind(), kind -> new LongSummaryStatistics())
                        .accept(margin);
                text.append(' ').append(handover.kind().word()).append(' ').append(margin);
            });
        }
        return text.toString();
    }

    synchronized boolean isClean() {
        return violations == 0;
    }

    /** Two tables in Markdown, and the totals. */
    synchronized String summary() {
        StringBuilder text = new StringBuilder("| cut | times |\n|---|---:|\n");
        counted.forEach((title, count) -> text.append("| %s | %d |%n".formatted(title, count)));
        text.append("\n| holder | locks passed on | smallest margin ms | mean margin ms |\n|---|---:|---:|---:|\n");
        marginsMs.forEach((kind, margins) -> text.append("| %s | %d | %d | %.0f |%n"
                .formatted(kind.word(), margins.getCount(), margins.getMin(), margins.getAverage())));
        return text
                + "%n%d cuts of a host, %d cuts of a member alone, ".formatted(hostCuts, memberCuts)
                + "%d rounds of session kills, %d attempts not counted, %d violations"
                        .formatted(kills, repeated, violations);
    }
}
