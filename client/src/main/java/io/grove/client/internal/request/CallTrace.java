package io.grove.client.internal.request;

import io.grove.api.v1.Request;
import io.grove.client.GroveException.Reason;
import io.grove.client.Tracing;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The span of one call of the program, and how members learn of it. A faulty {@link Tracing} fails no call. */
public final class CallTrace {
    /** Of a call that is not traced. */
    public static final CallTrace NONE = new CallTrace(null, "", "");

    private static final Logger LOG = LoggerFactory.getLogger(CallTrace.class);

    /** What W3C Trace Context asks every party to pass on; members ignore longer texts. */
    private static final int TEXT_LENGTH_MAX = 512;

    private final Tracing.@Nullable Span span;
    private final String traceparent;
    private final String tracestate;
    private final AtomicBoolean isEnded = new AtomicBoolean();

    private CallTrace(Tracing.@Nullable Span span, String traceparent, String tracestate) {
        this.span = span;
        this.traceparent = traceparent.length() <= TEXT_LENGTH_MAX ? traceparent : "";
        this.tracestate = tracestate.length() <= TEXT_LENGTH_MAX ? tracestate : "";
    }

    /** On the thread that makes the call. */
    public static CallTrace begin(@Nullable Tracing tracing, Request request, @Nullable String path) {
        return tracing == null
                ? NONE
                : begin(tracing, request.getOperationCase().name().toLowerCase(Locale.ROOT), path);
    }

    /** On the thread that makes the call. */
    public static CallTrace begin(@Nullable Tracing tracing, String operation, @Nullable String path) {
        try {
            Tracing.Span span = tracing == null ? null : tracing.begin(operation, path);
            return span == null ? NONE : new CallTrace(span, span.traceparent(), span.tracestate());
        } catch (RuntimeException e) {
            LOG.warn("event=tracing_failed operation={}", operation, e);
            return NONE;
        }
    }

    /** How much larger it makes a request. */
    int bytes() {
        return span == null ? 0 : addTo(Request.newBuilder()).build().getSerializedSize();
    }

    /** For a request on the stream of a session, which has no headers of its own. */
    Request.Builder addTo(Request.Builder request) {
        return span == null ? request : request.setTraceparent(traceparent).setTracestate(tracestate);
    }

    /** For a call without a session. */
    public Channel addTo(Channel channel) {
        if (span == null) {
            return channel;
        }
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), traceparent);
        if (!tracestate.isEmpty()) {
            headers.put(Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER), tracestate);
        }
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Only the first end counts: the answer to a write may follow its timeout. From any thread. */
    public void end(@Nullable Reason failure) {
        if (span != null && isEnded.compareAndSet(false, true)) {
            try {
                span.end(failure);
            } catch (RuntimeException e) {
                LOG.warn("event=tracing_failed", e);
            }
        }
    }
}
