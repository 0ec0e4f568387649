package io.grove.ratis;

import java.util.concurrent.TimeUnit;

/**
 * Triggers a snapshot in an idle period after many writes. A snapshot then delays few clients, and it shortens the next
 * start: reading a znode from a snapshot takes a quarter of the time of creating it from the log. Not thread-safe.
 */
final class IdleSnapshotTrigger {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The log growth that still counts as idle: a few hundred small writes. */
    private static final long IDLE_BYTES = 64 << 10;

    /**
     * The minimum log size for an idle snapshot. A shorter log is applied in about a second, so a snapshot would save
     * little.
     */
    private static final long LOG_BYTES_MIN = 16 << 20;

    /**
     * The minimum log bytes per znode for an idle snapshot. With fewer, writing the whole tree again would cost more
     * than it saves.
     */
    private static final long LOG_BYTES_PER_ZNODE = 32;

    /** An upper bound on the time to write one znode to a snapshot. */
    private static final long NANOS_PER_ZNODE = 4_000;

    private final int position;
    private long idleSinceNanos;
    private long bytesAtIdle;

    /** For the member at this zero-based position in the member list. Members stagger their snapshots in that order. */
    IdleSnapshotTrigger(int position) {
        this.position = position;
    }

    /**
     * Whether a snapshot is worthwhile now. Must be called about once a second, or more often.
     * @param logBytes the size of the entries since the last snapshot
     */
    boolean isSnapshotDue(long nowNanos, long logBytes, long znodeCount) {
        if (Math.abs(logBytes - bytesAtIdle) > IDLE_BYTES) {
            idleSinceNanos = nowNanos;
            bytesAtIdle = logBytes;
        }
        return logBytes >= Math.max(LOG_BYTES_MIN, LOG_BYTES_PER_ZNODE * znodeCount)
                && nowNanos - idleSinceNanos
                        >= IDLE_NANOS + position * Math.max(IDLE_NANOS, NANOS_PER_ZNODE * znodeCount);
    }
}
