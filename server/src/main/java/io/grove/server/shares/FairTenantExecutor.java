package io.grove.server.shares;

import io.grove.access.Tenant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An executor on which tenants take turns: each has one task of the executor at a time, which runs a few of its own.
 * So an answer to one tenant does not wait for the events of a thousand streams of another. A tenant with a limit on
 * requests also pauses between its turns, which leaves the processors to others. All other tasks pass directly.
 * The caller has to limit the number of tasks. Thread-safe; its lock is a leaf.
 */
public final class FairTenantExecutor implements Executor {
    private static final int TASKS_PER_TURN = 8;

    /** The pause after a turn is the time of this number of requests: a stream's events count as a quarter of one. */
    private static final int REQUESTS_PER_TURN = TASKS_PER_TURN / 4;

    /** The answers to heartbeats wait for these turns, too. */
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    private final Executor executor;
    private final Later later;

    /** The waiting tasks of each tenant whose turn is due or running. Guarded by this object. */
    private final Map<String, ArrayDeque<Task>> waiting = new HashMap<>();

    /**
     * Work for a tenant.
     *
     * @param tenant null for none
     * @param work must not throw
     */
    public record Task(@Nullable Tenant tenant, Runnable work) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    /** Runs a further turn on the threads of the executor. */
    @FunctionalInterface
    public interface Later {
        /** Runs it when they have done their other work, and not before this time has passed. */
        void schedule(Runnable turn, long nanos);
    }

    /** Turns on an executor. */
    public FairTenantExecutor(Executor executor, Later later) {
        this.executor = executor;
        this.later = later;
    }

    @Override
    public void execute(Runnable task) {
        Tenant tenant = task instanceof Task own ? own.tenant() : null;
        if (tenant == null) {
            executor.execute(task);
        } else if (isFirst(tenant.name(), (Task) task)) {
            executor.execute(() -> turn(tenant.name()));
        }
    }

    private synchronized boolean isFirst(String tenant, Task task) {
        boolean isFirst = !waiting.containsKey(tenant);
        waiting.computeIfAbsent(tenant, name -> new ArrayDeque<>(1)).addLast(task);
        return isFirst;
    }

    private void turn(String tenant) {
        long rate = 0;
        for (int i = 0; i < TASKS_PER_TURN; i++) {
            Task task = next(tenant);
            if (task == null) {
                return;
            }
            task.run();
            rate = Objects.requireNonNull(task.tenant()).limits().requestsPerSecond();
        }
        long pauseNanos = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(REQUESTS_PER_TURN) / rate;
        later.schedule(() -> turn(tenant), Math.min(pauseNanos, PAUSE_NANOS_MAX));
    }

    private synchronized @Nullable Task next(String tenant) {
        ArrayDeque<Task> tasks = waiting.get(tenant);
        Task task = tasks == null ? null : tasks.pollFirst();
        if (task == null) {
            waiting.remove(tenant);
        }
        return task;
    }
}
