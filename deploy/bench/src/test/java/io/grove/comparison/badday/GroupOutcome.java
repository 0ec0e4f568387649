package io.grove.comparison.badday;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;

/** How one {@link ClientGroup} got through one case on one system. */
public record GroupOutcome(Map<Probe, Latency> latencies, Map<Loss, Integer> losses) {
    public GroupOutcome {
        latencies = Map.copyOf(latencies);
        losses = Map.copyOf(losses);
    }

    int lost(Loss loss) {
        return losses.getOrDefault(loss, 0);
    }

    Duration highestP99() {
        return latencies.values().stream()
                .map(Latency::p99)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
