package io.grove.server.tracing;

/** The time from the arrival of a request to its response, as a part of a trace. Thread-safe. */
public interface RequestSpan {
    /** Names the request's operation as the metrics do, and the znode that it is about; empty for none. */
    void about(String operation, String path);

    /**
     * Ends the span. Only the first call has an effect.
     * @param result the same value as the metrics label {@code result}
     */
    void end(String result);

    /** The call or the stream has ended before the response. */
    default void cancelled() {
        end("cancelled");
    }
}
