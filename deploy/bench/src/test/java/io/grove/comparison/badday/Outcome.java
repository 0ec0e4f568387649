package io.grove.comparison.badday;

import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How one system got through one case.
 *
 * @param outage the longest time without an acknowledged write at any member
 * @param hasRecovered false if writes, or a rolling restart, were still stuck when the observation ended
 * @param elections by how much the term or epoch rose
 */
public record Outcome(Duration outage, boolean hasRecovered, long elections, Map<Loss, Integer> losses) {
    public Outcome {
        losses = Map.copyOf(losses);
    }

    int lost(Loss loss) {
        return losses.getOrDefault(loss, 0);
    }

    String outageText() {
        return Deadline.seconds(outage) + (hasRecovered ? "" : " (no recovery)");
    }

    /** Lists the losses that occurred, such as {@code latches 2, jobs 1}. */
    static String text(Map<Loss, Integer> losses) {
        String text = Arrays.stream(Loss.values())
                .filter(loss -> losses.getOrDefault(loss, 0) > 0)
                .map(loss -> loss.title() + " " + losses.get(loss))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
