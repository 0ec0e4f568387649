package io.grove.server.endpoint;

import com.sun.management.UnixOperatingSystemMXBean;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.sessions.ConnectionReserve;
import io.grove.server.request.Overload;
import io.grove.server.security.RejectionLog;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.time.Ticker;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler.Sharable;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Limits the connections of all client ports together, so that a leak leaves file descriptors and heap for the log and
 * for other members. It handles the listening sockets, and closes an excess connection as soon as it is accepted.
 *
 * <p>At that time it is unknown whether a client reconnects, so the lower limit for new clients applies later, when the
 * client opens a session. Thread-safe.
 */
@Sharable
public final class ConnectionLimit extends ChannelInboundHandlerAdapter implements ConnectionReserve {
    /** A member accepts one connection per this much heap. */
    public static final int HEAP_BYTES_EACH = 32 << 10;

    /**
     * An address may hold this many times the free connections, so the last connections go to addresses that have few.
     */
    private static final int TIMES_FREE_MAX = 8;

    private final ServerMeters meters;
    private final RejectionLog log;
    private final Map<Object, Integer> countByAddress = new HashMap<>();
    private final FailoverReserve reserve;
    private long used;

    ConnectionLimit(long max, Ticker ticker, ServerMeters meters) {
        this.reserve = new FailoverReserve(max, this::used);
        this.meters = meters;
        this.log = new RejectionLog(ticker);
    }

    /** The number of connections that fit in this heap, and in seven eighths of the unused file descriptors. */
    public static long maxOfProcess(long heapBytes) {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount() - unix.getOpenFileDescriptorCount()
                : 0;
        return Math.min(heapBytes / HEAP_BYTES_EACH, files > 0 ? files - files / 8 : Long.MAX_VALUE);
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        Channel client = (Channel) accepted;
        Object address = RejectionLog.host(client.remoteAddress());
        if (enter(address)) {
            Future<?> _ = client.closeFuture().addListener(closed -> leave(address));
            listener.fireChannelRead(client);
        } else {
            meters.overloaded(Overload.CONNECTIONS.label());
            log.log("connection_rejected", address, "too many connections for the heap or the open file limit");
            client.unsafe().closeForcibly(); // The new channel has no event loop yet, which close() would need.
        }
    }

    /** The number of connections that can still be accepted. */
    public synchronized long free() {
        return reserve.limit() - used;
    }

    @Override
    public synchronized long used() {
        return used;
    }

    /** The connections of the address that has the most. */
    public synchronized long ofBusiestAddress() {
        return countByAddress.values().stream().mapToInt(count -> count).max().orElse(0);
    }

    /** The connection count, and the lower limit for new clients, which leaves capacity for those of failed members. */
    public FailoverReserve reserve() {
        return reserve;
    }

    /**
     * Whether an address may open a new session. Uses the same rule as for accepting a connection, but with the lower
     * limit for new clients, and without counting the client's own connection.
     */
    @Override
    public synchronized boolean admitsSession(String address) {
        int others = Math.max(0, countByAddress.getOrDefault(address, 0) - 1);
        return fits(others, reserve.admissionLimit() - (used - 1));
    }

    @Override
    public synchronized long freeForNewSessions() {
        return Math.max(0, reserve.admissionLimit() - used);
    }

    @Override
    public void sessionAttached() {
        reserve.restored(1);
    }

    private static boolean fits(int countOfAddress, long free) {
        return countOfAddress < TIMES_FREE_MAX * free;
    }

    private synchronized boolean enter(Object address) {
        if (!fits(countByAddress.getOrDefault(address, 0), free())) {
            return false;
        }
        countByAddress.merge(address, 1, Integer::sum);
        used++;
        return true;
    }

    private synchronized void leave(Object address) {
        countByAddress.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
        used--;
    }
}
