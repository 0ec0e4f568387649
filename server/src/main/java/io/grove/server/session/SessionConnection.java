package io.grove.server.session;

import io.grove.command.Result;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.shares.Owner;
import io.grove.server.watch.EventBatch;
import io.grove.server.watch.WatchSink;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One stream that is attached to a session, with its attach epoch, which numbers the session's attaches. Only the
 * stream with a session's newest epoch is valid. Compared by identity.
 */
public final class SessionConnection implements WatchSink, Renewal {
    private final SessionId sessionId;
    private final long attachEpoch;
    private final long timeoutMs;
    private final LongSupplier zxid;
    private final SessionOutbox outbox;
    private final ClientKind kind;
    private final Runnable onEnd;
    private volatile Caller caller;
    private volatile Owner owner;
    private volatile boolean hasSentData;
    private volatile boolean isHeldBack;
    private volatile boolean isReleased;
    private volatile boolean hasEventsInSilence;
    private volatile boolean isLongSilent;
    private volatile boolean isOverTenantLimit;
    private @Nullable Long silentSinceNanos;
    private final AtomicInteger heartbeats = new AtomicInteger();
    /** Guarded by the state lock. */
    private boolean isClosing;
    /** Guarded by the state lock. */
    private long deliveredZxid;

    /**
     * A connection that was just attached.
     *
     * @param attached the result of the opening or attaching
     * @param zxid supplies the zxid of the current state, without a lock
     * @param caller the known identities of the client
     * @param onEnd called under the state lock when the registry has ended the connection
     */
    public SessionConnection(
            Result.SessionAttached attached,
            LongSupplier zxid,
            Caller caller,
            SessionOutbox outbox,
            ClientKind kind,
            Runnable onEnd) {
        this.sessionId = attached.sessionId();
        this.attachEpoch = attached.attachEpoch();
        this.timeoutMs = attached.timeoutMs();
        this.zxid = zxid;
        this.caller = caller;
        this.owner = Owner.of(caller, sessionId);
        this.outbox = outbox;
        this.kind = kind;
        this.onEnd = onEnd;
    }

    @Override
    public SessionId sessionId() {
        return sessionId;
    }

    @Override
    public long timeoutMs() {
        return timeoutMs;
    }

    /** The attach epoch, which this stream's writes carry. */
    public long attachEpoch() {
        return attachEpoch;
    }

    /** The current identities of the client. Needs no lock. */
    @Override
    public Caller caller() {
        return caller;
    }

    /**
     * The client has proven another identity, which applies to everything later, including events. Called by the
     * stream's thread.
     */
    public void authenticated(Caller callerAfter) {
        caller = callerAfter;
        owner = Owner.of(callerAfter, sessionId).in(owner().tenant());
    }

    /** The session belongs to this tenant from now on, or to none if the name is empty. Guarded by the state lock. */
    public void moveTo(String tenant) {
        owner = owner().in(tenant);
        outbox.moveTo(tenant);
    }

    @Override
    public Owner owner() {
        return owner;
    }

    /** Records that a tenant at its session limit has rejected this session. */
    public void overTenantLimit() {
        isOverTenantLimit = true;
    }

    public boolean isOverTenantLimit() {
        return isOverTenantLimit;
    }

    public ClientKind kind() {
        return kind;
    }

    /** Adds a response to the outbox. Guarded by the state lock, so that no newer frame can overtake it. */
    public void reply(long xid, ServerResponse reply) {
        if (isLongSilent && kind.takesEventsForHeartbeats()) {
            hasEventsInSilence = true;
        }
        if (!outbox.offer(new OutboundFrame.ResponseFrame(xid, reply.explainedTo(caller)))) {
            throw new IllegalStateException("OUTBOX_ZXID_ORDER: an answer of zxid " + reply.zxid()
                    + " came after something newer, session " + sessionId);
        }
    }

    /** Adds a reply at the current zxid to the outbox. Guarded by the state lock. */
    public void reply(long xid, Reply reply) {
        reply(xid, ServerResponse.at(zxid.getAsLong(), reply));
    }

    /** Records that the stream has ended and has released its resources. Guarded by the state lock. */
    public void released() {
        isReleased = true;
    }

    public boolean isReleased() {
        return isReleased;
    }

    /** The frames to send to its client. */
    public SessionOutbox outbox() {
        return outbox;
    }

    @Override
    public long eventBytesMax() {
        return outbox.eventBytesMax();
    }

    @Override
    public boolean numbersWatches() {
        return kind.numbersWatches();
    }

    /** The client has sent data. Thread-safe, needs no lock. */
    public void touch() {
        hasSentData = true;
    }

    /**
     * Whether the client has left, or has sent nothing for half its timeout. Its delayed or repeated requests must no
     * longer renew the session then (DEAD_SESSIONS_EXPIRE). Live clients send a heartbeat every third of the timeout.
     * Needs no lock.
     */
    public boolean isSilent() {
        return isReleased || (!hasSentData && isLongSilent);
    }

    /**
     * Sets whether the client's requests wait for a password check. They may include watches to resume, so meanwhile
     * heartbeat responses must not claim that the client has all events.
     */
    public void holdBack(boolean isWaiting) {
        isHeldBack = isWaiting;
    }

    /** Whether the client's requests wait for a password check. Needs no lock. */
    public boolean isHeldBack() {
        return isHeldBack;
    }

    /** The client has sent a heartbeat, which is acknowledged once a leader has confirmed it. Thread-safe. */
    public void heartbeat() {
        heartbeats.incrementAndGet();
        touch();
    }

    /**
     * Disconnects a silent ZooKeeper client that has received events or late responses. Such a client treats every
     * frame as proof that its session is alive, and would not notice in time that its own frames are lost. One thread
     * calls it.
     */
    void checkSilence(long nowNanos, boolean hasSent) {
        if (hasSent || silentSinceNanos == null) {
            silentSinceNanos = nowNanos;
            hasEventsInSilence = false;
        }
        long silentMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - silentSinceNanos);
        isLongSilent = silentMs > timeoutMs / 2;
        if (hasEventsInSilence && silentMs > timeoutMs * 2 / 3) {
            outbox.offer(new OutboundFrame.Ended(Reply.Rejection.of(
                    RejectionReason.NO_LEADER, "nothing has arrived from the client: reconnect to another member")));
        }
    }

    /** When {@link #checkSilence} last saw data, or was first called. Only its thread calls this. */
    long silentSinceNanos(long nowNanos) {
        return silentSinceNanos == null ? nowNanos : silentSinceNanos;
    }

    /** Whether the client has sent data since the last call. */
    boolean takeActivity() {
        boolean alive = hasSentData;
        if (alive) {
            isLongSilent = false; // Cleared first, so that isSilent is never true in between.
            hasSentData = false;
        }
        return alive;
    }

    @Override
    public int takeHeartbeats() {
        return heartbeats.getAndSet(0);
    }

    @Override
    public boolean isOver() {
        return outbox.isEnded();
    }

    @Override
    public void confirmed(int count) {
        for (int i = 0; i < count && !outbox.isEnded(); i++) {
            if (isHeldBack) {
                outbox.offerBareMark();
            } else {
                outbox.offerMark(zxid.getAsLong());
            }
        }
    }

    /** Queues an error as the last frame. The endpoint releases the stream when it has sent that frame. */
    @Override
    public void abandon() {
        outbox.offer(new OutboundFrame.Ended(UNCONFIRMED));
    }

    /**
     * The client has requested to close the session, or to keep it for another client, so the end of the stream is
     * expected.
     */
    public void closing() {
        isClosing = true;
    }

    /** The session is closed. Guarded by the state lock. */
    void sessionGone(long zxid) {
        if (isClosing) {
            end(new OutboundFrame.Closed(zxid));
        } else {
            end(new OutboundFrame.Ended(
                    Reply.Rejection.of(RejectionReason.SESSION_EXPIRED, "session " + sessionId + " no longer exists")));
        }
    }

    /** The session is kept for another client to attach, as this client requested. Guarded by the state lock. */
    void left(long zxid) {
        end(new OutboundFrame.Closed(zxid));
    }

    /**
     * Ends the stream because the session has a newer attach epoch, from a command that this member did not see.
     * Guarded by the state lock.
     */
    void replaced(Session session, long zxid) {
        if (isClosing && session.lingerMs() > 0) {
            left(zxid);
        } else {
            moved();
        }
    }

    /** The session was attached by another stream. Guarded by the state lock. */
    void moved() {
        end(new OutboundFrame.Ended(Reply.Rejection.of(
                RejectionReason.SESSION_MOVED, "session " + sessionId + " was attached by another stream")));
    }

    /** The client has lost permissions. The session continues. Guarded by the state lock. */
    public void revoked(Reply.Rejection rejection) {
        end(new OutboundFrame.Ended(rejection));
    }

    /** Ends the stream of a client that does not read; see {@link SessionOutbox#evict}. Guarded by the state lock. */
    public void evict(String reason) {
        if (outbox.evict(reason)) {
            onEnd.run();
        }
    }

    private void end(OutboundFrame lastFrame) {
        outbox.offer(lastFrame);
        onEnd.run();
    }

    /** The zxid of the last write whose events were delivered; 0 if there was none. Guarded by the state lock. */
    public long deliveredZxid() {
        return deliveredZxid;
    }

    @Override
    public void deliver(EventBatch batch) {
        deliveredZxid = batch.zxid();
        if (kind.takesEventsForHeartbeats()) {
            hasEventsInSilence = true;
        }
        if (!outbox.offer(batch)) {
            throw new IllegalStateException("OUTBOX_ZXID_ORDER: an event of zxid " + batch.zxid()
                    + " came after something newer, session " + sessionId);
        }
    }
}
