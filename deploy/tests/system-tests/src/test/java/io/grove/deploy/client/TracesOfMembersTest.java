package io.grove.deploy.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveReader;
import io.grove.client.ReadOptions;
import io.grove.client.Scan;
import io.grove.client.ScanOptions;
import io.grove.client.otel.OpenTelemetryTracing;
import io.grove.server.testing.SpanCollector;
import io.grove.server.testing.SpanCollector.Span;
import io.grove.server.testing.TestEnsemble;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application with OpenTelemetry, the Java client and a member all export to one collector. */
@Tag("ensemble")
@Timeout(180)
class TracesOfMembersTest {
    @TempDir
    static Path directory;

    private static SpanCollector collector;
    private static TestEnsemble member;
    private static SdkTracerProvider application;
    private static ClientConfig traced;

    private record Telemetry(TracerProvider getTracerProvider, ContextPropagators getPropagators)
            implements OpenTelemetry {}

    @BeforeAll
    static void start() throws Exception {
        collector = new SpanCollector();
        member = TestEnsemble.start(directory, 1, "--tracing.endpoint=" + collector.url(), "--tracing.percent=0");
        application = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(OtlpHttpSpanExporter.builder()
                        .setEndpoint(collector.url() + "/v1/traces")
                        .build()))
                .build();
        // The later with...() calls must preserve the tracing setting.
        traced = ClientConfig.of("127.0.0.1:" + member.clientPort("m1"))
                .withTracing(OpenTelemetryTracing.of(new Telemetry(application, ContextPropagators.noop())))
                .withSessionTimeout(TestEnsemble.LONG)
                .withCredentials(List.of(Credential.digest("ann", "her-password")));
    }

    @AfterAll
    static void stop() {
        application.close();
        member.close();
        collector.close();
    }

    /**
     * Runs the calls in a root span. Each operation must have a client span below the root, and a member span below the
     * client span.
     */
    private static List<Span> assertOneTrace(Runnable calls, String... operations) {
        var root = application.get("test").spanBuilder("work").startSpan();
        try (Scope scope = root.makeCurrent()) {
            assertThat(scope).isNotNull();
            calls.run();
        }
        List<Span> trace = collector.awaitTrace(root.getSpanContext().getTraceId(), 2 * operations.length);
        assertThat(trace).hasSize(2 * operations.length);
        for (String operation : operations) {
            Span ofClient = find(trace, operation, SpanCollector.CLIENT);
            Span ofMember = find(trace, operation, SpanCollector.SERVER);
            assertThat(ofClient.parent()).isEqualTo(root.getSpanContext().getSpanId());
            assertThat(ofMember.parent()).isEqualTo(ofClient.id());
            assertThat(ofMember.attributes().get("grove.result"))
                    .isEqualTo(ofClient.attributes().get("grove.result"));
        }
        return trace;
    }

    private static Span find(List<Span> trace, String operation, long kind) {
        return trace.stream()
                .filter(span -> span.name().equals("grove." + operation) && span.kind() == kind)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + operation + " of kind " + kind + " in " + trace));
    }

    @Test
    void eachRequestOfASessionIsInTheTraceInWhichItWasMade() {
        try (GroveClient client = Grove.connect(traced)) {
            client.create("/outside", null).join();

            List<Span> first = assertOneTrace(
                    () -> {
                        client.create("/a", "the-value".getBytes(UTF_8)).join();
                        client.patient().get("/a", ReadOptions.session()).join();
                    },
                    "create",
                    "get");
            assertOneTrace(
                    () -> client.authenticate(Credential.digest("bob", "his-password"))
                            .join(),
                    "authenticate");

            assertThat(first).allSatisfy(span -> {
                assertThat(span.attributes()).containsEntry("grove.path", "/a").containsEntry("grove.result", "ok");
                assertThat(span.isError()).isFalse();
            });
            assertThat(collector.bytes()).doesNotContain("/outside", "the-value", "-password");
        }
    }

    @Test
    void aRejectionIsTheResultOfBothSpans() {
        try (GroveClient client = Grove.connect(traced)) {
            List<Span> trace = assertOneTrace(
                    () -> assertThatThrownBy(() -> client.delete("/none").join())
                            .hasCauseInstanceOf(GroveException.class),
                    "delete");

            Span ofClient = find(trace, "delete", SpanCollector.CLIENT);
            assertThat(ofClient.isError()).isTrue();
            assertThat(ofClient.attributes()).containsEntry("grove.result", "no_node");
        }
    }

    @Test
    void callsWithoutASessionAreInTheTraceToo() {
        try (GroveReader reader = Grove.reader(traced);
                GroveAdmin admin = Grove.admin(traced)) {
            assertOneTrace(
                    () -> {
                        reader.children("/", ReadOptions.session()).join();
                        admin.members().join();
                        try (Scan scan = reader.scan("/zookeeper", ScanOptions.all(), ReadOptions.session())) {
                            assertThat(scan.next().join()).isNotEmpty();
                            assertThat(scan.next().join()).isEmpty();
                        }
                    },
                    "list_children",
                    "list_members",
                    "scan");
        }
    }

    @Test
    void aTracingThatThrowsFailsNoCall() {
        ClientConfig faulty = traced.withTracing((operation, path) -> {
            throw new IllegalStateException("on purpose");
        });
        try (GroveClient client = Grove.connect(faulty)) {
            assertThat(client.sync().join()).isPositive();
        }
    }
}
