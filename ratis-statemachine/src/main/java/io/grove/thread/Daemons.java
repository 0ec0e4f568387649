package io.grove.thread;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Named threads that do not keep the process alive. */
public final class Daemons {
    private static final Logger LOG = LoggerFactory.getLogger(Daemons.class);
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

    /** Shuts an executor down and waits for its tasks, within a time limit because the disk may have stalled. */
    public static void stop(String name, ExecutorService executor) {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(STOP_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("event=thread_not_stopped thread={} after_ms={}", name, STOP_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
