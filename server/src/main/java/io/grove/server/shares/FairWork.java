package io.grove.server.shares;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Work of clients that waits for a few threads. Owners take turns. When too many tasks wait, the largest holder loses
 * one that has not begun. Thread-safe; its lock is a leaf.
 */
public final class FairWork {
    private final Executor executor;
    private final int threads;
    private final Supplier<RuntimeException> refusal;

    // Guarded by this object.
    private final Shares<Task<?>> places;
    private final OwnerQueue<Task<?>> waiting = new OwnerQueue<>();
    private int running;

    private record Task<T>(Owner owner, Supplier<T> work, CompletableFuture<T> result) {
        void run() {
            try {
                result.complete(work.get());
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        }
    }

    /**
     * Creates it.
     *
     * @param threads how many tasks the executor may run at a time
     * @param refusal creates the failure of a task that has lost its place
     */
    public FairWork(Executor executor, int threads, int waitingMax, Supplier<RuntimeException> refusal) {
        this.executor = executor;
        this.threads = threads;
        this.refusal = refusal;
        this.places = new Shares<>(waitingMax, task -> true);
    }

    /** Computes a result when it is the turn of its owner. */
    public <T> CompletableFuture<T> submit(Owner owner, Supplier<T> work) {
        Task<T> task = new Task<>(owner, work, new CompletableFuture<>());
        Task<?> loser;
        boolean hasFreeThread;
        synchronized (this) {
            waiting.add(owner, task);
            loser = places.add(owner, task);
            if (loser != null) {
                waiting.remove(loser.owner(), loser);
            }
            hasFreeThread = running < threads;
            running += hasFreeThread ? 1 : 0;
        }
        if (loser != null) {
            loser.result().completeExceptionally(refusal.get());
        }
        if (hasFreeThread) {
            executor.execute(this::runNext);
        }
        return task.result();
    }

    private void runNext() {
        Task<?> task;
        synchronized (this) {
            task = waiting.poll();
            if (task == null) {
                running--;
                return;
            }
            places.remove(task);
        }
        task.run();
        // Other users of the executor get their turn in between.
        executor.execute(this::runNext);
    }
}
