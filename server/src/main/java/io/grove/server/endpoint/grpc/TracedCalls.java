package io.grove.server.endpoint.grpc;

import io.grove.api.v1.SessionServiceGrpc;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Operation;
import io.grove.server.tracing.RequestSpan;
import io.grove.server.tracing.Spans;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates a span for each single-request call of {@code grove.v1}, in the trace that its headers name. Requests on a
 * session stream are not calls; {@link SessionConnection} starts their spans.
 */
final class TracedCalls implements ServerInterceptor {
    private static final Metadata.Key<String> TRACEPARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> TRACESTATE =
            Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER);
    /** Heartbeats have no spans at any entrance, because they would outnumber the requests of most clients. */
    private static final String HEARTBEAT =
            SessionServiceGrpc.getHeartbeatMethod().getFullMethodName();

    private static final Context.Key<RequestSpan> SPAN = Context.key("grove-span");

    private final Spans spans;
    private final Map<String, String> operationByMethod = new ConcurrentHashMap<>();

    TracedCalls(Spans spans) {
        this.spans = spans;
    }

    /** Names the current call's operation, and the znode that it is about. */
    static void about(Operation operation, String path) {
        RequestSpan span = SPAN.get();
        if (span != null) {
            span.about(operation.label(), path);
        }
    }

    @Override
    public <T, R> ServerCall.Listener<T> interceptCall(
            ServerCall<T, R> call, Metadata headers, ServerCallHandler<T, R> next) {
        MethodDescriptor<T, R> method = call.getMethodDescriptor();
        if (!method.getType().clientSendsOneMessage()
                || !method.getFullMethodName().startsWith("grove.")
                || method.getFullMethodName().equals(HEARTBEAT)) {
            return next.startCall(call, headers);
        }
        RequestSpan span = spans.begin(
                operationByMethod.computeIfAbsent(method.getFullMethodName(), name -> CallErrors.operation(method)),
                Objects.requireNonNullElse(headers.get(TRACEPARENT), ""),
                Objects.requireNonNullElse(headers.get(TRACESTATE), ""));
        if (span == null) {
            return next.startCall(call, headers);
        }
        Context context = Context.current().withValue(SPAN, span);
        return new Cancellable<>(Contexts.interceptCall(context, new Traced<>(call, span), headers, next), span);
    }

    private static final class Traced<T, R> extends SimpleForwardingServerCall<T, R> {
        private final RequestSpan span;

        Traced(ServerCall<T, R> call, RequestSpan span) {
            super(call);
            this.span = span;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            span.end(status.isOk() ? ServerMeters.OK : rejection(status, trailers));
            super.close(status, trailers);
        }

        private static String rejection(Status status, Metadata trailers) {
            String reason = CallErrors.info(status, trailers).getReason();
            return (reason.isEmpty() ? status.getCode().name() : reason).toLowerCase(Locale.ROOT);
        }
    }

    private static final class Cancellable<T> extends SimpleForwardingServerCallListener<T> {
        private final RequestSpan span;

        Cancellable(ServerCall.Listener<T> listener, RequestSpan span) {
            super(listener);
            this.span = span;
        }

        @Override
        public void onCancel() {
            span.cancelled();
            super.onCancel();
        }
    }
}
