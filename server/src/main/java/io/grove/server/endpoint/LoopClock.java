package io.grove.server.endpoint;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A coarse clock in milliseconds that advances only while an event loop runs. A client's silence is measured with it,
 * so that a pause of the member, or a busy loop, is not mistaken for a client that has stopped. Thread-safe.
 */
final class LoopClock implements LongSupplier {
    private static final long STEP_MS = 100;

    private final AtomicLong ms = new AtomicLong();

    /** Starts a clock, which stops with its loop. */
    LoopClock(ScheduledExecutorService loop) {
        Future<?> _ = loop.scheduleWithFixedDelay(() -> ms.addAndGet(STEP_MS), STEP_MS, STEP_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public long getAsLong() {
        return ms.get();
    }
}
