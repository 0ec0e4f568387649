package io.grove.comparison;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Limits the number of operations in flight. A single thread starts the operations. */
final class Window {
    private static final long TIMEOUT_SECONDS = 60;

    private final int size;
    private final Semaphore free;
    private volatile @Nullable Throwable failure;

    Window(int size) {
        this.size = size;
        this.free = new Semaphore(size);
    }

    /** Waits for a free slot; throws if an earlier operation has failed. */
    void awaitSlot() throws TimeoutException, InterruptedException {
        take(1);
    }

    /** Tracks an operation, whose slot was already acquired, until it completes. */
    void add(CompletableFuture<?> operation) {
        var _ = operation.whenComplete((done, why) -> {
            if (why != null) {
                failure = why;
            }
            free.release();
        });
    }

    /** Waits for the end of all operations; throws when one has failed. */
    void awaitAll() throws TimeoutException, InterruptedException {
        take(size);
        free.release(size);
    }

    private void take(int permits) throws TimeoutException, InterruptedException {
        if (!free.tryAcquire(permits, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("operations take longer than " + TIMEOUT_SECONDS + " s");
        }
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("an operation has failed", cause);
        }
    }
}
