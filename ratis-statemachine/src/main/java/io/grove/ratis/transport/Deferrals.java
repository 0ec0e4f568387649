package io.grove.ratis.transport;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What a leader puts off after the answer of one follower, because a further entry would make it unnecessary: to send
 * the commit index to a follower with {@link Patience}, and to wake Ratis for an answer that commits nothing. Used by
 * the follower's own thread, except for {@link #holdsCommit} and {@link #commitWithEntries}.
 */
final class Deferrals {
    private static final long DELAY_MS = 5;

    private final LongSupplier nanos;
    private volatile long acknowledgedNanos;
    private volatile boolean isPatient;
    private boolean hasMatch;

    // Used by the one thread that may send.
    private long sentCommit = -1;
    private long sentCommitNanos;

    /** With a monotonic clock. */
    Deferrals(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The follower has acknowledged entries. */
    void acknowledged(boolean withPatience) {
        acknowledgedNanos = nanos.getAsLong();
        isPatient = withPatience;
    }

    /**
     * The commit index to send with entries, at most the given one. For a follower with patience it moves in steps, so
     * that the follower's apply thread wakes once for several entries.
     */
    long commitWithEntries(long committed) {
        if (isPatient && msSince(sentCommitNanos) < DELAY_MS) {
            return Math.min(committed, sentCommit);
        }
        sentCommit = committed;
        sentCommitNanos = nanos.getAsLong();
        return committed;
    }

    private long msSince(long thenNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - thenNanos);
    }

    /** Whether the commit index should still wait for an entry. */
    boolean holdsCommit() {
        return isPatient && leftMs() > 0;
    }

    /** Sets whether Ratis has yet to learn how far the follower's log matches. */
    void setMatchDeferred(boolean isDeferred) {
        hasMatch = isDeferred;
    }

    boolean hasMatch() {
        return hasMatch;
    }

    /** Milliseconds until what was put off is due; 0 if it is due, or if there is nothing. */
    long leftMs() {
        return isPatient || hasMatch ? Math.max(0, DELAY_MS - msSince(acknowledgedNanos)) : 0;
    }
}
