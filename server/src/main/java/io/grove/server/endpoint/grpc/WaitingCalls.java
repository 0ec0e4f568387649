package io.grove.server.endpoint.grpc;

import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.json.Departures;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.longpoll.CallContext;
import io.grove.server.longpoll.WaitingCall;
import io.grove.server.request.ServerResponse;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Starts long-polling unary calls, for the client of the current gRPC context. */
final class WaitingCalls {
    /** A client that has disappeared without closing its connection occupies a slot for at most this time. */
    private static final long WAIT_MAX_MS = 60_000;

    /** The wait ends this long before the deadline, at most a quarter of the time, so that the response arrives. */
    private static final long RESPONSE_MS = 250;

    private static final Set<String> METHODS = Set.of(
            LockServiceGrpc.getLockMethod().getFullMethodName(),
            WatchServiceGrpc.getPollMethod().getFullMethodName());

    private final EndpointServices services;
    private final Executor executor;

    WaitingCalls(EndpointServices services, Executor executor) {
        this.services = services;
        this.executor = executor;
    }

    /** Whether a method's calls are long-lived, and so count as streams. */
    static boolean isLongLived(MethodDescriptor<?, ?> method) {
        return method.getType() != MethodDescriptor.MethodType.UNARY || METHODS.contains(method.getFullMethodName());
    }

    CallContext context(long timeoutMs) {
        return new CallContext(
                services.core(),
                services.scheduler(),
                executor,
                Callers.current(),
                Callers.proof(),
                Callers.connection(),
                Departures.current(),
                timeoutMs);
    }

    /** Throws {@link RejectedException} if the duration is invalid. */
    CompletableFuture<ServerResponse> start(WaitingCall call, com.google.protobuf.Duration wait) {
        long waitMs = Math.min(FieldMapping.durationMs("wait", wait), WAIT_MAX_MS);
        Deadline deadline = Context.current().getDeadline();
        if (deadline != null) {
            long leftMs = Math.max(0, deadline.timeRemaining(TimeUnit.MILLISECONDS));
            waitMs = Math.min(waitMs, leftMs - Math.min(RESPONSE_MS, leftMs / 4));
        }
        CompletableFuture<ServerResponse> response = call.start(waitMs);
        Departures.current().onLeft(call::cancel);
        return response;
    }
}
