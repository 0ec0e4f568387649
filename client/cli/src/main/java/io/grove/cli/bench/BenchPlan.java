package io.grove.cli.bench;

import java.time.Duration;

/**
 * The parameters of a measurement.
 *
 * @param workload what each client does
 * @param clients number of clients, each with a session of its own
 * @param outstanding number of concurrent operations of each client
 * @param valueBytes size of data
 * @param warmup time before measuring
 * @param duration duration of the measurement
 */
public record BenchPlan(
        Workload workload, int clients, int outstanding, int valueBytes, Duration warmup, Duration duration) {
    /** Throws {@link IllegalArgumentException} for values out of range. */
    public BenchPlan {
        if (clients < 1 || outstanding < 1 || valueBytes < 0) {
            throw new IllegalArgumentException(
                    "--clients and --outstanding must be at least 1, and --value-bytes at least 0");
        }
        if (warmup.isNegative() || duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("--seconds must be positive");
        }
    }
}
