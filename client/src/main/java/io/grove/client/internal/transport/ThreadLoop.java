package io.grove.client.internal.transport;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Loop} on one of the {@link SharedThreads}, which also serves the client's connections, so that a request and
 * its answer need no other thread. The only class in the client that reads the clocks.
 */
public final class ThreadLoop implements Loop {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadLoop.class);
    private static final long CHECK_MS = 10;

    private final ScheduledExecutorService thread;
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
    private volatile Consumer<Throwable> defects = defect -> {};
    private volatile @Nullable EventLoop network;

    public ThreadLoop() {
        this(SharedThreads.OF_PROCESS.takeLoop());
    }

    /** On this thread, which ends with the loop. If it is not a Netty thread, a shared one serves the connections. */
    public ThreadLoop(ScheduledExecutorService thread) {
        this.thread = thread;
        this.network = thread instanceof EventLoop shared ? shared : null;
    }

    /** A connection that ends with the loop at the latest. */
    public ManagedChannel open(NettyChannelBuilder builder) {
        return open(builder, count -> {});
    }

    /** The same, with a listener that runs on the loop and receives the size of each read from the socket. */
    ManagedChannel open(NettyChannelBuilder builder, IntConsumer bytesArrived) {
        EventLoop events = Objects.requireNonNullElseGet(network, SharedThreads.OF_PROCESS::takeLoop);
        network = events;
        IntConsumer onLoop = events == thread ? bytesArrived : count -> execute(() -> bytesArrived.accept(count));
        builder.eventLoopGroup(events).channelFactory(() -> ReadObserver.socket(onLoop));
        ManagedChannel channel = builder.executor(this).build();
        channels.removeIf(ManagedChannel::isTerminated);
        channels.add(channel);
        return channel;
    }

    /** The monotonic clock, for work outside a loop. */
    public static long clockNanos() {
        return System.nanoTime();
    }

    @Override
    public long nowNanos() {
        return clockNanos();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void execute(Runnable task) {
        try {
            thread.execute(() -> run(task));
        } catch (RejectedExecutionException stopped) {
            // Dropped, like everything after the end.
        }
    }

    @Override
    public Timer after(long delayMs, Runnable task) {
        try {
            Future<?> future = thread.schedule(() -> runUnlessStopped(task), delayMs, TimeUnit.MILLISECONDS);
            return () -> future.cancel(false);
        } catch (RejectedExecutionException stopped) {
            return () -> {};
        }
    }

    @Override
    public void onDefect(Consumer<Throwable> listener) {
        defects = listener;
    }

    @Override
    public void stop() {
        if (isStopped.compareAndSet(false, true)) {
            leaveAfterChannels();
        }
    }

    /**
     * Another thread of gRPC may still be about to connect, and would log a panic if this one had ended. gRPC reports
     * the end of a channel only to callers that block.
     */
    private void leaveAfterChannels() {
        channels.removeIf(channel -> channel.shutdownNow().isTerminated());
        if (!channels.isEmpty()) {
            Future<?> unused = thread.schedule(this::leaveAfterChannels, CHECK_MS, TimeUnit.MILLISECONDS);
            return;
        }
        if (network != null) {
            SharedThreads.OF_PROCESS.leaveLoop();
        }
        if (network != thread) {
            thread.shutdownNow();
        }
    }

    private void runUnlessStopped(Runnable task) {
        if (!isStopped.get()) {
            run(task);
        }
    }

    /** Runs also what comes after the end, as long as there is the thread: gRPC frees the memory of messages here. */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("event=defect what=client_loop", e);
            defects.accept(e);
        }
    }
}
