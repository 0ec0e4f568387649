package io.grove.server.pipeline.unary;

import io.grove.machine.MachineState;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.sessions.KeepAliveCall;
import io.grove.server.read.ReadGate;
import io.grove.server.request.Credential;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SecretHash;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Throttle;
import io.grove.server.tenant.Ticket;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.session.Session;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The steps that unary calls share: admission, rate limits, the check of a session's secret, waiting for a state that
 * is fresh enough, and timeouts. Thread-safe.
 */
final class UnarySteps {
    private final LocalState state;
    private final AdmissionController admission;
    private final ReadGate gate;
    private final Throttle throttle;
    private final Scheduler scheduler;

    UnarySteps(LocalState state, AdmissionController admission, ReadGate gate, Throttle throttle, Scheduler scheduler) {
        this.state = state;
        this.admission = admission;
        this.gate = gate;
        this.throttle = throttle;
        this.scheduler = scheduler;
    }

    /** Continues if the credential is valid, and its session is not revoked. */
    CompletableFuture<ServerResponse> verified(
            Credential credential,
            Capacity capacity,
            long timeoutMs,
            Supplier<CompletableFuture<ServerResponse>> then) {
        return verifiedEvenIfRevoked(credential, capacity, timeoutMs, () -> {
            boolean isUsable = state.current().sessions().findUsable(credential.sessionId()) != null;
            return isUsable ? then.get() : completedWith(KeepAliveCall.expired(credential.sessionId()));
        });
    }

    /**
     * Continues if the credential is valid. An unknown session may be too new for this member, so it is checked again
     * with a linearizable read.
     */
    CompletableFuture<ServerResponse> verifiedEvenIfRevoked(
            Credential credential,
            Capacity capacity,
            long timeoutMs,
            Supplier<CompletableFuture<ServerResponse>> then) {
        Session session = state.current().sessions().find(credential.sessionId());
        if (session != null) {
            Reply.Rejection rejection = check(session, credential);
            return rejection == null ? then.get() : completedWith(rejection);
        }
        return afterCheck(
                capacity, timeoutMs, root -> check(root.sessions().find(credential.sessionId()), credential), then);
    }

    private static Reply.@Nullable Rejection check(@Nullable Session session, Credential credential) {
        if (session == null) {
            return KeepAliveCall.expired(credential.sessionId());
        }
        return SecretHash.matches(session.secretHash(), credential.secret())
                ? null
                : Reply.Rejection.of(
                        RejectionReason.WRONG_SECRET,
                        "the secret does not belong to session " + credential.sessionId());
    }

    /**
     * Continues when the tenants' rate limits allow a request of this cost. The request holds admission capacity
     * meanwhile, and is rejected if its client leaves.
     */
    CompletableFuture<ServerResponse> afterRateLimit(
            Bill bill, UnaryClient client, long bytes, Supplier<CompletableFuture<ServerResponse>> then) {
        Reply.Rejection noCapacity = admission.admit(client.owner(), bytes);
        if (noCapacity != null) {
            return completedWith(noCapacity);
        }
        CompletableFuture<Reply.@Nullable Rejection> rateLimitWait = new CompletableFuture<>();
        Consumer<Reply.@Nullable Rejection> end = rejection -> {
            admission.release(client.owner(), bytes);
            rateLimitWait.complete(rejection);
        };
        Ticket waiting = state.computeLocked(() -> {
            Ticket ticket = throttle.pass(bill, client.owner(), false);
            if (ticket == null) {
                end.accept(null);
            } else {
                ticket.then(end);
            }
            return ticket;
        });
        if (waiting != null) {
            client.departure().onLeft(() -> state.locked(() -> throttle.abandon(waiting)));
        }
        return rateLimitWait.thenCompose(late -> late == null ? then.get() : completedWith(late));
    }

    /** Continues unless a check, run on a state that is fresh enough for a linearizable read, returns a rejection. */
    CompletableFuture<ServerResponse> afterCheck(
            Capacity capacity,
            long timeoutMs,
            Function<MachineState, Reply.@Nullable Rejection> check,
            Supplier<CompletableFuture<ServerResponse>> then) {
        return atRoot(ReadOptions.LINEARIZABLE, capacity, timeoutMs, root -> {
                    Reply.Rejection rejection = check.apply(root);
                    return ServerResponse.at(root.zxid(), rejection == null ? new Reply.Synced() : rejection);
                })
                .thenCompose(checked -> checked.isRejected() ? CompletableFuture.completedFuture(checked) : then.get());
    }

    /** Responds from the current state once it is fresh enough. */
    CompletableFuture<ServerResponse> atRoot(
            ReadOptions options, Capacity capacity, long timeoutMs, Function<MachineState, ServerResponse> responseAt) {
        return atRoot(options, capacity, timeoutMs, (root, _, future) -> future.complete(responseAt.apply(root)));
    }

    /** Continues with the current state once it is fresh enough. */
    CompletableFuture<ServerResponse> atRoot(ReadOptions options, Capacity capacity, long timeoutMs, Step step) {
        MachineState current = state.current();
        CompletableFuture<ServerResponse> future = new CompletableFuture<>();
        if (gate.isOpen(options, current)) {
            step.go(current, capacity, future);
        } else if (capacity.admits(future)) {
            state.locked(() -> gate.pass(
                    options,
                    timeoutMs,
                    root -> step.go(root, taken -> true, future),
                    rejection -> reject(future, rejection)));
        }
        return future;
    }

    /** Reserves capacity for a request that has to wait. */
    @FunctionalInterface
    interface Capacity {
        /**
         * Admits a request until its future is complete, or completes the future with the rejection and returns false.
         */
        boolean admits(CompletableFuture<ServerResponse> future);
    }

    /** What a request does with a state that is fresh enough. */
    @FunctionalInterface
    interface Step {
        /** Completes the future, now or later; in the latter case it must reserve capacity. */
        void go(MachineState root, Capacity capacity, CompletableFuture<ServerResponse> future);
    }

    /** The capacity that one owner's requests share. */
    Capacity ordinary(UnaryClient client, long bytes) {
        return capacity(client, bytes, false);
    }

    /** The capacity for a read, which is smaller if the read waits for a zxid that this member has not reached. */
    Capacity ofRead(UnaryClient client, Request.Read read) {
        return capacity(
                client,
                RequestWeight.of(read),
                read.options().minZxid() > state.current().zxid());
    }

    private Capacity capacity(UnaryClient client, long bytes, boolean isAhead) {
        return future -> {
            Reply.Rejection rejection = admission.admit(client.owner(), bytes, isAhead);
            if (rejection != null) {
                reject(future, rejection);
                return false;
            }
            CompletableFuture<ServerResponse> _ =
                    future.whenComplete((response, failure) -> admission.release(client.owner(), bytes, isAhead));
            return true;
        };
    }

    void giveUpAfter(long timeoutMs, CompletableFuture<ServerResponse> future, Supplier<Reply.Rejection> rejection) {
        ScheduledTask timer = scheduler.schedule(
                () -> state.locked(() -> {
                    if (!future.isDone()) {
                        reject(future, rejection.get());
                    }
                }),
                timeoutMs);
        CompletableFuture<ServerResponse> _ = future.whenComplete((response, failure) -> timer.cancel());
    }

    void reject(CompletableFuture<ServerResponse> future, Reply.Rejection rejection) {
        future.complete(ServerResponse.at(state.current().zxid(), rejection));
    }

    CompletableFuture<ServerResponse> completedWith(Reply reply) {
        return CompletableFuture.completedFuture(
                ServerResponse.at(state.current().zxid(), reply));
    }
}
