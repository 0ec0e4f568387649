package io.grove.client.internal;

import java.util.concurrent.TimeUnit;

/**
 * The timer on which a client checks its time limits. All clients of a process tick together, at multiples of their
 * period. So the heartbeats that are due within one period leave together, and wake this process and the members once
 * for many. A client without requests leaves ticks out. Used on the loop.
 */
final class Ticks {
    private final Loop loop;
    private final Lease lease;
    private final Runnable tick;
    private Loop.Timer timer = () -> {};
    private long dueNanos;
    private long progressNanos;
    private boolean isResting;

    Ticks(Loop loop, Lease lease, Runnable tick) {
        this.loop = loop;
        this.lease = lease;
        this.tick = tick;
    }

    void start() {
        progressNanos = loop.nowNanos();
        after(0);
    }

    /** Whether watches are due to report their progress, which the caller then lets them do. */
    boolean takeProgress(long nowNanos) {
        boolean isDue = nanosToProgress(nowNanos) == 0;
        if (isDue) {
            progressNanos = nowNanos;
        }
        return isDue;
    }

    private long nanosToProgress(long nowNanos) {
        return Math.max(0, lease.timeoutNanos() / 3 - (nowNanos - progressNanos));
    }

    /** Plans the next tick; that of an idle client is the one for its heartbeat, or for the progress of watches. */
    void next(boolean isIdle) {
        long nowNanos = loop.nowNanos();
        after(isIdle ? Math.min(lease.calmNanos(nowNanos), nanosToProgress(nowNanos)) : 0);
    }

    /** Plans the first tick after this time, in which nothing can be due. */
    private void after(long restNanos) {
        long nowNanos = loop.nowNanos();
        long period = lease.tickMs();
        long restMs = TimeUnit.NANOSECONDS.toMillis(restNanos);
        long delayMs = restMs + period - Math.floorMod(TimeUnit.NANOSECONDS.toMillis(nowNanos) + restMs, period);
        isResting = delayMs > period;
        dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMs);
        timer.cancel();
        timer = loop.after(delayMs, tick);
    }

    /** Something has happened that may have a time limit. */
    void resume() {
        if (isResting) {
            after(0);
        }
    }

    /** How much later than planned the present tick comes. */
    long lateNanos() {
        return loop.nowNanos() - dueNanos;
    }
}
