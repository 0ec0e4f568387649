package io.grove.comparison.badday;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The slow end of the latencies of one kind of request. */
public record Latency(Duration p99, Duration max) {
    /** There must be at least one sample. */
    public static Latency of(Collection<Duration> samples) {
        List<Duration> sorted = samples.stream().sorted().toList();
        return new Latency(sorted.get((sorted.size() * 99 + 99) / 100 - 1), sorted.get(sorted.size() - 1));
    }

    String text() {
        return String.format(Locale.ROOT, "%,d / %,d", p99.toMillis(), max.toMillis());
    }
}
