package io.grove.client.internal.session;

import io.grove.api.v1.HeartbeatAck;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.api.v1.SessionCredential;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionEvent;
import io.grove.client.SessionHandover;
import io.grove.client.SessionInfo;
import io.grove.client.SessionState;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.PendingRequest;
import io.grove.client.internal.request.Promise;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.request.WatchRegistry;
import io.grove.client.internal.session.SessionLifecycle.Event;
import io.grove.client.internal.session.SessionLifecycle.State;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.StreamEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session, kept across streams and members.
 *
 * <p>{@link SessionLifecycle} declares its states. All methods run on the client's {@link Loop}, unless documented
 * otherwise, so nothing needs a lock. An abandoned stream cannot interfere, because its {@link StreamAttempt} has been
 * dropped.
 *
 * <p>{@link SessionStreams} connects to the members, and {@link SessionTraffic} holds the requests and watches.
 *
 * <p>No other client has the session's secret, so SESSION_MOVED on the current stream means that an earlier Attach of
 * this client, abandoned as too slow, was applied after the one that succeeded. It is therefore handled like a broken
 * stream.
 */
final class SessionConnection implements StreamAttempt.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(SessionConnection.class);

    /** How long closing waits to confirm a kill. Without the confirmation, others only get the locks later. */
    private static final long CONFIRMATION_MS = 2_000;

    private final ClientConfig config;
    private final ClientRuntime runtime;
    private final Loop loop;
    private final CallbackQueue callbackQueue;
    private final SessionLifecycle lifecycle;
    private final SessionStatus status;
    private final Lease lease;
    private final Ticks ticks;
    private final SessionHandshake handshake;
    private final SessionStreams streams;
    private final SessionTraffic traffic;
    private final Closing closing = new Closing();
    private final OutageLog outages;
    private final FirstConnection opened;
    private final Promise<Void> closed;

    private GroveException lastProblem = new GroveException(Reason.REQUEST_TIMEOUT, "no member has answered yet");
    private GroveException end = lastProblem;

    /** Whether a member has confirmed the close, or has reported that the session does not exist. */
    private boolean isGone;

    SessionConnection(ClientConfig config, ClientRuntime runtime, WatchRegistry watches, SessionStatus status) {
        this.config = config;
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.callbackQueue = new CallbackQueue(runtime.callbacks());
        this.closed = new Promise<>(callbackQueue);
        this.lease = new Lease(config.sessionTimeout().toNanos());
        this.handshake = new SessionHandshake(config);
        this.streams = new SessionStreams(config, runtime, lease, callbackQueue, handshake, closing);
        this.opened = new FirstConnection(loop, callbackQueue, config.requestTimeout(), streams.search());
        this.outages = new OutageLog(config.clientName(), loop, streams.search());
        this.lifecycle = new SessionLifecycle(runtime.observer());
        this.status = status;
        this.ticks = new Ticks(loop, lease, this::tick);
        this.traffic = new SessionTraffic(config, loop, watches, status, callbackQueue, this::takeSubmissions);
        loop.onBug(this::bug);
    }

    /** Starts the client. From any thread, once. */
    void start() {
        loop.execute(() -> {
            outages.disconnected();
            step(Event.START);
            ticks.start();
        });
    }

    /** Queues a request for sending. From any thread. */
    void submit(PendingRequest<?> request) {
        traffic.submit(request);
    }

    /** Completes when the session is open. */
    FirstConnection opened() {
        return opened;
    }

    /** Closes the client. From any thread; may be called repeatedly. */
    CompletableFuture<Void> close() {
        return close(null);
    }

    /** Closes the client and keeps the session for a successor. From any thread. */
    CompletableFuture<SessionHandover> leave(Duration time) {
        return close(time).thenApply(done -> {
            SessionHandover handover = handshake.handover();
            if (handover == null) {
                throw new GroveException(Reason.CLOSED, "no member has agreed to keep the session");
            }
            return handover;
        });
    }

    private CompletableFuture<Void> close(@Nullable Duration lingering) {
        loop.execute(() -> {
            if (lifecycle.state() == State.EXPIRED) {
                if (closing.request()) {
                    confirmEnd(lingering == null);
                }
            } else if (closing.request()) {
                outages.stop();
                handshake.setLinger(lingering);
                loop.after(closeTimeoutMs(), this::closeNow);
                continueClosing();
            }
        });
        return closed.future();
    }

    /** How long the session is guaranteed to stay alive. From any thread. */
    long leaseRemainingNanos() {
        return lease.remainingNanos(loop.now());
    }

    /** See {@link Lease#guardLocks}. From any thread. */
    void guardLocks() {
        lease.guardLocks();
    }

    /** The queue for the application's callbacks. From any thread. */
    CallbackQueue callbackQueue() {
        return callbackQueue;
    }

    /** Continues to close the client, once a member serves the session, or when none can be reached. */
    private void continueClosing() {
        if (!closing.isRequested() || status.isOver() || lifecycle.state() == State.CLOSING) {
            return;
        }
        boolean isWaitedFor = handshake.hasSession() || traffic.window().isWaitedFor();
        boolean isWorthTrying = closing.isWorthTrying(streams.search().round())
                || (leaseRemainingNanos() > 0 && traffic.window().isWorthClosing());
        if (lifecycle.state() == State.CONNECTED || !isWaitedFor || !isWorthTrying) {
            step(Event.CLOSE_ASKED);
        }
    }

    /** Handles the expiry of the close timeout. */
    private void closeNow() {
        if (!status.isOver()) {
            step(lifecycle.state() == State.CLOSING ? Event.CLOSE_LATE : Event.CLOSE_ASKED);
        }
    }

    private void step(Event event) {
        LOG.debug("event=session_step client={} state={} step={}", config.clientName(), lifecycle.state(), event);
        ticks.resume();
        switch (lifecycle.take(event)) {
            case DIAL -> dial();
            case BACK_OFF -> backOff();
            case BEGIN -> begin();
            case SUSPEND -> suspend();
            case RESUME -> resume();
            case DRAIN -> pump();
            case EXPIRE -> expire();
            case FINISH -> finish();
        }
    }

    private void dial() {
        streams.dial(status.lastZxidSeen(), this);
        publishProblem();
    }

    private void publishProblem() {
        status.explain(streams.search().toString());
    }

    private void backOff() {
        streams.backOff(traffic.window().fruitlessStreams(), () -> step(Event.DIAL_DUE));
    }

    private void begin() {
        traffic.begin();
        pump();
    }

    private void suspend() {
        closing.streamEnded();
        outages.disconnected();
        LOG.info("event=session_suspended client={} reason=\"{}\"", config.clientName(), lastProblem.getMessage());
        List<Runnable> calls = streams.isLeaving() ? List.of() : status.suspend();
        if (streams.isLeaving()) {
            loop.after(TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos()) / 6, this::suspendUnlessServed);
        }
        traffic.broken();
        callbackQueue.post(calls);
        backOff();
    }

    /**
     * Reports the session as suspended if a deliberate move to another member has not finished yet. A fast move is not
     * reported, because applications stop work when suspended.
     */
    private void suspendUnlessServed() {
        if (!isServed() || !traffic.isAdmitted()) {
            callbackQueue.post(status.suspend());
        }
    }

    private void resume() {
        traffic.resume();
        pump();
    }

    private void expire() {
        LOG.warn("event=session_expired client={} reason=\"{}\"", config.clientName(), lastProblem.getMessage());
        end = new GroveException(Reason.SESSION_EXPIRED, "the session has expired: " + lastProblem.getMessage());
        endEverything(SessionState.EXPIRED, SessionEvent.EXPIRED);
        if (closing.isRequested()) {
            release();
        }
    }

    private void finish() {
        if (handshake.hasSession() && !isGone) {
            LOG.warn("event=session_left_to_expire client={} tried=\"{}\"", config.clientName(), streams.search());
        }
        if (end.reason() == Reason.REQUEST_TIMEOUT) {
            String problem =
                    isGone ? "" : status.problem().map(why -> "; " + why).orElse("");
            end = new GroveException(Reason.CLOSED, "the client is closed" + problem);
        }
        endEverything(SessionState.CLOSED, SessionEvent.CLOSED);
        release();
    }

    /**
     * Handles an unexpected exception. The state may be inconsistent, so the client closes and all pending work fails.
     */
    private void bug(Throwable bug) {
        if (!status.isOver()) {
            end = ErrorMapping.bug(bug);
            finish();
        }
    }

    private void endEverything(SessionState last, SessionEvent event) {
        status.end(last, end);
        lease.ended();
        outages.stop();
        streams.drop();
        List<Runnable> calls = traffic.end(end);
        calls.addAll(status.notifyListeners(event));
        calls.add(opened.failure(end));
        callbackQueue.post(calls);
    }

    /**
     * Releases a client whose session has expired. A killed session keeps its locks until its lease ends, unless the
     * application confirms that it has stopped, by closing the client.
     */
    private void confirmEnd(boolean hasStopped) {
        SessionCredential session = handshake.credential();
        if (hasStopped && isGone && session != null) {
            long limitMs = Math.min(CONFIRMATION_MS, closeTimeoutMs());
            runtime.dialer().closeSession(streams.search().current(), session, limitMs, this::release);
        } else {
            release();
        }
    }

    private void release() {
        callbackQueue.post(List.of(closed.successCallback(() -> null)), runtime.release());
    }

    private void takeSubmissions() {
        ticks.resume();
        traffic.takeSubmissions(closing.isRequested());
        pump();
    }

    /** Sends the waiting requests, and then Close if the client is closing. */
    private void pump() {
        StreamAttempt present = streams.attempt();
        if (present == null || streams.isLeaving() || !isServed() || closing.isSentOnStream()) {
            return;
        }
        GroveException rejection = traffic.rejection();
        if (rejection != null) {
            reject(rejection);
            return;
        }
        if (!traffic.isAdmitted()) {
            streams.search().waitsForToken(traffic.obstacle());
            publishProblem();
        } else {
            admitted();
        }
        traffic.send(present);
        if (lifecycle.state() == State.CLOSING && traffic.isDrained()) {
            closing.sent();
            lease.ended();
            present.send(handshake.last());
        }
    }

    /** The application sees a stream as connected only once its token is accepted. */
    private void admitted() {
        outages.connected();
        if (status.state() != SessionState.CONNECTED) {
            LOG.debug(
                    "event=session_served client={} member={}",
                    config.clientName(),
                    streams.search().current());
            callbackQueue.post(status.connect(opened));
        }
    }

    private void reject(GroveException why) {
        // The client gives up on incompatible members only when it has tried every address, so the error names them
        // all.
        end = streams.search().isHopeless()
                ? new GroveException(why.reason(), streams.search().toString())
                : why;
        outages.gaveUp(end);
        step(lifecycle.state() == State.CLOSING ? Event.CLOSE_LATE : Event.REFUSED);
    }

    private boolean isServed() {
        return lifecycle.state() == State.CONNECTED || lifecycle.state() == State.CLOSING;
    }

    private void tick() {
        if (status.isOver()) {
            return;
        }
        long now = loop.nowNanos();
        boolean wasPaused = ticks.lateNanos() > lease.timeoutNanos() / 6;
        streams.delivery().returnCredit();
        traffic.giveUpLate(now, this::whyLate);
        if (ticks.takeProgress(now)) {
            traffic.reportProgress();
        }
        streams.tick(wasPaused, traffic.isUploading());
        ticks.next(idleNanos());
    }

    private String whyLate() {
        return isServed() && traffic.isAdmitted()
                ? "; member " + streams.search().current() + " is connected, but has not responded"
                : "; " + streams.search();
    }

    /**
     * How long the periodic timeout check can be skipped. Nonzero only for an idle client, including one that is
     * searching for a member.
     */
    private long idleNanos() {
        return lifecycle.state() != State.CLOSING && traffic.window().isEmpty() ? streams.idleNanos() : 0;
    }

    private long closeTimeoutMs() {
        // A caller of close waits only for the request timeout, so the close timeout is shorter.
        long waitedMs = config.requestTimeout().toMillis() * 9 / 10;
        return Math.min(waitedMs, TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos()));
    }

    @Override
    public boolean isForeign(String cluster) {
        return streams.search().isForeign(cluster);
    }

    @Override
    public void timedOut() {
        streams.search().timedOut();
    }

    @Override
    public void opened(Opened response) {
        streams.opened(response);
        Duration timeout = ResponseMapping.duration(response.getTimeout());
        traffic.opened(response);
        status.saw(response.getHeader().getZxid());
        status.servedAs(
                new SessionInfo(
                        handshake.opened(response), timeout, streams.search().current()),
                response.getHeader().getEnsemble());
        step(Event.OPENED);
        continueClosing();
        streams.leaveIfDue(traffic.window());
    }

    @Override
    public void items(Items items) {
        List<Runnable> calls = new ArrayList<>(items.getItemsCount());
        GroveException problem = traffic.take(items, calls);
        streams.delivery().deliver(calls);
        if (!streams.delivery().isAmple()) {
            ticks.resume();
        }
        if (problem == null) {
            pump();
            streams.leaveIfDue(traffic.window());
        } else {
            ended(new StreamEnd(problem));
        }
    }

    @Override
    public void acknowledged(HeartbeatAck response) {
        status.saw(response.getZxid());
        traffic.completeUpTo(response.getZxid());
        streams.learned(response.getMembersList(), response.getZoneAdvice());
        ticks.restLonger(idleNanos());
        streams.leaveIfDue(traffic.window());
    }

    @Override
    public void connectionEnding() {
        streams.connectionEnding();
    }

    @Override
    public void closed() {
        isGone = true;
        handshake.closed(status.lastZxidSeen(), traffic.window().lastWriteNumber());
        step(lifecycle.state() == State.CLOSING ? Event.CLOSE_DONE : Event.GONE);
    }

    @Override
    public void ended(StreamEnd streamEnd) {
        lastProblem = streamEnd.error();
        streams.search().failed(streamEnd);
        publishProblem();
        // A break while the client is not reading is not blamed on the oldest request, whose response may have arrived
        // unread.
        GroveException cause = streamEnd.isBreak() && !streams.delivery().isFull() ? traffic.countBreak() : null;
        if (cause != null) {
            lastProblem = cause;
            end = cause;
            step(Event.GONE);
            return;
        }
        if (streamEnd.error().reason() == Reason.OVERLOADED) {
            traffic.window().overloaded();
        }
        if (!isServed()) {
            closing.failed(lastProblem);
        }
        boolean isFatal = lastProblem.reason() == Reason.AUTH_FAILED
                && traffic.isFatal(lastProblem, lifecycle.state() == State.CONNECTED, isServed());
        Event event = isFatal ? Event.REFUSED : streams.meaning(streamEnd, isServed());
        isGone = event == Event.GONE || event == Event.CLOSE_ASKED;
        if (event == Event.REFUSED) {
            reject(lastProblem);
        } else {
            step(event);
        }
        continueClosing();
    }

    @Override
    public void capacity() {
        pump();
    }

    @Override
    public long acknowledgedWriteNumber() {
        return traffic.window().acknowledged();
    }
}
