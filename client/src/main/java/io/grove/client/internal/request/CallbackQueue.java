package io.grove.client.internal.request;

import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the application's callbacks (listeners, completions of futures) in the order in which they were posted, and
 * never on the event loop or a network thread. All exceptions are logged, even checked ones, which other JVM languages
 * may throw anywhere. Thread-safe.
 */
public final class CallbackQueue {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackQueue.class);

    private final Executor executor;
    private volatile @Nullable Thread running;

    /** Uses this executor, which has to be serial. */
    public CallbackQueue(Executor executor) {
        this.executor = executor;
    }

    public void post(Runnable task) {
        post(List.of(task));
    }

    public void post(List<Runnable> tasks) {
        if (!tasks.isEmpty()) {
            executor.execute(() -> run(tasks));
        }
    }

    /** Runs all of these tasks, then {@code after}, even if they throw exceptions. */
    public void post(List<Runnable> tasks, Runnable after) {
        executor.execute(() -> {
            run(tasks);
            after.run();
        });
    }

    public boolean isCurrentThread() {
        return running == Thread.currentThread();
    }

    private void run(List<Runnable> tasks) {
        running = Thread.currentThread();
        try {
            for (Runnable task : tasks) {
                runLogged(task);
            }
        } finally {
            running = null;
        }
    }

    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            LOG.warn("event=listener_failed", e);
        } finally {
            var _ = Thread.interrupted(); // Clears the interrupt flag for the next callback.
        }
    }
}
