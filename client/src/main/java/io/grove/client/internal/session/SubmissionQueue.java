package io.grove.client.internal.session;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Facts;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionState;
import io.grove.client.internal.request.Admission;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.PendingRequest;
import io.grove.client.internal.request.WatchRegistry;
import io.grove.client.internal.transport.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Requests on their way from application threads to the event loop. Thread-safe. */
final class SubmissionQueue {
    private final ClientConfig config;
    private final Loop loop;
    private final Admission admission;
    private final WatchRegistry watches;
    private final SessionStatus status;
    private final CallbackQueue callbackQueue;
    private final Runnable take;
    private final Queue<PendingRequest<?>> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isTakeDue = new AtomicBoolean();

    /** {@code take} drains the queue on the event loop, using {@link #begin} and {@link #next}. */
    SubmissionQueue(
            ClientConfig config,
            Loop loop,
            Admission admission,
            WatchRegistry watches,
            SessionStatus status,
            CallbackQueue callbackQueue,
            Runnable take) {
        this.config = config;
        this.loop = loop;
        this.admission = admission;
        this.watches = watches;
        this.status = status;
        this.callbackQueue = callbackQueue;
        this.take = take;
    }

    /** Adds a request, or rejects it immediately. */
    void add(PendingRequest<?> request) {
        request.deadlineNanos = loop.nowNanos() + config.requestTimeout().toNanos();
        int bytesMax = config.limits().requestBytesMax();
        if (request.bytes() > bytesMax) {
            reject(request, ErrorMapping.tooLarge("the request", request.bytes(), bytesMax));
        } else if (!admission.tryEnter(request)) {
            reject(
                    request,
                    new GroveException(
                            Reason.OVERLOADED,
                            "the client has too many pending requests: " + config.limits()
                                    + status.problem().map(why -> "; " + why).orElse("")));
        } else {
            queue.add(request);
            if (isTakeDue.compareAndSet(false, true)) {
                loop.execute(take);
            }
            if (status.isOver()) {
                callbackQueue.post(fail()); // The session has ended, so the event loop may never take this request.
            }
        }
    }

    private void reject(PendingRequest<?> request, GroveException why) {
        watches.forget(request);
        request.reject(why);
    }

    /** Starts draining the queue; the next new request schedules the drain task again. */
    void begin() {
        isTakeDue.set(false);
    }

    /** Takes one request. */
    @Nullable PendingRequest<?> next() {
        return queue.poll();
    }

    /** Removes the requests submitted after the session ended; returns the callbacks that fail them. */
    List<Runnable> fail() {
        GroveException over = errorAfterEnd();
        List<Runnable> failures = new ArrayList<>();
        for (PendingRequest<?> request = next(); request != null; request = next()) {
            watches.forget(request);
            admission.leave(request);
            failures.add(request.end(over));
        }
        return failures;
    }

    private GroveException errorAfterEnd() {
        Reason reason = status.state() == SessionState.EXPIRED ? Reason.SESSION_EXPIRED : Reason.CLOSED;
        GroveException why = status.ending();
        if (why == null || why.reason() == Reason.CLOSED || why.reason() == Reason.SESSION_EXPIRED) {
            return new GroveException(reason, "the session has ended");
        }
        Facts facts = Facts.of(Map.of("ended_by", why.reason().name()));
        return new GroveException(reason, "the session has ended: " + why.getMessage(), facts);
    }
}
