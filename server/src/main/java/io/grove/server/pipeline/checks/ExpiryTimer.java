package io.grove.server.pipeline.checks;

import io.grove.server.state.LocalState;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import java.util.function.LongSupplier;

/**
 * Runs a step when a token expires. It reads the remaining time again periodically, because the member may learn later
 * that its clock was wrong. Guarded by the state lock.
 */
final class ExpiryTimer implements ScheduledTask {
    private static final long CHECK_MS = 10_000;

    private final LocalState state;
    private final Scheduler scheduler;
    private final LongSupplier remainingMs;
    private final Runnable step;
    private ScheduledTask next = () -> {};
    private boolean isCancelled;

    ExpiryTimer(LocalState state, Scheduler scheduler, LongSupplier remainingMs, Runnable step) {
        this.state = state;
        this.scheduler = scheduler;
        this.remainingMs = remainingMs;
        this.step = step;
    }

    void start() {
        if (!isCancelled) {
            long leftMs = Math.max(0, remainingMs.getAsLong());
            Runnable due = leftMs <= CHECK_MS ? step : this::start;
            next = scheduler.schedule(() -> state.locked(due), Math.min(leftMs, CHECK_MS));
        }
    }

    @Override
    public void cancel() {
        isCancelled = true;
        next.cancel();
    }
}
