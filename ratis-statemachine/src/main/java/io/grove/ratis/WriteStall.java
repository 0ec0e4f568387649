package io.grove.ratis;

import io.grove.ratis.CommitStall.Role;
import java.util.function.LongSupplier;

/**
 * Measures how long a leader has been given writes without applying any, and compares that with the progress bound. It
 * knows nothing about causes, so it also notices writes that never reach the log. One thread calls {@link #observe};
 * any thread may call the other methods.
 */
final class WriteStall {
    private static final long NONE = Long.MIN_VALUE;

    // The progress bound consists of this many election timeouts, and this many syncs and round trips.
    private static final int TIMEOUTS = 5;
    private static final int EXCHANGES = 20;

    /** The most that syncs and round trips add to the bound, so that one long stall does not hide the next. */
    private static final long EXCHANGES_MS_MAX = 30_000;

    private final LongSupplier lastWrite;

    /** The last applied write at the time when this leader was last given a write. */
    private volatile long givenAfter = NONE;

    private long observedWrite = NONE;
    private long observedMs;
    private boolean wasWaiting;
    private long waitedMs;
    private long waitedInTermMs;
    private long previousWaitMs;
    private volatile long stalledMs;
    private volatile long boundMs;

    /** {@code lastWrite} returns the zxid of the last write that this member has applied. */
    WriteStall(LongSupplier lastWrite) {
        this.lastWrite = lastWrite;
    }

    /** Records that this member was given a write to propose. */
    void given() {
        givenAfter = lastWrite.getAsLong();
    }

    /**
     * Takes a sample. A new leader counts as waiting until it can accept writes.
     *
     * @param syncMs how long this member's disk has recently needed for a sync
     */
    void observe(Role role, long nowMs, long electionTimeoutMs, long syncMs) {
        long write = lastWrite.getAsLong();
        if (role == Role.NOT_LEADER) {
            givenAfter = NONE;
            waitedInTermMs = 0;
        }
        boolean isWaiting = role == Role.NEW_LEADER || givenAfter == write;
        if (write != observedWrite) {
            previousWaitMs = waitedInTermMs;
            waitedMs = 0;
            waitedInTermMs = 0;
        } else if (isWaiting && wasWaiting) {
            // A longer gap is a pause of this process, in which it could not try to commit.
            long elapsedMs = Math.min(nowMs - observedMs, electionTimeoutMs);
            waitedMs += elapsedMs;
            waitedInTermMs += elapsedMs;
        }
        observedWrite = write;
        observedMs = nowMs;
        wasWaiting = isWaiting;
        // The previous write's wait includes the disks and links of the majority, which the leader cannot measure.
        long exchangesMs = EXCHANGES * Math.max(previousWaitMs, syncMs);
        boundMs = TIMEOUTS * electionTimeoutMs + Math.min(exchangesMs, EXCHANGES_MS_MAX);
        stalledMs = isWaiting ? waitedMs : 0;
    }

    /**
     * How long this member has led without applying a write, although one waited; 0 unless one waits now. This counts
     * over all its terms, so that elections do not hide a cause that all members share.
     */
    long stalledMs() {
        return stalledMs;
    }

    /** The progress bound, estimated from this member's disk and its previous write. */
    long boundMs() {
        return boundMs;
    }

    /** Whether the wait in the current term exceeds the progress bound. For the observing thread. */
    boolean isOverdue() {
        return wasWaiting && waitedInTermMs > boundMs;
    }
}
