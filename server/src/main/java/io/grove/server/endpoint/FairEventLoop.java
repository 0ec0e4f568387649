package io.grove.server.endpoint;

import io.grove.server.shares.FairTenantExecutor;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * An event loop that schedules tenants fairly. A scheduled task runs after the thread has read its connections again.
 */
final class FairEventLoop extends SingleThreadIoEventLoop {
    /** A thread polls its connections again after running other tasks for this long. Netty's default is a second. */
    private static final long TASKS_MS = 5;

    private final Executor fairExecutor = new FairTenantExecutor(
            task -> unlessShutDown(() -> execute(task)),
            (work, nanos) -> unlessShutDown(() -> {
                var _ = schedule(work, nanos, TimeUnit.NANOSECONDS);
            }));

    private FairEventLoop(IoEventLoopGroup group, Executor executor, IoHandlerFactory factory) {
        super(group, executor, factory, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), TASKS_MS);
    }

    /** Returns a new group of such event loops. */
    static EventLoopGroup group(int threads, ThreadFactory names) {
        IoHandlerFactory handlers = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new MultiThreadIoEventLoopGroup(threads, names, handlers) {
            @Override
            protected IoEventLoop newChild(Executor executor, IoHandlerFactory factory, Object... unused) {
                return new FairEventLoop(this, executor, factory);
            }
        };
    }

    Executor fairExecutor() {
        return fairExecutor;
    }

    /**
     * After shutdown, tasks are dropped instead of rejected: the caller may hold a lock, and must not get an exception.
     */
    private static void unlessShutDown(Runnable submit) {
        try {
            submit.run();
        } catch (RejectedExecutionException ended) {
            // The event loop has shut down, so the task's connection is closed too.
        }
    }
}
