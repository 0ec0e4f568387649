package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.time.Ticker;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays a connection's next {@code addWatch} after a rejected one. ZooKeeper never rejects this request, and Curator
 * repeats it without a pause after any error. Use only on the connection's thread.
 */
final class AddWatchDelay {
    static final long DELAY_MS = 200;

    private static final Rejection TOO_SOON =
            Rejection.overloaded(Overload.REQUESTS, "the client's last persistent watch was rejected", DELAY_MS);

    private final Ticker ticker;
    private long untilNanos;

    AddWatchDelay(Ticker ticker) {
        this.ticker = ticker;
        this.untilNanos = ticker.nanos();
    }

    /** Records the reply to a request. */
    void replied(OpCode opCode, Reply reply) {
        if (opCode == OpCode.ADD_WATCH && reply instanceof Rejection) {
            untilNanos = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(DELAY_MS);
        }
    }

    /** Why a request has to wait; null if it may be submitted. */
    @Nullable Rejection of(OpCode opCode) {
        return opCode == OpCode.ADD_WATCH && ticker.nanos() - untilNanos < 0 ? TOO_SOON : null;
    }
}
