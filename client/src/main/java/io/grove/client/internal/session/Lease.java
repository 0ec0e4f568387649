package io.grove.client.internal.session;

import io.grove.client.internal.transport.Moment;
import org.jspecify.annotations.Nullable;

/**
 * How long the session certainly lives (LEASE_WITHIN_SESSION). Only what a leader has confirmed extends the lease: the
 * answers to Open, Attach and Heartbeat. The answer to a request proves nothing, because a member that is cut off may
 * give it.
 *
 * <p>Members measure the timeout even while this machine is suspended, so the lease is computed from two clocks. Used
 * on the loop, except for {@link #remainingNanos}.
 */
final class Lease {
    /** One part in this number of the timeout is not counted, because the leader's clock may run faster. */
    private static final int MARGIN_PARTS = 50;

    private long timeoutNanos;
    private boolean isEnded;
    private volatile @Nullable Certainty certainty;

    /** The session cannot expire before this time has passed since that moment. */
    private record Certainty(Moment since, long nanos) {}

    /** With the requested timeout. */
    Lease(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** The session is open with this timeout; the answer belongs to a frame that was sent at {@code asked}. */
    void granted(long timeout, Moment asked) {
        timeoutNanos = timeout;
        confirmed(asked);
    }

    /** A leader has confirmed the frame that was sent at that moment. */
    void confirmed(Moment sent) {
        Certainty present = certainty;
        if (!isEnded && (present == null || sent.nanos() - present.since.nanos() >= 0)) {
            certainty = new Certainty(sent, timeoutNanos - timeoutNanos / MARGIN_PARTS);
        }
    }

    /** The session has ended, or may end at any time because this client has asked for that. Final. */
    void ended() {
        isEnded = true;
        certainty = null;
    }

    /** How long the session certainly lives; may be called from any thread. */
    long remainingNanos(Moment now) {
        Certainty present = certainty;
        return present == null ? 0 : present.nanos - now.nanosSince(present.since);
    }

    long timeoutNanos() {
        return timeoutNanos;
    }
}
