package io.grove.client.internal;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.HeartbeatAck;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.api.v1.Requests;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionEvent;
import io.grove.client.SessionHandover;
import io.grove.client.SessionInfo;
import io.grove.client.SessionState;
import io.grove.client.internal.SessionLife.Event;
import io.grove.client.internal.SessionLife.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session, kept across streams and members.
 *
 * <p>{@link SessionLife} declares its states. All methods run on the client's {@link Loop}, unless they say otherwise,
 * so nothing needs a lock. An abandoned stream cannot interfere, because its {@link StreamAttempt} has been dropped.
 *
 * <p>The path of a request: the calling thread adds it to {@code arrivals}; the loop moves all arrivals to the
 * {@link RequestWindow}, which numbers them; whenever the stream can send, as many as fit leave in one frame. The
 * answer removes the request from the window and completes its future on the callback thread ({@link CallbackQueue}),
 * in stream order with the events. When the stream breaks, the next one begins with Attach, followed by the watches
 * ({@link WatchRegistry}), the requests that were in flight with their old numbers, and the rest.
 *
 * <p>SESSION_MOVED on the current stream means that an earlier Attach of this client, abandoned as too slow, was
 * applied after the one that succeeded, because no other client has the secret. So it is handled like a broken stream.
 */
final class SessionConnection implements StreamAttempt.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(SessionConnection.class);

    private final ClientConfig config;
    private final ClientRuntime runtime;
    private final Loop loop;
    private final CallbackQueue callbackQueue;
    private final SessionLife life;
    private final SessionStatus status;
    private final MemberSearch search;
    private final Lease lease;
    private final Ticks ticks;
    private final Admission admission;
    private final WatchRegistry watches;
    private final CredentialStore credentials;
    private final SessionHandshake handshake;
    private final RequestWindow window = new RequestWindow();
    private final ItemIntake intake;
    private final Arrivals arrivals;
    private final Closing closing = new Closing();
    private final Refusals refusals;
    private final DeliveryWindow inDelivery;
    private final FirstConnection opened;
    private final Promise<@Nullable Void> closed;

    private @Nullable StreamAttempt attempt;
    private Loop.Timer dialTimer = () -> {};
    private GroveException lastProblem = new GroveException(Reason.REQUEST_TIMEOUT, "no member has answered yet");
    private GroveException end = lastProblem;
    private @Nullable MemberFollower follower;
    private boolean closeSent;

    SessionConnection(ClientConfig config, ClientRuntime runtime, WatchRegistry watches, SessionStatus status) {
        this.config = config;
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.callbackQueue = new CallbackQueue(runtime.callbacks());
        this.inDelivery = new DeliveryWindow(loop, callbackQueue, this::takeMore);
        this.closed = new Promise<>(callbackQueue);
        this.lease = new Lease(config.sessionTimeout().toNanos());
        this.search = new MemberSearch(config, runtime.random(), lease);
        this.opened = new FirstConnection(loop, callbackQueue, config.requestTimeout(), search);
        this.life = new SessionLife(runtime.observer());
        this.status = status;
        this.watches = watches;
        this.ticks = new Ticks(loop, lease, this::tick);
        this.admission = new Admission(config.limits());
        this.arrivals = new Arrivals(config, loop, admission, watches, status, callbackQueue, this::takeArrivals);
        this.credentials = new CredentialStore(config.identity().credentials());
        this.intake = new ItemIntake(window, watches, status, admission, credentials);
        this.handshake = new SessionHandshake(config);
        this.refusals = new Refusals(search, handshake, closing);
        config.identity().session().ifPresent(session -> {
            status.saw(session.zxid());
            window.continueAfter(session.lastWriteNumber());
        });
        loop.onDefect(this::defect);
    }

    /** Starts the client. From any thread, once. */
    void start() {
        loop.execute(() -> {
            step(Event.START);
            ticks.start();
        });
    }

    /** Sets how to learn the members from one that does not name them. Before {@link #start}. */
    void followMembers(MemberFollower.Source source) {
        follower = new MemberFollower(loop, source, search::learned);
    }

    /** Sends a request when its turn comes. From any thread. */
    void submit(PendingRequest<?> request) {
        arrivals.add(request);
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
            if (life.state() == State.EXPIRED) {
                release();
            } else if (closing.ask()) {
                handshake.setLinger(lingering);
                loop.after(closeTimeoutMs(), this::closeNow);
                continueClosing();
            }
        });
        return closed.future();
    }

    /** How long the session certainly lives. From any thread. */
    long leaseRemainingNanos() {
        return lease.remainingNanos(loop.now());
    }

    /** The program's callbacks. From any thread. */
    CallbackQueue callbackQueue() {
        return callbackQueue;
    }

    /** Continues to close the client, once a member serves the session, or when none can be reached. */
    private void continueClosing() {
        if (!closing.isAsked() || status.isOver() || life.state() == State.CLOSING) {
            return;
        }
        boolean isWaitedFor = handshake.hasSession() || window.isWaitedFor();
        if (life.state() == State.CONNECTED || !isWaitedFor || !closing.isWorthTrying(search.round())) {
            step(Event.CLOSE_ASKED);
        }
    }

    /** The time limit for closing is over. */
    private void closeNow() {
        if (!status.isOver()) {
            step(life.state() == State.CLOSING ? Event.CLOSE_LATE : Event.CLOSE_ASKED);
        }
    }

    private void step(Event event) {
        LOG.debug("event=session_step client={} state={} step={}", config.clientName(), life.state(), event);
        ticks.resume();
        switch (life.take(event)) {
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
        attempt = new StreamAttempt(search.current(), runtime, lease, inDelivery, this);
        attempt.begin(handshake.first(status.lastZxidSeen()), search.begun(handshake.hasSession(), loop.now()));
    }

    private void backOff() {
        dropAttempt();
        dialTimer = loop.after(search.next(loop.now()), () -> step(Event.DIAL_DUE));
    }

    private void begin() {
        window.addFirst(credentials.carryOver());
        watches.completeUpTo(status.lastZxidSeen());
        announceServed(SessionEvent.CONNECTED);
        SessionInfo info = Objects.requireNonNull(status.info(), "it was served just now");
        callbackQueue.post(opened.completion(info));
        pump();
    }

    private void suspend() {
        status.become(SessionState.SUSPENDED);
        closeSent = false;
        LOG.info("event=session_suspended client={} reason=\"{}\"", config.clientName(), lastProblem.getMessage());
        callbackQueue.post(watches.broken());
        window.overtakenWatches().forEach(request -> request.watchFrom(watches.completeZxid()));
        for (PendingRequest<?> dropped : window.broken()) {
            admission.leave(dropped);
        }
        callbackQueue.post(status.notifyListeners(SessionEvent.SUSPENDED));
        backOff();
    }

    private void resume() {
        announceServed(SessionEvent.RECONNECTED);
        window.addFirst(watches.carryOver().stream()
                .<PendingRequest<?>>map(RequestMapping::carryOver)
                .toList());
        window.addFirst(credentials.carryOver());
        pump();
    }

    private void announceServed(SessionEvent event) {
        status.become(SessionState.CONNECTED);
        LOG.debug("event=session_event client={} type={} member={}", config.clientName(), event, search.current());
        callbackQueue.post(status.notifyListeners(event));
    }

    private void expire() {
        status.become(SessionState.EXPIRED);
        lease.ended();
        LOG.info("event=session_expired client={} reason=\"{}\"", config.clientName(), lastProblem.getMessage());
        end = new GroveException(Reason.SESSION_EXPIRED, "the session has expired: " + lastProblem.getMessage());
        endEverything(SessionEvent.EXPIRED);
        if (closing.isAsked()) {
            release();
        }
    }

    private void finish() {
        if (handshake.hasSession() && !closing.wasSent()) {
            LOG.info("event=session_left_to_expire client={} tried=\"{}\"", config.clientName(), search);
        }
        status.become(SessionState.CLOSED);
        lease.ended();
        if (end.reason() == Reason.REQUEST_TIMEOUT) {
            end = new GroveException(Reason.CLOSED, "the client is closed");
        }
        endEverything(SessionEvent.CLOSED);
        release();
    }

    /** Whatever state it has left behind: the client ends, and with it all that waits. */
    private void defect(Throwable defect) {
        if (!status.isOver()) {
            end = ErrorMapping.defect(defect);
            finish();
        }
    }

    private void endEverything(SessionEvent event) {
        dropAttempt();
        List<Runnable> calls = new ArrayList<>();
        for (PendingRequest<?> request : window.clear()) {
            admission.leave(request);
            calls.add(request.end(end));
        }
        calls.addAll(arrivals.fail());
        calls.addAll(watches.end(end));
        calls.addAll(status.notifyListeners(event));
        calls.add(opened.failure(end));
        callbackQueue.post(calls);
    }

    private void release() {
        callbackQueue.post(List.of(closed.kept(() -> null)), runtime.release());
    }

    private void dropAttempt() {
        dialTimer.cancel();
        if (attempt != null) {
            attempt.drop();
            attempt = null;
        }
    }

    private void takeArrivals() {
        arrivals.begin();
        ticks.resume();
        if (status.isOver()) {
            callbackQueue.post(arrivals.fail());
            return;
        }
        for (PendingRequest<?> next = arrivals.next(); next != null; next = arrivals.next()) {
            if (closing.isAsked()) {
                watches.forget(next);
                admission.leave(next);
                callbackQueue.post(next.end(new GroveException(Reason.CLOSED, "the client is being closed")));
            } else {
                window.add(next);
            }
        }
        pump();
    }

    /** Sends as much as stream and window allow. */
    private void pump() {
        StreamAttempt present = attempt;
        if (present == null || !isServed()) {
            return;
        }
        while (present.isReady()) {
            Requests frame = window.nextFrame(this::giveUp);
            if (frame == null) {
                break;
            }
            present.send(ConnectRequest.newBuilder().setRequests(frame).build());
        }
        if (life.state() == State.CLOSING && window.isAllSent() && !closeSent) {
            closeSent = true;
            closing.sent();
            lease.ended();
            present.send(handshake.last());
        }
    }

    private boolean isServed() {
        return life.state() == State.CONNECTED || life.state() == State.CLOSING;
    }

    private void giveUp(PendingRequest<?> request, GroveException error) {
        watches.forget(request);
        if (!window.holds(request)) {
            admission.leave(request);
        }
        callbackQueue.post(request.failure(error));
    }

    private void tick() {
        if (status.isOver()) {
            return;
        }
        long now = loop.nowNanos();
        boolean wasPaused = ticks.lateNanos() > lease.timeoutNanos() / 6;
        inDelivery.giveRoom();
        String detail = life.state() == State.CONNECTED ? "" : "; " + search;
        window.giveUpLate(now, detail, this::giveUp);
        if (ticks.takeProgress(now)) {
            callbackQueue.post(watches.progress());
        }
        if (attempt != null) {
            attempt.tick(wasPaused);
        }
        ticks.next(calmNanos());
    }

    /** The time in which no tick is needed; only an idle client has any. */
    private long calmNanos() {
        boolean isIdle = life.state() == State.CONNECTED && window.isEmpty() && inDelivery.isAmple();
        return isIdle && attempt != null ? attempt.calmNanos() : 0;
    }

    private long closeTimeoutMs() {
        // A caller that waits for the end waits for the request timeout, and should see the end.
        long waitedMs = config.requestTimeout().toMillis() * 9 / 10;
        return Math.min(waitedMs, TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos()));
    }

    @Override
    public boolean isForeign(String cluster) {
        return search.isForeign(cluster);
    }

    @Override
    public void timedOut() {
        search.timedOut();
    }

    @Override
    public void opened(Opened answer) {
        search.served(answer.getHeader().getCluster());
        search.learned(ResponseMapping.addresses(answer.getMembersList()));
        if (follower != null && !answer.hasConfirmationLimit()) {
            follower.start();
        }
        Duration timeout = ResponseMapping.duration(answer.getTimeout());
        watches.opened(answer);
        window.allow(answer.getWritesInFlightMax(), answer.getDataBytesMax(), answer.getRequestBytesMax());
        status.saw(answer.getHeader().getZxid());
        status.servedAs(new SessionInfo(handshake.opened(answer), timeout, search.current()));
        step(Event.OPENED);
        continueClosing();
    }

    @Override
    public void items(Items items) {
        List<Runnable> calls = new ArrayList<>(items.getItemsCount());
        GroveException problem = intake.take(items, calls);
        inDelivery.deliver(calls);
        if (!inDelivery.isAmple()) {
            ticks.resume();
        }
        if (problem == null) {
            pump();
        } else {
            ended(new StreamEnd(problem));
        }
    }

    private void takeMore() {
        if (attempt != null) {
            attempt.takeMore();
        }
    }

    @Override
    public void acknowledged(HeartbeatAck answer) {
        status.saw(answer.getZxid());
        watches.completeUpTo(answer.getZxid());
        search.learned(ResponseMapping.addresses(answer.getMembersList()));
        ticks.restLonger(calmNanos());
    }

    @Override
    public void closed() {
        handshake.closed(status.lastZxidSeen(), window.lastWriteNumber());
        step(life.state() == State.CLOSING ? Event.CLOSE_DONE : Event.GONE);
    }

    @Override
    public void ended(StreamEnd streamEnd) {
        lastProblem = streamEnd.error();
        search.failed(streamEnd);
        if (streamEnd.error().reason() == Reason.OVERLOADED) {
            window.overloaded();
        }
        if (!isServed()) {
            closing.failed(lastProblem);
        }
        boolean isFatal = lastProblem.reason() == Reason.AUTH_FAILED && isFatal(lastProblem);
        Event event = isFatal ? Event.REFUSED : refusals.meaning(streamEnd, isServed(), loop.now());
        if (event == Event.REFUSED) {
            end = lastProblem;
        }
        step(event);
        continueClosing();
    }

    /** Handles a refused credential: a new one fails only the caller's request, an earlier one ends the client. */
    private boolean isFatal(GroveException refusal) {
        PendingRequest<?> refused = window.takeAuthenticate();
        if (refused == null) {
            return false; // The answer has arrived before the end of the stream.
        }
        admission.leave(refused);
        if (refused.isOfStream() && life.state() == State.CONNECTED) {
            return true;
        }
        callbackQueue.post(refused.failure(refusal));
        return false;
    }

    @Override
    public void contactChanged() {
        ticks.resume();
    }

    @Override
    public void room() {
        pump();
    }

    @Override
    public long acknowledgedWriteNumber() {
        return window.acknowledged();
    }
}
