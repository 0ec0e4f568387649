package io.grove.server.request;

/** Signals that the client of a unary call has cancelled it, disconnected, or closed its side of the connection. */
@FunctionalInterface
public interface Departure {
    /** For a request that the member makes itself, or whose client cannot be observed. */
    Departure NEVER = task -> {};

    /**
     * Runs a task when the client has left, or immediately if it has left already. The task must be idempotent, and
     * harmless after the response. It may take the state lock.
     */
    void onLeft(Runnable task);
}
