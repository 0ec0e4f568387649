package io.grove.client.internal.transport;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The daemon threads that all clients of a process share. A process with 1,000 clients would spend more time on waking
 * 2,000 threads than on their work.
 */
public final class SharedThreads {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /** A singleton, because independent clients have no common owner that could hold it. */
    public static final SharedThreads OF_PROCESS = new SharedThreads();

    /** Time for the last messages of the connections when the last client is closed. */
    private static final long SHUTDOWN_GRACE_MS = 500;

    private final Executor callbacks = new CallbackThreads(PROCESSORS, daemons("grove-callback"));

    /**
     * Limits concurrent connection attempts to about as many as the shared threads can finish within the shortest
     * connect timeout.
     */
    private final DialLimiter dialLimiter = new DialLimiter(32 * PROCESSORS);

    /** Runs the applications' token sources, which may block. {@link TokenFetcher} limits the calls of each client. */
    private final Executor tokens = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("grove-token-", 1).factory());

    private @Nullable EventLoopGroup loops;
    private int users;

    private SharedThreads() {}

    public Executor callbacks() {
        return callbacks;
    }

    Executor tokens() {
        return tokens;
    }

    public DialLimiter dialLimiter() {
        return dialLimiter;
    }

    /** The event loop for one more client's network and timers, until {@link #leaveLoop}. */
    synchronized EventLoop takeLoop() {
        if (loops == null) {
            IoHandlerFactory io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
            loops = new MultiThreadIoEventLoopGroup(PROCESSORS, daemons("grove-client"), io);
        }
        users++;
        return loops.next();
    }

    /** One client no longer needs its event loop. The threads end with the last client. */
    synchronized void leaveLoop() {
        users--;
        if (users == 0 && loops != null) {
            var _ = loops.shutdownGracefully(0, SHUTDOWN_GRACE_MS, TimeUnit.MILLISECONDS);
            loops = null;
        }
    }

    static ThreadFactory daemons(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new FastThreadLocalThread(task, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
