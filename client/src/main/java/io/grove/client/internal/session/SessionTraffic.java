package io.grove.client.internal.session;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.api.v1.Requests;
import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Root;
import io.grove.client.internal.request.Admission;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.CredentialStore;
import io.grove.client.internal.request.PendingRequest;
import io.grove.client.internal.request.RequestMapping;
import io.grove.client.internal.request.WatchRegistry;
import io.grove.client.internal.transport.Loop;
import io.grove.client.internal.transport.TokenFetcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests and watches of one session, across its streams. Used on the loop, except for {@link #submit}.
 *
 * <p>The path of a request: the calling thread adds it to {@code submissions}; the loop moves these to the
 * {@link RequestWindow}, which numbers them; whenever the stream can send, as many as fit leave in one frame. The
 * response removes the request from the window and completes its future on the callback thread ({@link CallbackQueue}),
 * in stream order with the events. When the stream breaks, the next one begins with Attach, followed by the watches
 * ({@link WatchRegistry}), the requests that were in flight with their old numbers, and the rest.
 */
final class SessionTraffic {
    private static final Logger LOG = LoggerFactory.getLogger(SessionTraffic.class);

    /** A request above this size is treated as an upload: on a slow link it can delay the heartbeats behind it. */
    private static final int UPLOAD_BYTES = 64 << 10;

    private final WatchRegistry watches;
    private final SessionStatus status;
    private final CallbackQueue callbackQueue;
    private final Admission admission;
    private final SubmissionQueue submissions;
    private final RequestWindow window = new RequestWindow();
    private final CredentialStore credentials;
    private final @Nullable StreamTokens tokens;
    private final ItemIntake intake;
    private final Root root;
    private long uploadXid;

    /** {@code arrived} runs on the event loop when there is something to send, and calls {@link #takeSubmissions}. */
    SessionTraffic(
            ClientConfig config,
            Loop loop,
            WatchRegistry watches,
            SessionStatus status,
            CallbackQueue callbackQueue,
            Runnable arrived) {
        this.root = config.root();
        this.watches = watches;
        this.status = status;
        this.callbackQueue = callbackQueue;
        this.admission = new Admission(config.limits());
        this.submissions = new SubmissionQueue(config, loop, admission, watches, status, callbackQueue, arrived);
        this.credentials = new CredentialStore(config.identity().credentials());
        this.tokens = config.identity()
                .token()
                .map(source -> new StreamTokens(new TokenFetcher(source, loop, config.requestTimeout()), loop, arrived))
                .orElse(null);
        this.intake = new ItemIntake(root, window, watches, status, admission, credentials, tokens);
        config.identity().session().ifPresent(session -> {
            status.saw(session.zxid());
            window.continueAfter(session.lastWriteNumber());
        });
    }

    void submit(PendingRequest<?> request) {
        submissions.add(request);
    }

    void takeSubmissions(boolean isClosing) {
        submissions.begin();
        if (status.isOver()) {
            callbackQueue.post(submissions.fail());
            return;
        }
        for (PendingRequest<?> next = submissions.next(); next != null; next = submissions.next()) {
            if (isClosing) {
                watches.forget(next);
                admission.leave(next);
                callbackQueue.post(next.end(new GroveException(Reason.CLOSED, "the client is being closed")));
            } else {
                window.add(next);
            }
        }
    }

    /** Sends as much as stream and window allow. */
    void send(StreamAttempt present) {
        while (present.isReady()) {
            Requests frame = nextFrame();
            if (frame == null) {
                break;
            }
            if (frame.getSerializedSize() > UPLOAD_BYTES
                    && frame.getRequestsList().stream().anyMatch(one -> one.getSerializedSize() > UPLOAD_BYTES)) {
                uploadXid = frame.getRequests(frame.getRequestsCount() - 1).getXid();
                present.beforeUpload();
            }
            present.send(ConnectRequest.newBuilder().setRequests(frame).build());
        }
    }

    boolean isUploading() {
        return window.find(uploadXid) != null;
    }

    /**
     * Counts a broken stream, and abandons the oldest request if too many streams have broken without a response to it.
     * A read fails here. For a write, returns the error that must end the session, because later writes cannot skip its
     * write number.
     */
    @Nullable GroveException countBreak() {
        PendingRequest<?> request = window.countBreak();
        if (request == null) {
            return null;
        }
        String cause = "the request (" + request.bytes() + " bytes) broke " + RequestWindow.FRUITLESS_MAX
                + " connections in a row; a proxy probably limits the size of requests or responses"
                + " (in nginx: client_max_body_size)";
        LOG.warn("event=request_given_up reason=\"{}\"", cause);
        if (request.isWrite()) {
            return new GroveException(Reason.SESSION_EXPIRED, cause);
        }
        request.abandoned = true;
        giveUp(request, new GroveException(Reason.TOO_LARGE, cause));
        return null;
    }

    private @Nullable Requests nextFrame() {
        if (tokens == null) {
            return window.nextFrame(this::giveUp);
        }
        Requests token = tokens.nextFrame(window);
        return token != null || !tokens.isAccepted() || tokens.isPending() ? token : window.nextFrame(this::giveUp);
    }

    /** Whether the member has accepted the stream's authentication token, or the client uses none. */
    boolean isAdmitted() {
        return tokens == null || tokens.isAccepted();
    }

    /** Why the stream has no accepted token, if an attempt has failed; otherwise null. */
    @Nullable GroveException obstacle() {
        return tokens == null ? null : tokens.obstacle();
    }

    /** The error that closes a client which started without a usable token; otherwise null. */
    @Nullable GroveException rejection() {
        return tokens == null ? null : tokens.rejection();
    }

    /** Whether Close may be sent: all requests have been sent, or they wait for a token that is not coming. */
    boolean isDrained() {
        return window.isAllSent() || (!isAdmitted() && (obstacle() != null || !window.isWaitedFor()));
    }

    /** Processes received responses and events; see {@link ItemIntake#take}. */
    @Nullable GroveException take(Items items, List<Runnable> calls) {
        return intake.take(items, calls);
    }

    /** Applies the limits in the Opened response of the member that now serves the session. */
    void opened(Opened response) {
        if (tokens != null) {
            tokens.opened();
        }
        window.allow(response.getWritesInFlightMax(), response.getDataBytesMax(), response.getRequestBytesMax());
    }

    /** Handles the opening of the client's first stream: queues the credentials before all requests. */
    void begin() {
        window.addFirst(credentials.carryOver());
        watches.completeUpTo(status.lastZxidSeen());
    }

    /** Handles a lost stream: requeues the requests in flight for the next stream. */
    void broken() {
        if (tokens != null) {
            tokens.broken();
        }
        callbackQueue.post(watches.broken());
        window.overtakenWatches().forEach(request -> request.watchFrom(watches.completeZxid()));
        for (PendingRequest<?> dropped : window.broken()) {
            admission.leave(dropped);
        }
    }

    /** Handles a reconnect: queues the credentials and the watches to restore before the waiting requests. */
    void resume() {
        window.addFirst(watches.carryOver().stream()
                .<PendingRequest<?>>map(watch -> RequestMapping.carryOver(watch, root))
                .toList());
        window.addFirst(credentials.carryOver());
    }

    /** Ends all requests and watches; returns their callbacks, in a list that may be extended. */
    List<Runnable> end(GroveException end) {
        if (tokens != null) {
            tokens.end();
        }
        List<Runnable> calls = new ArrayList<>();
        for (PendingRequest<?> request : window.clear()) {
            admission.leave(request);
            calls.add(request.end(end));
        }
        calls.addAll(submissions.fail());
        calls.addAll(watches.end(end));
        return calls;
    }

    void giveUpLate(long nowNanos, Supplier<String> detail) {
        window.giveUpLate(nowNanos, detail, this::giveUp);
    }

    private void giveUp(PendingRequest<?> request, GroveException error) {
        watches.forget(request);
        if (!window.holds(request)) {
            admission.leave(request);
        }
        callbackQueue.post(request.failure(error));
    }

    /**
     * Handles AUTH_FAILED; returns whether the client must close. A rejected new credential fails only the request that
     * added it. The client closes if the member rejects a token or a previously accepted credential, if the user's
     * secret was removed, or if the member requires an identity that the client lacks.
     */
    boolean isFatal(GroveException rejection, boolean isConnected, boolean isServed) {
        PendingRequest<?> rejected = window.takeAuthenticate();
        if (rejected == null) {
            return isServed && !credentials.wasRejectedByResponse() && (tokens == null || !tokens.forgetFallback());
        }
        admission.leave(rejected);
        if (rejected.isStreamScoped() && isConnected) {
            return true;
        }
        callbackQueue.post(rejected.failure(rejection));
        return false;
    }

    /**
     * Records that all watch events up to a heartbeat acknowledgment's zxid have arrived. Ignored until the stream's
     * token is accepted, because no watch has been added yet.
     */
    void completeUpTo(long zxid) {
        if (isAdmitted()) {
            watches.completeUpTo(zxid);
        }
    }

    void reportProgress() {
        callbackQueue.post(watches.progress());
    }

    RequestWindow window() {
        return window;
    }
}
