package io.grove.client.internal.session;

import io.grove.api.v1.Opened;
import io.grove.api.v1.ZoneAdvice;
import io.grove.client.ClientConfig;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.session.SessionLifecycle.Event;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.StreamEnd;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The streams of one session, one at a time, and the search for a member that serves it. Used on the loop. */
final class SessionStreams {
    private static final long MOVE_PAUSE_MIN_MS = 50;
    private static final long MOVE_PAUSE_MAX_MS = 30_000;

    private final ClientRuntime runtime;
    private final Loop loop;
    private final Lease lease;
    private final SessionHandshake handshake;
    private final MemberSearch search;
    private final StreamEndPolicy endPolicy;
    private final DeliveryWindow inDelivery;
    private final Closing closing;

    private @Nullable StreamAttempt attempt;
    private Loop.Timer timer = () -> {};
    private boolean isLeaving;
    private boolean isGoingAway;
    private long movedNanos;
    private long movePauseMs;

    SessionStreams(
            ClientConfig config,
            ClientRuntime runtime,
            Lease lease,
            CallbackQueue callbackQueue,
            SessionHandshake handshake,
            Closing closing) {
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.movedNanos = loop.nowNanos();
        this.lease = lease;
        this.handshake = handshake;
        this.closing = closing;
        this.search = new MemberSearch(config, runtime.random(), lease);
        this.endPolicy = new StreamEndPolicy(search, handshake, closing);
        this.inDelivery = new DeliveryWindow(loop, callbackQueue, this::takeMore);
    }

    MemberSearch search() {
        return search;
    }

    DeliveryWindow delivery() {
        return inDelivery;
    }

    /** The current stream; null between streams. */
    @Nullable StreamAttempt attempt() {
        return attempt;
    }

    void dial(long lastZxidSeen, StreamAttempt.Owner owner) {
        attempt = new StreamAttempt(search.current(), runtime, lease, inDelivery, owner);
        attempt.begin(handshake.first(lastZxidSeen), search.begun(handshake.hasSession(), loop.now()));
    }

    /** Drops the current stream, and runs {@code due} when the next stream should be opened. */
    void backOff(int fruitlessStreams, Runnable due) {
        // After GOAWAY, reconnect to the same address: a replacement server, such as a proxy's new worker, is listening
        // there.
        boolean isMove = isGoingAway && isLeaving;
        if (isMove) {
            boolean isSoon = msSinceMove() < movePauseMs + 1_000;
            movePauseMs = isSoon ? Math.min(2 * movePauseMs + MOVE_PAUSE_MIN_MS, MOVE_PAUSE_MAX_MS) : 0;
            movedNanos = loop.nowNanos();
        }
        drop();
        timer = loop.after(isMove ? 0 : search.next(loop.now(), fruitlessStreams), due);
    }

    /**
     * Prepares a move to a new connection. The move starts only when a heartbeat is acknowledged, because that
     * distinguishes GOAWAY from a broken connection. Moves in quick succession back off, since every connection may get
     * GOAWAY.
     */
    void connectionEnding() {
        timer = loop.after(Math.max(0, movePauseMs - msSinceMove()), () -> {
            isGoingAway = true;
            Objects.requireNonNull(attempt, "dropping it cancels the timer").heartbeat();
        });
    }

    private long msSinceMove() {
        return TimeUnit.NANOSECONDS.toMillis(loop.nowNanos() - movedNanos);
    }

    void drop() {
        timer.cancel();
        isLeaving = false;
        isGoingAway = false;
        if (attempt != null) {
            attempt.drop();
            attempt = null;
        }
    }

    void opened(Opened response) {
        search.served(response.getHeader().getCluster());
        learned(response.getMembersList(), response.getZoneAdvice());
    }

    /** Records the member list and the members in the client's zone. Call {@link #leaveIfDue} afterwards. */
    void learned(List<String> members, ZoneAdvice advice) {
        search.learned(ResponseMapping.addresses(members));
        isLeaving = (search.advised(advice, loop.now()) || isGoingAway) && !closing.isRequested();
    }

    /**
     * Whether the client is about to leave the stream, to return to its zone or after GOAWAY. Such a stream takes no
     * requests.
     */
    boolean isLeaving() {
        return isLeaving;
    }

    /**
     * Leaves the stream if a move is due. After GOAWAY, in-flight requests complete first, since a slow transfer would
     * otherwise restart.
     */
    void leaveIfDue(RequestWindow window) {
        if (isLeaving && attempt != null && !(isGoingAway && window.hasRequestsInFlight())) {
            attempt.leave(isGoingAway ? "has sent GOAWAY" : "is outside of the client's zone");
        }
    }

    /** Maps the end of a stream to a session event; see {@link StreamEndPolicy#meaning}. */
    Event meaning(StreamEnd end, boolean wasServed) {
        return endPolicy.meaning(end, wasServed, loop.now());
    }

    void tick(boolean wasPaused, boolean isUploading) {
        if (attempt != null) {
            attempt.tick(wasPaused, isUploading);
        }
    }

    /** How long the stream needs no heartbeat or timeout check. */
    long idleNanos() {
        if (!inDelivery.isAmple()) {
            return 0;
        }
        return attempt == null ? Long.MAX_VALUE : attempt.idleNanos();
    }

    private void takeMore() {
        if (attempt != null) {
            attempt.takeMore();
        }
    }
}
