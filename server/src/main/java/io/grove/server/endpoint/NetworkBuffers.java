package io.grove.server.endpoint;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.HeapShare;
import io.grove.server.config.Settings;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Overload;
import io.grove.server.time.Ticker;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory budgets for messages between the network and the pipeline, which all client ports share.
 *
 * @param requests the budget for requests that are being read and parsed
 * @param responses the budget for responses that the network has not taken yet
 * @param connections limits the number of connections
 * @param meters counts the connections that were evicted
 * @param clocks the clock of each event loop that has had a connection
 */
public record NetworkBuffers(
        BufferBudget requests,
        BufferBudget responses,
        ConnectionLimit connections,
        ServerMeters meters,
        Map<EventLoop, LongSupplier> clocks) {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkBuffers.class);

    private static final long BYTES_MIN = 32 << 20;

    /**
     * Each memory budget is at least this many times the request size limit, because a message may be twice as large as
     * a request, and one connection may hold only half of a budget.
     */
    private static final int LARGEST_REQUESTS = 5;

    /**
     * Requests are buffered on the heap, and get a share of it. Responses are buffered in direct memory, which the JVM
     * allows to be as large as the heap.
     */
    public static NetworkBuffers of(GroveConfig config, long connectionsMax, Ticker ticker, ServerMeters meters) {
        long heap = Runtime.getRuntime().maxMemory();
        long largest =
                Math.max(config.get(Settings.REQUEST_BYTES_MAX), config.get(ZooKeeperSettings.REQUEST_BYTES_MAX));
        long least = Math.max(BYTES_MIN, LARGEST_REQUESTS * largest);
        long timeoutMs = config.get(Settings.REQUEST_TIMEOUT);
        return new NetworkBuffers(
                new BufferBudget(Overload.BYTES, Math.max(least, HeapShare.TRANSIT.bytes()), timeoutMs, ticker),
                new BufferBudget(Overload.OUTBOX, Math.max(least, heap / 4), timeoutMs, ticker),
                new ConnectionLimit(connectionsMax, ticker, meters),
                meters,
                new ConcurrentHashMap<>());
    }

    /** Opens a connection's account in the memory budget for requests. It closes with the connection. */
    public BufferBudget.Holder requestsOf(Channel channel) {
        return holder(requests, channel, TransferProgress::ofReads, () -> Long.MAX_VALUE);
    }

    /** Opens a connection's account in the memory budget for responses. It closes with the connection. */
    public BufferBudget.Holder responsesOf(Channel channel) {
        return holder(responses, channel, TransferProgress::ofWrites, () -> TransferProgress.sendSilenceMs(channel));
    }

    private BufferBudget.Holder holder(
            BufferBudget pool,
            Channel channel,
            Function<Runnable, ChannelHandler> observer,
            LongSupplier socketSilenceMs) {
        BufferBudget.Holder holder = pool.open(
                rejection -> {
                    Overloads.count(meters, rejection);
                    cutOff(channel, rejection.message());
                },
                clocks.computeIfAbsent(channel.eventLoop(), LoopClock::new),
                socketSilenceMs);
        channel.pipeline().addFirst(observer.apply(holder::progressed));
        Future<?> _ = channel.closeFuture().addListener(closed -> holder.close());
        return holder;
    }

    /**
     * Closes a connection asynchronously, bypassing its handlers, which would wait for the client. May be called from
     * any thread.
     */
    public static void cutOff(Channel channel, String reason) {
        LOG.info("event=client_cut_off client={} reason=\"{}\"", channel.remoteAddress(), reason);
        try {
            channel.eventLoop().execute(() -> {
                if (channel.isOpen()) {
                    var _ = channel.pipeline().firstContext().close();
                }
            });
        } catch (RejectedExecutionException ended) {
            // The member is stopping, and closes all connections.
        }
    }
}
