package io.grove.client.spring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the starter's delayed tasks, which must not block. It has its own thread, because the application can block the
 * JDK's timer thread and the common pool.
 */
final class Timers {
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("grove-spring-timer").factory());

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private Timers() {}

    static void run(Duration delay, Runnable task) {
        var _ = schedule(delay, task);
    }

    /** Runs the task after the delay, unless the future completes first. */
    static void unlessDone(CompletableFuture<?> future, Duration delay, Runnable task) {
        Future<?> timer = schedule(delay, task);
        var _ = future.whenComplete((value, failure) -> timer.cancel(false));
    }

    private static Future<?> schedule(Duration delay, Runnable task) {
        return TIMER.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
}
