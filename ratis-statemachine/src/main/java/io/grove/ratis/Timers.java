package io.grove.ratis;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Threads for a member's periodic checks. */
final class Timers {
    private Timers() {}

    /** A timer with one thread of this name, which does not keep the process alive. */
    static ScheduledExecutorService named(String name) {
        return Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        });
    }
}
