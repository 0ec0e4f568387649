package io.grove.ratis.transport;

import org.apache.ratis.util.Timestamp;

/**
 * What a leader puts off after the answer of one follower, because a further entry would make it unnecessary: to send
 * the commit index to a follower with {@link Patience}, and to wake Ratis for an answer that commits nothing. Used by
 * the follower's own thread, except for {@link #holdsCommit}.
 */
final class Deferrals {
    private static final long DELAY_MS = 5;

    private volatile Timestamp acknowledged = Timestamp.currentTime();
    private volatile boolean isPatient;
    private boolean hasMatch;

    /** The follower has acknowledged entries. */
    void acknowledged(boolean withPatience) {
        acknowledged = Timestamp.currentTime();
        isPatient = withPatience;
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
        return isPatient || hasMatch ? Math.max(0, DELAY_MS - acknowledged.elapsedTimeMs()) : 0;
    }
}
