package io.grove.thread;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Named threads that do not keep the process alive. */
public final class Daemons {
    private static final long STOP_MS = 2_000;

    private Daemons() {}

    /** A thread that is not started yet. */
    public static Thread create(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** A timer with one thread. */
    public static ScheduledExecutorService timer(String name) {
        return Executors.newSingleThreadScheduledExecutor(work -> create(name, work));
    }

    /** Waits for a thread. Returns false if it is still running after this time. */
    public static boolean join(Thread thread, long timeoutMs) {
        try {
            thread.join(timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    /** Shuts an executor down and waits for its tasks. Returns false if they take too long, as on a stalled disk. */
    public static boolean stop(ExecutorService executor) {
        executor.shutdown();
        try {
            return executor.awaitTermination(STOP_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
