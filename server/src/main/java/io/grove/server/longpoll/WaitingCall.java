package io.grove.server.longpoll;

import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.ScheduledTask;
import io.grove.server.watch.Watch;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A unary call that waits on a watch stream, without a thread. The stream provides the limits for members and tenants,
 * and ends the wait when the member stops or loses contact, or the caller loses its permissions.
 *
 * <p>The steps of a call run one at a time, under this object's monitor. They may take the state lock; code under the
 * state lock only hands a step to the executor.
 */
public abstract class WaitingCall {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingCall.class);

    final CallContext context;

    private final CompletableFuture<ServerResponse> response = new CompletableFuture<>();
    private ScheduledTask timer = () -> {};
    private @Nullable WatchStream stream;
    private boolean isDue;

    /** Whether the call has made a request, which is charged to its tenant's rate limit. Its later watches are free. */
    private boolean isCharged;

    private volatile boolean isCancelled;

    WaitingCall(CallContext context) {
        this.context = context;
    }

    /** The first step. */
    abstract void begin();

    /** Called when the watch stream has frames, or the wait is over. */
    abstract void resume(WatchStream watching);

    /** The shortest wait with which the call can succeed. */
    long waitMinMs() {
        return 0;
    }

    /** Starts the call. Completing the future from outside ends it. */
    public final CompletableFuture<ServerResponse> start(long requestedMs) {
        long waitMs = Math.max(requestedMs, waitMinMs());
        CompletableFuture<ServerResponse> _ =
                response.whenCompleteAsync((done, never) -> release(), context.executor());
        step(() -> {
            isDue = waitMs == 0;
            if (!isDue) {
                timer = context.scheduler().schedule(() -> later(this::becomeDue), waitMs);
            }
            begin();
        });
        return response;
    }

    /** Ends the wait early, because the client has disconnected. */
    public final void cancel() {
        isCancelled = true;
        if (!response.isDone()) {
            later(this::abandon);
        }
    }

    private void abandon() {
        if (stream != null) {
            stream.stopWaitingForRateLimit();
        }
        becomeDue();
    }

    private void becomeDue() {
        isDue = true;
        wake();
    }

    private void wake() {
        if (stream != null) {
            resume(stream);
        }
    }

    /** Whether the client is known to have disconnected. */
    final boolean isCancelled() {
        return isCancelled;
    }

    /** Whether the wait is over. */
    final boolean isDue() {
        return isDue;
    }

    /** Runs a step with the response to a request from {@link CallContext}. */
    final void then(CompletableFuture<ServerResponse> request, Consumer<ServerResponse> step) {
        isCharged = true;
        CompletableFuture<ServerResponse> _ = request.whenComplete((result, never) -> step(() -> step.accept(result)));
    }

    /** Replaces the watch stream. */
    final void watch(Watch watch, OptionalLong fromZxid) {
        stopWatching();
        MemberCore core = context.core();
        Runnable drain = () -> step(this::wake);
        stream = isCharged
                ? core.pipeline()
                        .streams()
                        .watchWithoutCharge(watch, fromZxid, context.caller(), context.executor(), drain)
                : core.pipeline().streams().watch(watch, fromZxid, context.caller(), context.executor(), drain);
        isCharged = true;
        stream.expireWith(context.proof(), core.credentials());
    }

    final void stopWatching() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    /** Responds. The watch is removed first, so that it does not count against the client's next call. */
    final void finish(ServerResponse last) {
        stopWatching();
        response.complete(last);
    }

    final void finish(long zxid, Reply reply) {
        finish(ServerResponse.at(zxid, reply));
    }

    private void later(Runnable step) {
        context.executor().execute(() -> step(step));
    }

    private synchronized void step(Runnable step) {
        if (response.isDone()) {
            return;
        }
        try {
            step.run();
        } catch (RuntimeException | Error bug) {
            LOG.error("event=defect what=waiting_call", bug);
            response.complete(
                    ServerResponse.at(0, Reply.Rejection.of(RejectionReason.INTERNAL, "internal member error")));
        }
    }

    private synchronized void release() {
        timer.cancel();
        stopWatching();
    }
}
