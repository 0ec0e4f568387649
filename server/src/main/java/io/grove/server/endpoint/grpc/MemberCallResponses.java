package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.time.Ticker;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles calls about members, which bypass the pipeline: submit, respond once, measure. */
final class MemberCallResponses {
    private static final Logger LOG = LoggerFactory.getLogger(MemberCallResponses.class);

    private final ServerMeters meters;
    private final Ticker ticker;

    MemberCallResponses(ServerMeters meters, Ticker ticker) {
        this.meters = meters;
        this.ticker = ticker;
    }

    /** Submits a call; rejects with {@link RejectedException}, or later also with {@link ChangeRejectedException}. */
    <A, T> void run(
            Operation operation,
            StreamObserver<T> observer,
            Supplier<CompletableFuture<A>> submission,
            Function<A, T> translation) {
        long start = ticker.nanos();
        // With a handler set, gRPC drops a response to a disconnected client instead of throwing an exception.
        ((ServerCallStreamObserver<T>) observer).setOnCancelHandler(() -> {});
        CompletableFuture<T> response;
        try {
            response = submission.get().thenApply(translation);
        } catch (RejectedException e) {
            reject(operation, observer, e.rejection(), start);
            return;
        }
        CompletableFuture<?> _ = response.whenComplete((message, failure) -> {
            if (failure != null) {
                reject(operation, observer, rejection(failure), start);
                return;
            }
            observer.onNext(message);
            observer.onCompleted();
            meters.requestCompleted(operation, ServerMeters.OK, ticker.nanos() - start);
        });
    }

    private static Rejection rejection(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ChangeRejectedException rejected) {
            return rejected.rejection();
        }
        if (cause instanceof RejectedException rejected) {
            return rejected.rejection();
        }
        LOG.error("event=defect", cause);
        return Rejection.of(RejectionReason.INTERNAL, "internal member error");
    }

    private <T> void reject(Operation operation, StreamObserver<T> observer, Rejection rejection, long start) {
        observer.onError(ErrorMapping.toException(rejection));
        Overloads.count(meters, rejection);
        meters.requestCompleted(operation, rejection.reason().label(), ticker.nanos() - start);
    }
}
