package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.FollowUp;
import io.grove.server.time.Ticker;
import io.grove.tree.Caller;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles every unary call: translate, submit, respond once, measure. */
final class UnaryResponses {
    private static final Logger LOG = LoggerFactory.getLogger(UnaryResponses.class);

    private final ServerMeters meters;
    private final Ticker ticker;
    private final Executor executor;
    private final long timeoutMs;
    private final Map<Long, CompletableFuture<ServerResponse>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong lastCall = new AtomicLong();

    /**
     * Creates the handler.
     *
     * @param executor sends the responses that are not immediate, because they complete under the state lock
     * @param timeoutMs time limit for a call without a deadline
     */
    UnaryResponses(ServerMeters meters, Ticker ticker, Executor executor, long timeoutMs) {
        this.meters = meters;
        this.ticker = ticker;
        this.executor = executor;
        this.timeoutMs = timeoutMs;
    }

    /** Handles calls in the same way, but sends their responses on another executor. */
    UnaryResponses on(Executor other) {
        return new UnaryResponses(meters, ticker, other, timeoutMs);
    }

    /** Translates the message and submits it; rejects with {@link RejectedException}. */
    interface Submission {
        CompletableFuture<ServerResponse> submit(long timeoutMs);
    }

    <T> void run(
            Operation operation,
            StreamObserver<T> observer,
            Submission submission,
            Function<ServerResponse, T> translation) {
        long start = ticker.nanos();
        // With a handler set, gRPC drops a response to a disconnected client instead of throwing an exception.
        ((ServerCallStreamObserver<T>) observer).setOnCancelHandler(() -> {});
        CompletableFuture<ServerResponse> future;
        FollowUp.expect();
        try {
            future = submission.submit(timeoutMs());
        } catch (RejectedException e) {
            reject(operation, observer, e.rejection(), start);
            return;
        } finally {
            FollowUp.run();
        }
        Caller caller = Callers.current();
        AuditedCall.Facts audit = AuditedCall.current();
        Consumer<ServerResponse> respond = response -> {
            audit.responded(response);
            respond(operation, observer, response.explainedTo(caller), translation, start);
        };
        if (future.isDone()) {
            respond.accept(future.join());
        } else {
            long id = lastCall.incrementAndGet();
            waiting.put(id, future);
            onResponse(future, executor, response -> {
                waiting.remove(id);
                respond.accept(response);
            });
        }
    }

    /** Submits the first step of a call. The future completes on the executor, or fails with RejectedException. */
    CompletableFuture<Void> step(Submission submission) {
        return submission
                .submit(timeoutMs())
                .thenAcceptAsync(
                        response -> {
                            if (response.reply() instanceof Rejection rejection) {
                                throw new RejectedException(rejection);
                            }
                        },
                        executor);
    }

    /** Ends all waiting calls: the member is stopping, and will not know whether their writes are applied. */
    void giveUp() {
        Rejection rejection = Rejection.of(
                RejectionReason.OUTCOME_UNKNOWN, "this member is stopping; a write may or may not be applied");
        waiting.values().forEach(future -> future.complete(ServerResponse.at(0, rejection)));
    }

    /** Passes a response, which completes under the state lock, to the executor. */
    static void onResponse(
            CompletableFuture<ServerResponse> future, Executor executor, Consumer<ServerResponse> consumer) {
        CompletableFuture<ServerResponse> _ =
                future.whenComplete((response, never) -> executor.execute(() -> consumer.accept(response)));
    }

    private long timeoutMs() {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null
                ? timeoutMs
                : Math.max(0, Math.min(timeoutMs, deadline.timeRemaining(TimeUnit.MILLISECONDS)));
    }

    private <T> void respond(
            Operation operation,
            StreamObserver<T> observer,
            ServerResponse response,
            Function<ServerResponse, T> translation,
            long start) {
        if (response.reply() instanceof Rejection rejection) {
            reject(operation, observer, rejection, start);
            return;
        }
        T message;
        try {
            message = translation.apply(response);
        } catch (RuntimeException | Error e) {
            LOG.error("event=defect operation={}", operation, e);
            reject(operation, observer, Rejection.of(RejectionReason.INTERNAL, "internal member error"), start);
            return;
        }
        observer.onNext(message);
        observer.onCompleted();
        meters.requestCompleted(operation, ServerMeters.OK, ticker.nanos() - start);
    }

    private <T> void reject(Operation operation, StreamObserver<T> observer, Rejection rejection, long start) {
        observer.onError(ErrorMapping.toException(rejection));
        Overloads.count(meters, rejection);
        meters.requestCompleted(operation, rejection.reason().label(), ticker.nanos() - start);
    }
}
