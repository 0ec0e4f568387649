package io.grove.comparison;

import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * One turn of a system at a fixed rate.
 *
 * @param outcome what the clients have seen
 * @param membersCpu the CPU time of all members
 * @param pauses how often the collectors of the members have paused, if they are Java VMs
 */
record RateTurn(OpenLoop.Outcome outcome, Duration membersCpu, int pauses) {
    /** The number of turns in which the rate was not held. */
    static long missed(List<RateTurn> turns) {
        return turns.stream().filter(turn -> !turn.outcome.isHeld()).count();
    }

    /** A percentile of all requests together. A median of the turns would leave out pauses that only some have met. */
    static double latencyMs(List<RateTurn> turns, double percentile) {
        Histogram all = new Histogram(3);
        turns.forEach(turn -> all.add(turn.outcome.latencies()));
        return all.getValueAtPercentile(percentile) / 1e6;
    }

    /** The members' CPU time for each request that succeeded. */
    static double cpuMicros(List<RateTurn> turns) {
        double nanos =
                turns.stream().mapToLong(turn -> turn.membersCpu.toNanos()).sum();
        long requests = turns.stream()
                .mapToLong(turn -> turn.outcome.latencies().getTotalCount())
                .sum();
        return nanos / 1e3 / requests;
    }

    @Override
    public String toString() {
        return "%s, %,.0f op/s, p99 %.1f ms, %d failed"
                .formatted(
                        outcome.isHeld() ? "sustained" : "not sustained",
                        outcome.rate(),
                        latencyMs(List.of(this), 99),
                        outcome.failures());
    }
}
