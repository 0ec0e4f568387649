package io.grove.client.internal.transport;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the callbacks of all clients in a process. The pool has one thread per processor, because waking a thread per
 * client costs more than most callbacks do. But a callback may block, even on another callback, so the pool grows when
 * callbacks are queued and none completes for a moment. It does not grow while the callbacks are CPU-bound, since more
 * threads would only compete for the processors. Thread-safe.
 *
 * <p>These are platform threads, because callbacks report the loss of a session. Virtual threads are not preempted, so
 * the application, or one CPU-bound callback per processor, could keep that report from running.
 */
final class CallbackThreads implements Executor {
    private static final long IDLE_SECONDS = 5;
    private static final long CHECK_INTERVAL_MS = 10;

    /**
     * The number of progress checks without a completed callback after which a callback is treated as blocked even if
     * its thread is runnable, as during a socket read.
     */
    private static final int CHECKS_MAX = 20;

    /**
     * Runs the periodic checks for blocked callbacks. The JDK's timer thread would not do, because the application can
     * block it.
     */
    static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(SharedThreads.daemons("grove-callback-timer"));

    private final int baseThreads;
    private final ThreadPoolExecutor pool;
    private final AtomicBoolean isWatched = new AtomicBoolean();
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();

    // The following fields need no lock, because only one check for blocked callbacks runs at a time.
    /** Number of completed callbacks at the last check for blocked callbacks. */
    private long doneBefore;
    /** Number of checks for blocked callbacks since a callback last completed. */
    private int checksWithoutProgress;

    /** {@code baseThreads} is the number of threads while no callback blocks. */
    CallbackThreads(int baseThreads, ThreadFactory threads) {
        this.baseThreads = baseThreads;
        pool = new ThreadPoolExecutor(
                baseThreads,
                baseThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> threads.newThread(() -> runCounted(task)));
        pool.allowCoreThreadTimeOut(true);
    }

    private void runCounted(Runnable task) {
        running.add(Thread.currentThread());
        try {
            task.run();
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    @Override
    public void execute(Runnable task) {
        try {
            pool.execute(task);
        } catch (OutOfMemoryError noThread) {
            // The system cannot start another thread now. Dropping the callback would leave a future incomplete
            // forever.
            pool.getQueue().add(task);
        }
        watch();
    }

    private void watch() {
        if (!pool.getQueue().isEmpty() && isWatched.compareAndSet(false, true)) {
            checkLater();
        }
    }

    private void checkLater() {
        var _ = TIMER.schedule(this::check, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            checkOnce();
        } catch (OutOfMemoryError noThread) {
            checkLater();
        }
    }

    private void checkOnce() {
        long done = pool.getCompletedTaskCount();
        if (pool.getQueue().isEmpty()) {
            if (pool.getActiveCount() == 0) {
                resize(baseThreads);
            }
            isWatched.set(false);
            watch(); // Restarts the checks if callbacks were queued meanwhile.
            return;
        }
        pool.prestartCoreThread(); // Starts a thread that may have failed to start earlier.
        checksWithoutProgress = done == doneBefore ? checksWithoutProgress + 1 : 0;
        doneBefore = done;
        if (checksWithoutProgress > 0) {
            int blocked = checksWithoutProgress < CHECKS_MAX ? blocked() : pool.getCorePoolSize();
            resize(Math.max(pool.getCorePoolSize(), blocked + Math.max(baseThreads, blocked / 2)));
        }
        checkLater();
    }

    /** Counts the threads blocked inside a callback. While callbacks are queued, no thread is waiting for work. */
    private int blocked() {
        return (int) running.stream()
                .filter(thread -> thread.getState() != Thread.State.RUNNABLE)
                .count();
    }

    /** Keeps the core and maximum sizes equal, because the queue is unbounded. */
    private void resize(int threads) {
        if (threads > pool.getCorePoolSize()) {
            pool.setMaximumPoolSize(threads);
            pool.setCorePoolSize(threads);
        } else if (threads < pool.getCorePoolSize()) {
            pool.setCorePoolSize(threads);
            pool.setMaximumPoolSize(threads);
        }
    }
}
