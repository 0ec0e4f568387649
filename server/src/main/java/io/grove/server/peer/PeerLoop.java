package io.grove.server.peer;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that both encodes frames for the leader and writes them to the connection. With two threads, a write at a
 * follower would wait for an extra wake-up. Tasks run in order and must not block. After shutdown, tasks are dropped,
 * because the caller may hold a lock.
 */
final class PeerLoop implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLoop.class);

    private static final long CHECK_MS = 10;
    private static final long CLOSE_MS = 500;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory("grove-peer-grpc", true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());

    /** Makes a connection and its calls use this thread. */
    NettyChannelBuilder serve(NettyChannelBuilder connection) {
        return connection
                .eventLoopGroup(loop)
                .channelType(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .executor(this);
    }

    @Override
    public void execute(Runnable task) {
        try {
            loop.execute(() -> run(task));
        } catch (RejectedExecutionException ended) {
            // After shutdown the connections are closed too, so the task is not needed.
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            LOG.error("event=defect thread={}", Thread.currentThread().getName(), bug);
        }
    }

    /**
     * Stops the thread after the queued tasks, as soon as no connection needs it. Another gRPC thread may still be
     * about to connect, and would log a panic if this thread were gone.
     * @param isUnused polled on this thread
     */
    void closeWhen(BooleanSupplier isUnused) {
        execute(() -> {
            Future<?> unused = isUnused.getAsBoolean()
                    ? loop.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS)
                    : loop.schedule(() -> closeWhen(isUnused), CHECK_MS, TimeUnit.MILLISECONDS);
        });
    }
}
