package io.grove.server.http;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Shares;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.concurrent.Future;

/**
 * Limits the connections of a port. A new connection is always accepted: beyond the limit, the oldest connection of the
 * address with most connections is closed. Thread-safe.
 */
public final class OpenConnections {
    /** Guarded by this object. */
    private final Shares<Channel> slots;

    /** Creates a limit of this many connections. */
    public OpenConnections(int max) {
        slots = new Shares<>(max, channel -> false);
    }

    /** Counts a connection until it is closed or {@linkplain #remove removed}. */
    public void add(Channel channel) {
        String address = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getHostString() : "";
        Channel loser;
        synchronized (this) {
            loser = slots.add(new Owner(address, "", Owner.ANY_CONNECTION), channel);
        }
        if (loser != null) {
            Future<?> unusedEnd = loser.close();
        }
        Future<?> _ = channel.closeFuture().addListener(closed -> remove(channel));
    }

    /** Stops counting a connection. */
    public synchronized void remove(Channel channel) {
        slots.remove(channel);
    }
}
