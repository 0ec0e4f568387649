package io.grove.ratis;

import java.util.concurrent.TimeUnit;

/**
 * Finds the calm after many writes. A snapshot then delays few clients, and it shortens the next start: reading a
 * znode from a snapshot takes a quarter of the time of creating it from the log. For one thread.
 */
final class IdleSnapshotTrigger {
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A few hundred small writes do not end the calm. */
    private static final long CALM_BYTES = 64 << 10;

    /** A shorter log is applied in about a second, so a snapshot would save little. */
    private static final long LOG_BYTES_MIN = 16 << 20;

    /** With less log for each znode, writing the whole tree again would cost more than it saves. */
    private static final long LOG_BYTES_PER_ZNODE = 32;

    /** More than writing a snapshot takes. */
    private static final long NANOS_PER_ZNODE = 4_000;

    private final int place;
    private long calmSinceNanos;
    private long bytesAtCalm;

    /** For the member at this place in the member list, from 0. Members take turns in that order. */
    IdleSnapshotTrigger(int place) {
        this.place = place;
    }

    /**
     * Whether a snapshot pays now. Must be called several times a second.
     *
     * @param logBytes of the entries since the last snapshot
     */
    boolean isSnapshotDue(long nowNanos, long logBytes, long znodeCount) {
        if (Math.abs(logBytes - bytesAtCalm) > CALM_BYTES) {
            calmSinceNanos = nowNanos;
            bytesAtCalm = logBytes;
        }
        return logBytes >= Math.max(LOG_BYTES_MIN, LOG_BYTES_PER_ZNODE * znodeCount)
                && nowNanos - calmSinceNanos >= CALM_NANOS + place * Math.max(CALM_NANOS, NANOS_PER_ZNODE * znodeCount);
    }
}
