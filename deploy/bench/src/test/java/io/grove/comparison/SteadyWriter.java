package io.grove.comparison;

import static io.grove.comparison.WriteClock.CLOCK;

import io.grove.client.GroveClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A client that writes sequentially about 20 times a second, and records its longest wait and its failures.
 * Thread-safe.
 */
final class SteadyWriter implements AutoCloseable {
    private static final String PATH = "/steady";
    private static final long PAUSE_MS = 50;

    private final GroveClient client;
    private long sentNanos;
    private boolean isWaiting;
    private long longestNanos;
    private int failures;
    private boolean isClosed;

    record Waits(double longestSeconds, int failures) {}

    SteadyWriter(GroveClient client) {
        this.client = client;
        client.create(PATH, null).join();
        write();
    }

    private synchronized void write() {
        if (!isClosed) {
            sentNanos = CLOCK.nanos();
            isWaiting = true;
            var _ = client.set(PATH, new byte[1]).whenComplete((done, failure) -> written(failure != null));
        }
    }

    private synchronized void written(boolean hasFailed) {
        longestNanos = longestNanos();
        isWaiting = false;
        failures += hasFailed ? 1 : 0;
        CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(this::write);
    }

    private long longestNanos() {
        return isWaiting ? Math.max(longestNanos, CLOCK.nanos() - sentNanos) : longestNanos;
    }

    synchronized void reset() {
        longestNanos = 0;
        failures = 0;
    }

    /** Returns the waits since the last reset, including the write in flight. */
    synchronized Waits waits() {
        return new Waits(longestNanos() / 1e9, failures);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        client.close();
    }
}
