package io.grove.cli.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each task on a new daemon thread. Tasks that block must not use the common pool: it has a single thread on a
 * machine with two processors, and that thread also runs the timers. Virtual threads would not do either, because a DNS
 * lookup blocks its carrier, and some of these tasks stop a program whose lease is ending.
 */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns an executor whose threads have this name. */
    public static Executor named(String name) {
        return task -> Thread.ofPlatform().daemon().name(name).start(task);
    }

    /** Runs a task after a delay, on a new thread with this name. */
    public static void runAfter(long delay, TimeUnit unit, String name, Runnable task) {
        CompletableFuture.delayedExecutor(delay, unit, named(name)).execute(task);
    }
}
