package io.grove.client.internal.transport;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Loop} on one of the {@link SharedThreads}, which also serves the client's connections, so that a request and
 * its response need no other thread. The only class in the client that reads the clocks.
 */
public final class ThreadLoop implements Loop {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadLoop.class);
    private static final long CHECK_MS = 10;

    private final EventLoop thread = SharedThreads.OF_PROCESS.takeLoop();
    private final AtomicBoolean isStopped = new AtomicBoolean();
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
    private volatile Consumer<Throwable> bugs = bug -> {};

    /** Opens a channel that is closed, at the latest, when the loop stops. */
    public ManagedChannel open(NettyChannelBuilder builder) {
        return open(builder, count -> {});
    }

    /** Opens a channel with a listener that runs on the loop and receives the size of each socket read. */
    ManagedChannel open(NettyChannelBuilder builder, IntConsumer bytesArrived) {
        builder.eventLoopGroup(thread).channelFactory(() -> ReadObserver.socket(bytesArrived));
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
            // The loop has stopped, so the task is dropped.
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
    public void onBug(Consumer<Throwable> listener) {
        bugs = listener;
    }

    @Override
    public void stop() {
        if (isStopped.compareAndSet(false, true)) {
            leaveAfterChannels();
        }
    }

    /**
     * Gives up this loop's thread once all channels have terminated. Another gRPC thread may still be about to
     * connect, and would log a panic if this thread had exited. Polls, because gRPC reports a channel's termination
     * only to callers that block.
     */
    private void leaveAfterChannels() {
        channels.removeIf(channel -> channel.shutdownNow().isTerminated());
        if (!channels.isEmpty()) {
            Future<?> _ = thread.schedule(this::leaveAfterChannels, CHECK_MS, TimeUnit.MILLISECONDS);
            return;
        }
        SharedThreads.OF_PROCESS.leaveLoop();
    }

    private void runUnlessStopped(Runnable task) {
        if (!isStopped.get()) {
            run(task);
        }
    }

    /**
     * Runs a task even after the loop has stopped, while the thread exists, because gRPC frees message buffers in such
     * tasks.
     */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("event=defect what=client_loop", e);
            bugs.accept(e);
        }
    }
}
