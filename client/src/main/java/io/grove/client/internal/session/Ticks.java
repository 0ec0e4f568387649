package io.grove.client.internal.session;

import io.grove.client.internal.transport.Loop;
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

    /** Plans the next tick: after this time, in which the stream needs none, or for the progress of watches. */
    void next(long calmNanos) {
        after(Math.min(calmNanos, nanosToProgress(loop.nowNanos())));
    }

    /** A time limit for which a resting client would wake up no longer applies. */
    void restLonger(long calmNanos) {
        if (isResting) {
            next(calmNanos);
        }
    }

    /** Plans the first tick after this time, in which nothing can be due. */
    private void after(long restNanos) {
        long nowNanos = loop.nowNanos();
        long period = Math.max(5, Math.min(100, TimeUnit.NANOSECONDS.toMillis(lease.timeoutNanos()) / 12));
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
