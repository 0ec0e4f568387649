package io.grove.client.recipe;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks of the recipes later, on threads that no other code uses. On the common pool they would wait for as long
 * as the program blocks its threads: locks would not be asked for again, and work under a lock not interrupted.
 */
final class Delays {
    private static final long NO_THREAD_MS = 100;
    private static final AtomicInteger STARTED = new AtomicInteger();

    /** Has a thread for each task that is due at the same time, and none while none is. */
    private static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "grove-recipe-" + STARTED.incrementAndGet());
        thread.setDaemon(true);
        return thread;
    });

    private Delays() {}

    static void run(long delayMs, Runnable task) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> begin(task));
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
