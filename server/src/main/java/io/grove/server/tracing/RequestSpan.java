package io.grove.server.tracing;

/** The time from the arrival of a request to its answer, as a part of a trace. Thread-safe. */
public interface RequestSpan {
    /** Names the znode that the request is about; empty for none. */
    void about(String path);

    /**
     * The request is over. Only the first end counts.
     *
     * @param result as the label of that name in the metrics
     */
    void end(String result);

    /** The call or the stream has ended before the answer. */
    default void cancelled() {
        end("cancelled");
    }
}
