package io.grove.server.check;

import io.grove.server.time.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a job on request, one run at a time. A caller gets the result of a run that begins after its request, and shares
 * that run with all others who wait, so any number of callers cause a bounded load. Thread-safe.
 */
final class SharedRuns<T> {
    static final long PAUSE_MS = 250;

    private final Supplier<CompletableFuture<T>> job;
    private final Scheduler scheduler;
    private @Nullable CompletableFuture<T> requested;
    private boolean isBusy;

    /** The job must not block. */
    SharedRuns(Supplier<CompletableFuture<T>> job, Scheduler scheduler) {
        this.job = job;
        this.scheduler = scheduler;
    }

    synchronized CompletableFuture<T> next() {
        if (requested == null) {
            requested = new CompletableFuture<>();
        }
        if (!isBusy) {
            isBusy = true;
            scheduler.schedule(this::run, 0);
        }
        return requested;
    }

    private synchronized @Nullable CompletableFuture<T> take() {
        CompletableFuture<T> taken = requested;
        requested = null;
        isBusy = taken != null;
        return taken;
    }

    private void run() {
        CompletableFuture<T> result = take();
        if (result == null) {
            return;
        }
        CompletableFuture<T> _ = job.get().whenComplete((value, failure) -> {
            scheduler.schedule(this::run, PAUSE_MS);
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }
}
