package io.grove.client.internal.session;

import io.grove.client.internal.transport.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeats of one open stream: when the next is due, how a response affects the {@link Lease}, and when to leave
 * the member. Used on the event loop.
 *
 * <p>A member acknowledges a heartbeat only after a leader has confirmed it, and waits for that at most its
 * confirmation limit.
 */
final class Heartbeats {
    private static final long CONTACT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A socket read up to this size may be just HTTP/2 control frames, even with TLS overhead. */
    private static final int CONTROL_BYTES_MAX = 128;

    private final Lease lease;
    private final long limitNanos;
    private final Deque<Moment> pending = new ArrayDeque<>();
    private Moment lastSent;
    private long receivedNanos;
    private long listeningSinceNanos;
    private boolean wasSilent;
    private @Nullable Long outOfContactSinceNanos;

    /**
     * Created when the member has opened or attached the session.
     *
     * @param limitNanos how long the member waits for a leader to confirm a heartbeat
     * @param asked when the first frame of the stream was sent
     */
    Heartbeats(Lease lease, long limitNanos, Moment asked, long nowNanos) {
        this.lease = lease;
        this.limitNanos = limitNanos;
        this.lastSent = asked;
        this.receivedNanos = nowNanos;
        this.listeningSinceNanos = nowNanos;
    }

    /** Whether 1/{@code divisor} of the heartbeat interval has passed. Other frames do not count as heartbeats. */
    boolean isDue(Moment now, int divisor) {
        return now.nanosSince(lastSent) >= lease.renewalNanos() / divisor;
    }

    void sent(Moment now) {
        lastSent = now;
        pending.add(now);
    }

    /** Handles the acknowledgment of the oldest pending heartbeat. */
    void onAck() {
        Moment sent = pending.poll();
        if (sent != null) {
            lease.confirmed(sent);
        }
    }

    /** Records that something has arrived from the member, which shows that it is alive. */
    void received(long nowNanos) {
        receivedNanos = nowNanos;
    }

    /**
     * Records a socket read as a sign that the member is alive; the lease is not extended. A proxy sends WINDOW_UPDATE
     * even if its member is dead, so control frames count only during an upload, and only while the lease lasts.
     */
    void bytesArrived(int count, boolean isUploading, Moment now) {
        if (count > CONTROL_BYTES_MAX || (isUploading && lease.remainingNanos(now) > 0)) {
            received(now.nanos());
        }
    }

    /** Records whether the member is in contact with the ensemble, as reported to a call outside the stream. */
    void probed(boolean isInContact, long nowNanos) {
        if (isInContact) {
            outOfContactSinceNanos = null;
        } else if (outOfContactSinceNanos == null) {
            outOfContactSinceNanos = nowNanos;
        }
    }

    /** Records that the client is not reading the stream, so an unread acknowledgment may have been sent long ago. */
    void notListening(long nowNanos) {
        listeningSinceNanos = nowNanos;
    }

    /**
     * Handles a pause of this process: allows time to read what the member has sent meanwhile, before it is considered
     * dead.
     */
    void paused(long nowNanos) {
        notListening(nowNanos);
        receivedNanos = Math.max(receivedNanos, nowNanos - periodNanos());
    }

    /** Whether nothing has arrived for a third of the session timeout. */
    boolean isQuiet(long nowNanos) {
        return nowNanos - receivedNanos >= periodNanos();
    }

    /**
     * Whether the member is considered dead. Call at each tick. Two consecutive silent ticks are required, because
     * after a short pause of this process the first tick may run before the member's frames are read.
     *
     * @param isUploading whether a large request is being sent. Silence is then tolerated for half the session timeout,
     *     because a member acknowledges received bytes only every 512 KiB
     */
    boolean checkSilence(long nowNanos, boolean isUploading) {
        boolean wasBefore = wasSilent;
        wasSilent =
                nanosToSilence(nowNanos) <= 0 && (!isUploading || nowNanos - receivedNanos >= lease.timeoutNanos() / 2);
        return wasBefore && wasSilent;
    }

    /**
     * The time until the member is considered silent: after two thirds of the session timeout without input, or when a
     * pending heartbeat exceeds the member's time limit for a leader's confirmation.
     */
    private long nanosToSilence(long nowNanos) {
        long quietNanos = nowNanos - receivedNanos;
        long withoutInput = 2 * periodNanos() - quietNanos;
        Moment oldest = pending.peek();
        if (oldest == null) {
            return withoutInput;
        }
        long waitedNanos = Math.min(nowNanos - oldest.nanos(), nowNanos - listeningSinceNanos);
        return Math.min(withoutInput, limitNanos - Math.min(quietNanos, waitedNanos));
    }

    /**
     * Whether to leave the member because it has no contact with the ensemble. The grace period is short: the member
     * has already waited before it reported the loss, and may still report it once there is a leader again, so waiting
     * long would risk the session.
     */
    boolean isMemberUseless(long nowNanos) {
        return outOfContactSinceNanos != null
                && nowNanos - outOfContactSinceNanos > Math.min(periodNanos(), CONTACT_GRACE_NANOS);
    }

    /** The time until the next heartbeat or liveness check can be due. */
    long idleNanos(Moment now) {
        long least = Math.min(lease.renewalNanos() - now.nanosSince(lastSent), nanosToSilence(now.nanos()));
        return outOfContactSinceNanos == null ? Math.max(0, least) : 0;
    }

    private long periodNanos() {
        return lease.timeoutNanos() / 3;
    }
}
