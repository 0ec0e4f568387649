package io.grove.client.otel;

import io.grove.client.GroveException.Reason;
import io.grove.client.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates a child span for each call that is made inside an application span. Other calls, such as those that recipes
 * make in the background, begin no trace. Spans have the operation, the path and the result; never data, credentials or
 * messages. Thread-safe.
 */
public final class OpenTelemetryTracing implements Tracing {
    private final Tracer tracer;

    private OpenTelemetryTracing(Tracer tracer) {
        this.tracer = tracer;
    }

    /** Uses the application's OpenTelemetry, which samples and exports the spans. Its propagators are not used. */
    public static Tracing of(OpenTelemetry openTelemetry) {
        return new OpenTelemetryTracing(openTelemetry.getTracer("io.grove.client"));
    }

    @Override
    public @Nullable Span begin(String operation, @Nullable String path) {
        if (!io.opentelemetry.api.trace.Span.current().getSpanContext().isValid()) {
            return null;
        }
        SpanBuilder builder = tracer.spanBuilder("grove." + operation).setSpanKind(SpanKind.CLIENT);
        if (path != null) {
            builder.setAttribute("grove.path", path);
        }
        io.opentelemetry.api.trace.Span span = builder.startSpan();
        Map<String, String> headers = new HashMap<>();
        W3CTraceContextPropagator.getInstance()
                .inject(Context.root().with(span), headers, (_, name, value) -> headers.put(name, value));
        return new Begun(span, headers.getOrDefault("traceparent", ""), headers.getOrDefault("tracestate", ""));
    }

    private record Begun(io.opentelemetry.api.trace.Span span, String traceparent, String tracestate) implements Span {
        @Override
        public void end(@Nullable Reason failure) {
            span.setAttribute(
                    "grove.result", failure == null ? "ok" : failure.name().toLowerCase(Locale.ROOT));
            if (failure != null) {
                span.setStatus(StatusCode.ERROR);
            }
            span.end();
        }
    }
}
