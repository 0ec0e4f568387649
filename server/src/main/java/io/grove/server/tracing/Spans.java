package io.grove.server.tracing;

import org.jspecify.annotations.Nullable;

/** Begins the spans of a member. Never blocks, except when it is closed. Thread-safe. */
public interface Spans extends AutoCloseable {
    /**
     * A request has arrived. Returns null when it is not traced.
     *
     * @param operation as the label of that name in the metrics
     * @param traceparent as the client has sent it, empty if it has not; one that is not valid counts as none
     * @param tracestate the same
     */
    @Nullable RequestSpan begin(String operation, String traceparent, String tracestate);

    /** Exports what waits, as far as that is possible within a second. */
    @Override
    void close();
}
