package io.grove.client.internal;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The timing of a session, derived from its timeout: a heartbeat every third; a member counts as dead after two thirds
 * of silence. If no member answers, that says nothing about the session, because no session expires without a leader.
 *
 * <p>Members measure the timeout even while this machine is suspended, so the lease is computed from two clocks. Used
 * on the loop, except for {@link #remainingNanos}.
 */
final class Lease {
    private static final long CONTACT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long timeoutNanos;
    private long receivedNanos;
    private long sentNanos;
    private volatile @Nullable Certainty certainty;
    private @Nullable Long outOfContactSinceNanos;

    /** The session cannot expire before this time has passed since that moment. */
    private record Certainty(Moment since, long timeoutNanos) {}

    Lease(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** The session is open; the answer belongs to a request that was sent at {@code asked}. */
    void granted(long timeout, Moment asked, long nowNanos) {
        timeoutNanos = timeout;
        receivedNanos = nowNanos;
        sentNanos = nowNanos;
        outOfContactSinceNanos = null;
        confirmed(asked);
    }

    /** The member has lost or regained contact with the ensemble. Without contact it cannot keep the session alive. */
    void contactChanged(boolean isInContact, long nowNanos) {
        if (isInContact) {
            outOfContactSinceNanos = null;
        } else if (outOfContactSinceNanos == null) {
            outOfContactSinceNanos = nowNanos;
        }
    }

    /**
     * Whether to leave the member because it has no contact with the ensemble. It reports that only after its staleness
     * bound, and perhaps still does when there is a leader again; waiting long would risk the session.
     */
    boolean isMemberUseless(long nowNanos) {
        return outOfContactSinceNanos != null
                && nowNanos - outOfContactSinceNanos > Math.min(timeoutNanos / 3, CONTACT_GRACE_NANOS);
    }

    /** Data arrived from the member. */
    void received(long nowNanos) {
        receivedNanos = nowNanos;
    }

    /**
     * This client could not listen: count at most a third of the timeout as silence, so that there is time to read what
     * the member has sent.
     */
    void forgive(long nowNanos) {
        receivedNanos = Math.max(receivedNanos, nowNanos - timeoutNanos / 3);
    }

    /** A frame was sent to the member. */
    void sent(long nowNanos) {
        sentNanos = nowNanos;
    }

    /**
     * The member has answered a frame that was sent at that moment: the session lives at least its timeout longer from
     * then on.
     */
    void confirmed(Moment then) {
        Certainty present = certainty;
        if (outOfContactSinceNanos == null && (present == null || then.nanos() - present.since.nanos() > 0)) {
            certainty = new Certainty(then, timeoutNanos);
        }
    }

    /** The session has ended. */
    void ended() {
        certainty = null;
    }

    /** How long the session certainly lives; may be called from any thread. */
    long remainingNanos(Moment now) {
        Certainty present = certainty;
        return present == null ? 0 : present.timeoutNanos - now.nanosSince(present.since);
    }

    boolean isHeartbeatDue(long nowNanos) {
        return nowNanos - sentNanos >= timeoutNanos / 3;
    }

    /** Whether to ask the member if it is alive, because it may have had no reason to send anything. */
    boolean isQuiet(long nowNanos) {
        return nowNanos - receivedNanos >= timeoutNanos / 3;
    }

    boolean isMemberSilent(long nowNanos) {
        return nowNanos - receivedNanos >= timeoutNanos / 3 * 2;
    }

    /** The time until a heartbeat is due, unless frames are sent or received before; 0 without contact. */
    long calmNanos(long nowNanos) {
        long longest = Math.max(nowNanos - sentNanos, nowNanos - receivedNanos);
        return outOfContactSinceNanos == null ? Math.max(0, timeoutNanos / 3 - longest) : 0;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    /** How often to check these times. */
    long tickMs() {
        return Math.max(5, Math.min(100, TimeUnit.NANOSECONDS.toMillis(timeoutNanos) / 12));
    }
}
