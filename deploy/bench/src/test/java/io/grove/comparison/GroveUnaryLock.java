package io.grove.comparison;

import io.grpc.ManagedChannel;
import java.util.concurrent.CompletableFuture;

/**
 * A lock that uses Grove's unary calls, with its own channel and session, under the same conditions as
 * {@link EtcdLoad}.
 */
final class GroveUnaryLock implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;

    private final ManagedChannel channel;
    private final CompletableFuture<UnarySession> session;

    GroveUnaryLock(String address) {
        channel = UnarySession.channel(address);
        session = UnarySession.open(channel, TIMEOUT_SECONDS);
    }

    /** Waits for the lock, and releases it immediately. */
    CompletableFuture<?> lock(String path) {
        return session.thenCompose(own -> own.lockAndUnlock(path));
    }

    /** Like {@link #lock}, in a session that is opened before and closed afterwards. */
    CompletableFuture<?> lockInNewSession(String path) {
        return UnarySession.open(channel, TIMEOUT_SECONDS)
                .thenCompose(own -> own.lockAndUnlock(path).thenCompose(released -> own.close()));
    }

    @Override
    public void close() {
        try {
            session.thenCompose(UnarySession::close).join();
        } finally {
            channel.shutdownNow();
        }
    }
}
