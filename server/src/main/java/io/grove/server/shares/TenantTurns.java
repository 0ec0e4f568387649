package io.grove.server.shares;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * An executor on which tenants take turns: each has one task of the executor at a time, which runs a few of its own.
 * So an answer to one tenant does not wait for the events of a thousand streams of another. All other tasks pass
 * directly. The caller has to limit the number of tasks. Thread-safe; its lock is a leaf.
 */
public final class TenantTurns implements Executor {
    private static final int TASKS_PER_TURN = 8;

    private final Executor executor;
    private final Executor afterOthers;

    /** The waiting tasks of each tenant whose turn is due or running. Guarded by this object. */
    private final Map<String, ArrayDeque<Runnable>> waiting = new HashMap<>();

    /**
     * Work for a tenant.
     *
     * @param tenant its name, empty for none
     * @param work must not throw
     */
    public record Task(String tenant, Runnable work) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    /** {@code afterOthers} runs a further turn on the same threads, when they have done their other work. */
    public TenantTurns(Executor executor, Executor afterOthers) {
        this.executor = executor;
        this.afterOthers = afterOthers;
    }

    @Override
    public void execute(Runnable task) {
        if (!(task instanceof Task own) || own.tenant().isEmpty()) {
            executor.execute(task);
        } else if (isFirst(own)) {
            executor.execute(() -> turn(own.tenant()));
        }
    }

    private synchronized boolean isFirst(Task task) {
        boolean isFirst = !waiting.containsKey(task.tenant());
        waiting.computeIfAbsent(task.tenant(), tenant -> new ArrayDeque<>(1)).addLast(task);
        return isFirst;
    }

    private void turn(String tenant) {
        for (int i = 0; i < TASKS_PER_TURN; i++) {
            Runnable task = next(tenant);
            if (task == null) {
                return;
            }
            task.run();
        }
        afterOthers.execute(() -> turn(tenant));
    }

    private synchronized @Nullable Runnable next(String tenant) {
        ArrayDeque<Runnable> tasks = waiting.get(tenant);
        Runnable task = tasks == null ? null : tasks.pollFirst();
        if (task == null) {
            waiting.remove(tenant);
        }
        return task;
    }
}
