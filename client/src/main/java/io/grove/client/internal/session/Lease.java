package io.grove.client.internal.session;

import io.grove.client.internal.transport.Moment;
import org.jspecify.annotations.Nullable;

/**
 * How long the session is guaranteed to stay alive (LEASE_WITHIN_SESSION). Only responses that a leader has confirmed
 * extend the lease: those to Open, Attach and Heartbeat. The response to a request proves nothing, because a
 * partitioned member may send it.
 *
 * <p>Members measure the timeout even while this machine is suspended, so the lease is computed from two clocks. Used
 * on the event loop, except for {@link #remainingNanos} and {@link #guardLocks}.
 */
final class Lease {
    /** The lease is shorter than the timeout by 1/MARGIN_PARTS, because the leader's clock may run faster. */
    private static final int MARGIN_PARTS = 50;

    /** The number of heartbeats per session timeout. */
    private static final int RENEWALS = 3;

    /**
     * The recipes report a lock as lost a fifth of the timeout before the lease ends. These renewals make up for that,
     * so that a lock still outlasts an outage of almost two thirds of the timeout.
     */
    private static final int RENEWALS_FOR_LOCKS = 8;

    private volatile int renewals = RENEWALS;
    private long timeoutNanos;
    private boolean isEnded;
    private volatile @Nullable Certainty certainty;

    /** The session cannot expire until {@code nanos} after {@code since}. */
    private record Certainty(Moment since, long nanos) {}

    /** Starts with the requested session timeout, until a member grants one. */
    Lease(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Records the granted session timeout, from the response to a frame that was sent at {@code asked}. */
    void granted(long timeout, Moment asked) {
        timeoutNanos = timeout;
        confirmed(asked);
    }

    /** Extends the lease: a leader has confirmed the frame that was sent at {@code sent}. */
    void confirmed(Moment sent) {
        Certainty present = certainty;
        if (!isEnded && (present == null || sent.nanos() - present.since.nanos() >= 0)) {
            certainty = new Certainty(sent, timeoutNanos - timeoutNanos / MARGIN_PARTS);
        }
    }

    /** Ends the lease permanently: the session has ended, or may end at any time because this client has sent Close. */
    void ended() {
        isEnded = true;
        certainty = null;
    }

    /** How long the session is guaranteed to stay alive; may be called from any thread. */
    long remainingNanos(Moment now) {
        Certainty present = certainty;
        return present == null ? 0 : present.nanos - now.nanosSince(present.since);
    }

    /** Renews the lease more often from now on, because a lock depends on it. May be called from any thread. */
    void guardLocks() {
        renewals = RENEWALS_FOR_LOCKS;
    }

    /** The time between two heartbeats. */
    long renewalNanos() {
        return timeoutNanos / renewals;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }
}
