package io.grove.server.tracing;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** OpenTelemetry spans. They contain the operation, the path and the result; never data, credentials or messages. */
final class OtlpSpans implements Spans {
    /** The length limit for paths and for clients' trace headers, which also bounds the export queue in bytes. */
    private static final int TEXT_LENGTH_MAX = 512;

    private static final String PREFIX = "grove.";
    private static final long CLOSE_MS = 1_000;

    /** The results that are the ensemble's fault. Others, such as a znode that is missing, are normal results. */
    private static final Set<String> FAULTS =
            Set.of("internal", "no_leader", "outcome_unknown", "overloaded", "stale_read_refused");

    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final int percent;
    private final LongAdder ended;

    /** @param ended counts the spans */
    OtlpSpans(GroveConfig config, String version, SpanExport export, LongAdder ended) {
        this.ended = ended;
        percent = config.get(Settings.TRACING_PERCENT);
        provider = SdkTracerProvider.builder()
                .addResource(Resource.builder()
                        .put("service.name", "grove")
                        .put("service.namespace", config.get(Settings.CLUSTER))
                        .put("service.instance.id", config.get(Settings.MEMBER))
                        .put("service.version", version)
                        .build())
                .setSampler(Sampler.alwaysOn())
                .setSpanLimits(SpanLimits.builder()
                        .setMaxAttributeValueLength(TEXT_LENGTH_MAX)
                        .build())
                .addSpanProcessor(export.start())
                .build();
        tracer = provider.get("io.grove.server");
    }

    @Override
    public @Nullable RequestSpan begin(String operation, String traceparent, String tracestate) {
        Context parent = parent(traceparent, tracestate);
        SpanContext remote = Span.fromContext(parent).getSpanContext();
        boolean isSampled = remote.isValid()
                ? remote.isSampled()
                : ThreadLocalRandom.current().nextInt(100) < percent;
        if (!isSampled) {
            return null;
        }
        return new Begun(tracer.spanBuilder(PREFIX + operation)
                .setParent(parent)
                .setSpanKind(SpanKind.SERVER)
                .startSpan());
    }

    private static Context parent(String traceparent, String tracestate) {
        if (traceparent.isEmpty() || traceparent.length() > TEXT_LENGTH_MAX) {
            return Context.root();
        }
        Map<String, String> headers = Map.of(
                "traceparent", traceparent, "tracestate", tracestate.length() > TEXT_LENGTH_MAX ? "" : tracestate);
        return W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, (_, name) -> headers.get(name));
    }

    @Override
    public void close() {
        provider.shutdown().join(CLOSE_MS, TimeUnit.MILLISECONDS);
    }

    private final class Begun implements RequestSpan {
        private final Span span;
        private final AtomicBoolean isEnded = new AtomicBoolean();

        Begun(Span span) {
            this.span = span;
        }

        @Override
        public void about(String operation, String path) {
            span.updateName(PREFIX + operation);
            if (!path.isEmpty()) {
                span.setAttribute("grove.path", path);
            }
        }

        @Override
        public void end(String result) {
            if (isEnded.compareAndSet(false, true)) {
                span.setAttribute("grove.result", result);
                if (FAULTS.contains(result)) {
                    span.setStatus(StatusCode.ERROR);
                }
                ended.increment();
                span.end();
            }
        }
    }
}
