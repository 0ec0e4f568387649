package io.grove.server.endpoint;

import io.grove.server.shares.FairTenantExecutor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.RecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that read and write client connections. Each connection belongs to one of them, and the data of its
 * streams is encoded there: any other thread would have to wake two threads instead of one.
 */
public final class EventLoops implements AutoCloseable {
    private static final long CLOSE_MS = 500;

    private final EventLoopGroup accepting = group("grove-accept", 1);
    private final EventLoopGroup serving =
            group("grove-io", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private static EventLoopGroup group(String name, int threads) {
        return FairEventLoop.group(threads, new DefaultThreadFactory(name, true));
    }

    /** Returns an executor for a connection's thread that {@linkplain FairTenantExecutor schedules tenants fairly}. */
    public static Executor fairExecutorOf(EventExecutor thread) {
        return thread instanceof FairEventLoop loop ? loop.fairExecutor() : thread;
    }

    /**
     * Reads one buffer per connection at a time, for fairness. A channel would reset this limit if it got Netty's own
     * allocator class.
     */
    private static final class OneBuffer implements RecvByteBufAllocator {
        private final RecvByteBufAllocator buffers = new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1);

        @Override
        @SuppressWarnings("deprecation") // Netty's interface still requires this return type.
        public Handle newHandle() {
            return buffers.newHandle();
        }
    }

    /** Makes a gRPC server use these threads. */
    public NettyServerBuilder serve(NettyServerBuilder builder, ConnectionLimit limit) {
        return builder.bossEventLoopGroup(accepting)
                .workerEventLoopGroup(serving)
                .channelFactory(() -> listener(limit))
                .withChildOption(ChannelOption.RECVBUF_ALLOCATOR, new OneBuffer());
    }

    /** A server of any other protocol that uses these threads. */
    public ServerBootstrap server(ConnectionLimit limit) {
        return new ServerBootstrap()
                .group(accepting, serving)
                .channelFactory(() -> listener(limit))
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new OneBuffer());
    }

    private static ServerChannel listener(ConnectionLimit limit) {
        ServerChannel listener = Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        listener.pipeline().addLast(limit);
        return listener;
    }

    /** The event loop that runs the current call, which is the loop of the call's connection. */
    public Executor current() {
        for (EventExecutor loop : serving) {
            if (loop.inEventLoop()) {
                return fairExecutorOf(loop);
            }
        }
        throw new IllegalStateException(
                "calls run on the thread of their connection, not on " + Thread.currentThread());
    }

    @Override
    public void close() {
        end(accepting);
        end(serving);
    }

    private static void end(EventLoopGroup group) {
        var _ = group.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
    }
}
