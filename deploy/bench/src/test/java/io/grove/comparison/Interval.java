package io.grove.comparison;

/**
 * A period of time, such as a GC pause or the time for which a request was outstanding.
 *
 * @param endMs its end, in Unix time
 * @param lengthMs its duration
 */
record Interval(long endMs, double lengthMs) {
    /** The period that ends now. */
    static Interval untilNow(long lengthNanos) {
        return new Interval(WriteClock.CLOCK.wallMillis(), lengthNanos / 1e6);
    }

    boolean overlaps(Interval other) {
        return endMs - lengthMs <= other.endMs && other.endMs - other.lengthMs <= endMs;
    }
}
