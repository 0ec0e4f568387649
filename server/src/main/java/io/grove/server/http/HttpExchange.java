package io.grove.server.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;

/** One request and its response. Used only on the connection's event loop. */
public interface HttpExchange {
    /** Whether a stopping member keeps the connection open for the response. */
    boolean isAwaited();

    /** Receives a part of the body. */
    void read(ByteBuf part);

    /** The body is complete. */
    void complete();

    /**
     * The request is complete, but its client may have left. The exchange should end any long wait, and respond.
     * Idempotent.
     */
    default void stopWaiting() {}

    /** Called when the response is sent, or is no longer wanted. Idempotent. */
    void end();
}
