package io.grove.server.endpoint.grpc;

import io.grove.access.Access;
import io.grove.access.Duty;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.Consistency;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs long administrative calls, a few at a time. Each has its own thread, which writes as fast as the client reads,
 * so that other requests continue meanwhile.
 */
final class LongCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LongCalls.class);
    private static final long RETRY_AFTER_MS = 5_000;

    private final EndpointServices services;
    private final Executor executor;
    private final Executor threads;
    private final Semaphore slots;
    private final String busy;

    /** What a call does after its caller was admitted. It may still throw a {@link RejectedException}. */
    interface Work<T> {
        void run(Caller caller, FlowControlledStream<T> response) throws IOException;
    }

    /** Serves a caller who lacks the duty, using separate slots. */
    interface Fallback<T> {
        /** Returns empty if the caller is rejected. The work fails with {@link RejectedException}. */
        Optional<CompletableFuture<?>> begin(Caller caller, FlowControlledStream<T> response);
    }

    /**
     * Creates the runner.
     * @param executor sends the rejections
     * @param threads run the calls
     * @param count the maximum number of concurrent calls
     * @param busy the error message when all slots are taken
     */
    LongCalls(EndpointServices services, Executor executor, Executor threads, int count, String busy) {
        this.services = services;
        this.executor = executor;
        this.threads = threads;
        this.slots = new Semaphore(count);
        this.busy = busy;
    }

    /**
     * Runs a call. Unless a stale state is acceptable, the member has all acknowledged writes when the work begins.
     * While no administrator is named, every caller is admitted to a call that needs the duty BACKUP, so such work must
     * apply the caller's own permissions unless the caller {@linkplain Access#isNamedFor is named for} that duty.
     */
    <T> void run(Operation operation, Duty duty, boolean isStale, StreamObserver<T> observer, Work<T> work) {
        run(operation, duty, isStale, observer, work, (caller, response) -> Optional.empty());
    }

    <T> void run(
            Operation operation,
            Duty duty,
            boolean isStale,
            StreamObserver<T> observer,
            Work<T> work,
            Fallback<T> fallback) {
        Call<T> call = new Call<>(operation, (ServerCallStreamObserver<T>) observer);
        Caller caller = Callers.current();
        services.core().grantReports().checkDuty(services.core().state(), caller, SessionId.NONE, duty, operation);
        UnaryResponses.onResponse(check(duty, caller, isStale), executor, response -> {
            if (response.reply() instanceof Rejection rejection) {
                call.reject(rejection);
            } else if (response.reply() instanceof Reply.Decided decided
                    && !decided.decision().isAllowed()
                    && (duty != Duty.BACKUP || services.core().state().hasAdministrators())) {
                fallback.begin(caller, call.response)
                        .ifPresentOrElse(
                                call::endWith,
                                () -> call.reject(Rejection.of(
                                        RejectionReason.NO_AUTH,
                                        decided.decision().reason())));
            } else if (slots.tryAcquire()) {
                threads.execute(() -> call.run(caller, work));
            } else {
                call.reject(Rejection.overloaded(Overload.BACKUPS, busy, RETRY_AFTER_MS));
            }
        });
    }

    /**
     * Checks the duty, then writes a barrier, because a backup or history copy covers only the time up to its last
     * command. If the barrier fails, the copy still has all acknowledged writes, and only ends earlier.
     */
    private CompletableFuture<ServerResponse> check(Duty duty, Caller caller, boolean isStale) {
        RequestPipeline pipeline = services.core().pipeline();
        long timeoutMs = services.config().get(Settings.REQUEST_TIMEOUT);
        Request.Read check = new Request.Read(
                new Query.CheckDuty(duty, null),
                new ReadOptions(isStale ? Consistency.STALE : Consistency.LINEARIZABLE, 0));
        return pipeline.unary()
                .submitUnary(check, caller, timeoutMs)
                .thenCompose(checked -> isStale || checked.isRejected()
                        ? CompletableFuture.completedFuture(checked)
                        : pipeline.unary().markTime(timeoutMs).thenApply(marked -> checked));
    }

    private final class Call<T> {
        private final long start = services.ticker().nanos();
        private final Operation operation;
        private final ServerCallStreamObserver<T> observer;
        private final FlowControlledStream<T> response;

        Call(Operation operation, ServerCallStreamObserver<T> observer) {
            this.operation = operation;
            this.observer = observer;
            this.response = new FlowControlledStream<>(observer);
        }

        void run(Caller caller, Work<T> work) {
            Rejection rejection = null;
            try {
                work.run(caller, response);
            } catch (FlowControlledStream.NotReadException e) {
                // A history reader cancels the call when it has read enough.
                rejection = observer.isCancelled() && operation == Operation.READ_HISTORY
                        ? null
                        : Rejection.overloaded(Overload.BACKUPS, "the response was not read in time", RETRY_AFTER_MS);
            } catch (RejectedException e) {
                rejection = e.rejection();
            } catch (IOException e) {
                LOG.warn("event=call_failed operation={} reason=\"{}\"", operation.label(), e.toString());
                rejection = Rejection.of(
                        RejectionReason.INTERNAL, Objects.requireNonNullElse(e.getMessage(), e.toString()));
            } catch (RuntimeException | Error e) {
                LOG.error("event=defect operation={}", operation, e);
                rejection = Rejection.of(RejectionReason.INTERNAL, "internal member error");
            }
            slots.release();
            end(rejection);
        }

        void endWith(CompletableFuture<?> work) {
            CompletableFuture<?> _ = work.whenComplete((done, failure) -> {
                response.end();
                if (failure == null || observer.isCancelled()) {
                    end(null);
                } else if (failure instanceof RejectedException rejected) {
                    end(rejected.rejection());
                } else {
                    LOG.error("event=defect operation={}", operation, failure);
                    end(Rejection.of(RejectionReason.INTERNAL, "internal member error"));
                }
            });
        }

        private void end(@Nullable Rejection rejection) {
            if (rejection == null) {
                ended(ServerMeters.OK);
                observer.onCompleted();
            } else {
                reject(rejection);
            }
        }

        void reject(Rejection rejection) {
            if (!observer.isCancelled()) {
                observer.onError(ErrorMapping.toException(rejection));
            }
            Overloads.count(services.meters(), rejection);
            ended(rejection.reason().label());
        }

        private void ended(String result) {
            services.meters()
                    .requestCompleted(operation, result, services.ticker().nanos() - start);
        }
    }
}
