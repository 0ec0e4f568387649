package io.grove.comparison;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * The times at which the requests of a fixed rate are due.
 *
 * @param rate requests per second
 * @param length the schedule's duration
 * @param arrivals how the requests are distributed over that time
 */
record Schedule(int rate, Duration length, Arrivals arrivals) {
    /** The distribution of the times between requests. */
    enum Arrivals {
        /** All times are equal. */
        EVEN,
        /** Requests are independent, like those of many unrelated clients. Each run has the same times. */
        POISSON
    }

    Schedule {
        if (rate < 1 || rate > 1_000_000) {
            throw new IllegalArgumentException("a rate must be 1 to 1,000,000");
        }
    }

    /** A schedule of evenly spaced requests. */
    Schedule(int rate, Duration length) {
        this(rate, length, Arrivals.EVEN);
    }

    /** The number of requests that are due before the schedule ends. */
    long requests() {
        return (length.toMillis() * rate + 999) / 1_000;
    }

    /**
     * Maps a request's number to its due time in nanoseconds, relative to the start. The number after the last request
     * maps to the end of the schedule.
     */
    LongUnaryOperator dueNanos() {
        if (arrivals == Arrivals.EVEN) {
            return this::evenNanos;
        }
        // Given their number, the arrivals of a Poisson process are independent and uniformly distributed.
        long end = evenNanos(requests());
        LongStream random = new SplittableRandom(rate).longs(requests(), 0, Math.max(1, end));
        long[] times = LongStream.concat(random.sorted(), LongStream.of(end)).toArray();
        return request -> times[Math.toIntExact(request)];
    }

    /** Computed from the request's number, so that rounding errors do not accumulate. */
    private long evenNanos(long request) {
        return request / rate * 1_000_000_000 + request % rate * 1_000_000_000 / rate;
    }
}
