package io.grove.server.endpoint.grpc.json;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;

/** A request that was answered by its head. */
public enum Refused implements HttpExchange {
    EXCHANGE;

    @Override
    public boolean isAwaited() {
        return false;
    }

    @Override
    public void read(ByteBuf part) {
        // Nothing needs it.
    }

    @Override
    public void complete() {
        // It has its answer.
    }

    @Override
    public void end() {
        // There is nothing to end.
    }
}
