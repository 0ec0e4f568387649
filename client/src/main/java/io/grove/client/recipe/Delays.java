package io.grove.client.recipe;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks of the recipes later, on threads that no other code uses. The application can block the common pool, and
 * also the JDK's timer thread, which runs the callbacks of {@code orTimeout}, and it can occupy all carriers of virtual
 * threads. Work under a lost lock would then not be interrupted.
 */
final class Delays {
    private static final long NO_THREAD_MS = 100;
    /** The timer's thread ends after this long without a task, so that it does not outlive the clients. */
    private static final long IDLE_SECONDS = 5;

    /** Has one thread per running task, and no threads while idle. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("grove-recipe-", 1).factory());

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("grove-recipe-timer").factory());

    static {
        TIMER.setRemoveOnCancelPolicy(true);
        TIMER.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private Delays() {}

    static void run(long delayMs, Runnable task) {
        var _ = onTimer(TimeUnit.MILLISECONDS.toNanos(delayMs), () -> begin(task));
    }

    /** Runs a task on the timer thread itself. The task must neither block nor run the application's callbacks. */
    static Future<?> onTimer(long delayNanos, Runnable task) {
        return TIMER.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Runs a task after the delay, unless this future completes first. */
    static void unlessDone(CompletableFuture<?> future, Duration delay, Runnable task) {
        Future<?> timer = onTimer(TimeUnit.NANOSECONDS.convert(delay), () -> begin(task));
        var _ = future.whenComplete((value, failure) -> timer.cancel(false));
    }

    static CompletableFuture<Void> pause(long delayMs) {
        return CompletableFuture.runAsync(() -> {}, task -> run(delayMs, task));
    }

    private static void begin(Runnable task) {
        try {
            THREADS.execute(task);
        } catch (OutOfMemoryError noThread) {
            run(NO_THREAD_MS, task); // The system allows no further thread at the moment.
        }
    }
}
