package io.grove.client;

import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of a client parts of the program's traces; see {@link ClientConfig#withTracing}.
 * {@code io.grove.client.otel.OpenTelemetryTracing} does so for OpenTelemetry. Implementations are thread-safe, and
 * neither block nor throw.
 */
public interface Tracing {
    /**
     * A call begins, on the thread that makes it. Returns null when it is not part of a trace.
     *
     * @param operation its name as in the metrics of members, such as {@code list_children}
     * @param path the znode that it is about; null when there is none, or several
     */
    @Nullable Span begin(String operation, @Nullable String path);

    /** One call, with all its attempts. */
    interface Span {
        /** What members receive as {@code traceparent} of W3C Trace Context. */
        String traceparent();

        /** What they receive as {@code tracestate}; empty for none. */
        String tracestate();

        /**
         * The call is over. Called once, before its future completes.
         *
         * @param failure why it has failed; null when it has not
         */
        void end(GroveException.@Nullable Reason failure);
    }
}
