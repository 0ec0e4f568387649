package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Operation;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.security.PasswordGuard;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines the caller of each call from its connection and its {@code authorization} header, and delays the call
 * while the credential is verified.
 */
final class CredentialCalls implements ServerInterceptor {
    /** The key of a connection's state in the {@link PasswordGuard}, which throttles password guessing. */
    static final Attributes.Key<PasswordGuard.Connection> CONNECTION = Attributes.Key.create("password");

    private static final String INIT =
            ClusterServiceGrpc.getInitEnsembleMethod().getFullMethodName();

    /**
     * The calls that need no authentication, even where it is required; a session stream checks each of its requests.
     * InitEnsemble checks its caller itself, because it comes before the first policy.
     */
    private static final Set<String> OPEN = Set.of(
            SessionServiceGrpc.getConnectMethod().getFullMethodName(),
            SessionServiceGrpc.getKeepAliveMethod().getFullMethodName(),
            SessionServiceGrpc.getHeartbeatMethod().getFullMethodName(),
            SessionServiceGrpc.getCloseSessionMethod().getFullMethodName(),
            SessionServiceGrpc.getWhoAmIMethod().getFullMethodName(),
            INIT,
            ClusterServiceGrpc.getGetStatusMethod().getFullMethodName());

    /**
     * Limits the total size of messages that wait for a credential check, so that password guessers cannot fill the
     * heap.
     */
    private static final long HELD_BYTES_MAX = 16 << 20;

    private static final Proof TOO_MUCH_HELD = Proof.rejected(
            Rejection.overloaded(Overload.PASSWORDS, "too much data is waiting for authentication", 1_000));

    private final EndpointServices services;
    private final Supplier<Executor> currentLoop;
    private final boolean isThrottled;
    private final AtomicLong heldBytes = new AtomicLong();

    /**
     * Creates the interceptor.
     * @param currentLoop supplies the event loop of the current call's connection
     * @param isThrottled whether password checks are throttled; the console's passwords were already throttled at login
     */
    CredentialCalls(EndpointServices services, Supplier<Executor> currentLoop, boolean isThrottled) {
        this.services = services;
        this.currentLoop = currentLoop;
        this.isThrottled = isThrottled;
    }

    @Override
    public <T, R> ServerCall.Listener<T> interceptCall(
            ServerCall<T, R> call, Metadata headers, ServerCallHandler<T, R> next) {
        Caller known = Callers.ofConnection(call.getAttributes());
        CompletableFuture<Proof> proof = examine(known, call, headers.get(Callers.AUTHORIZATION));
        if (proof.isDone()) {
            return start(call, headers, next, known, proof.join());
        }
        Held<T> held = new Held<>(heldBytes);
        Runnable release = Context.current()
                .wrap(() -> held.release(isWhole -> start(
                        call,
                        headers,
                        next,
                        known,
                        isWhole || proof.join().rejection() != null ? proof.join() : TOO_MUCH_HELD)));
        Executor loop = currentLoop.get();
        CompletableFuture<Void> _ = proof.thenRun(() -> loop.execute(release));
        return held;
    }

    private CompletableFuture<Proof> examine(Caller known, ServerCall<?, ?> call, @Nullable String header) {
        Credentials credentials = services.core().credentials();
        Request.Authenticate presented = Callers.credential(header);
        if (presented == null) {
            return CompletableFuture.completedFuture(header == null ? Proof.NONE : Proof.rejected(Callers.MALFORMED));
        }
        if (!isThrottled) {
            return credentials.examineWithoutRateLimit(known, presented.scheme(), presented.credential());
        }
        PasswordGuard.Origin origin = new PasswordGuard.Origin(
                known, SessionId.NONE, call.getAttributes().get(CONNECTION));
        return call.getMethodDescriptor().getFullMethodName().equals(INIT)
                ? credentials.examineCreator(origin, presented.scheme(), presented.credential())
                : credentials.examine(origin, presented.scheme(), presented.credential());
    }

    private <T, R> ServerCall.Listener<T> start(
            ServerCall<T, R> call, Metadata headers, ServerCallHandler<T, R> next, Caller known, Proof proof) {
        Caller caller = proof.proven().identities().isEmpty() ? known : known.with(proof.proven());
        Rejection rejection = proof.rejection();
        String method = call.getMethodDescriptor().getFullMethodName();
        if (rejection == null && method.startsWith("grove.") && !OPEN.contains(method)) {
            rejection = services.core().credentials().rejectionOfUnauthenticated(caller);
        }
        if (rejection == null) {
            AuditedCall<T, R> audited = new AuditedCall<>(call, services.audit(), caller);
            return Contexts.interceptCall(
                    audited.addTo(Callers.context(caller, proof, call.getAttributes())), audited, headers, next);
        }
        if (!rejection.equals(PasswordRejections.WRONG)) {
            services.audit()
                    .rejected(
                            caller,
                            SessionId.NONE,
                            Operation.ofLabel(CallErrors.operation(call.getMethodDescriptor())),
                            rejection);
        }
        Overloads.count(services.meters(), rejection);
        StatusRuntimeException exception = ErrorMapping.toException(rejection);
        call.close(exception.getStatus(), Objects.requireNonNullElseGet(exception.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }

    /**
     * Holds a call while its credential is verified. The call has requested no message, so only a JSON call's message
     * can arrive. Thread-safe, because {@link MessageLimits} delivers a large message from another thread.
     */
    private static final class Held<T> extends ServerCall.Listener<T> {

        private final List<Consumer<ServerCall.Listener<T>>> events = new ArrayList<>();
        private ServerCall.@Nullable Listener<T> started;
        private boolean isCancelled;
        private final AtomicLong allBytes;
        private long bytes;
        private boolean isWhole = true;

        Held(AtomicLong allBytes) {
            this.allBytes = allBytes;
        }

        /** Starts the call; the argument of {@code start} says whether its message was kept. */
        synchronized void release(Function<Boolean, ServerCall.Listener<T>> start) {
            allBytes.addAndGet(-bytes);
            if (!isCancelled) {
                ServerCall.Listener<T> listener = start.apply(isWhole);
                started = listener;
                List<Consumer<ServerCall.Listener<T>>> missed = List.copyOf(events);
                events.clear();
                missed.forEach(event -> event.accept(listener));
            }
        }

        private synchronized void pass(Consumer<ServerCall.Listener<T>> event) {
            if (started != null) {
                event.accept(started);
            } else if (!isCancelled) {
                events.add(event);
            }
        }

        @Override
        public synchronized void onMessage(T message) {
            if (started == null && !isCancelled && message instanceof InputStream stream) {
                long size = size(stream);
                isWhole = allBytes.addAndGet(size) <= HELD_BYTES_MAX;
                if (!isWhole) {
                    allBytes.addAndGet(-size);
                    return;
                }
                bytes += size;
            }
            pass(listener -> listener.onMessage(message));
        }

        private static long size(InputStream message) {
            try {
                return message.available();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void onHalfClose() {
            pass(ServerCall.Listener::onHalfClose);
        }

        @Override
        public void onReady() {
            pass(ServerCall.Listener::onReady);
        }

        @Override
        public void onComplete() {
            pass(ServerCall.Listener::onComplete);
        }

        @Override
        public synchronized void onCancel() {
            isCancelled = true;
            events.clear();
            pass(ServerCall.Listener::onCancel);
        }
    }
}
