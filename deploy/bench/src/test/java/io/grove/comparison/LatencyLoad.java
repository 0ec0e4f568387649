package io.grove.comparison;

import io.grove.comparison.Schedule.Arrivals;
import java.util.List;

/**
 * An open-loop load of the latency comparison.
 *
 * @param rate writes per second
 * @param arrivals how the requests are distributed in time
 * @param readsPerWrite the number of reads that the same clients send for each write
 */
record LatencyLoad(int rate, Arrivals arrivals, int readsPerWrite) {
    /** The load on the large tree, and after restarts. */
    static final LatencyLoad TYPICAL = new LatencyLoad(1_000, Arrivals.EVEN, 0);

    /** The loads on the small tree. */
    static final List<LatencyLoad> ALL = List.of(
            new LatencyLoad(3_000, Arrivals.EVEN, 0),
            new LatencyLoad(3_000, Arrivals.POISSON, 0),
            TYPICAL,
            new LatencyLoad(1_000, Arrivals.POISSON, 0),
            new LatencyLoad(200, Arrivals.POISSON, 9),
            new LatencyLoad(200, Arrivals.EVEN, 0));

    @Override
    public String toString() {
        return "%,d writes/s%s%s"
                .formatted(
                        rate,
                        readsPerWrite == 0 ? "" : " and %,d reads/s".formatted(rate * readsPerWrite),
                        arrivals == Arrivals.POISSON ? ", Poisson" : "");
    }
}
