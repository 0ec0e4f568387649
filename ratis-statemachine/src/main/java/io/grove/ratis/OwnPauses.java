package io.grove.ratis;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notices that this process has not run for a while. The other members' silence during that time says nothing about
 * them. One thread calls {@link #tick}, several times a second; any thread may call {@link #recentMs}.
 */
final class OwnPauses {
    /** A longer gap between two ticks is a pause. */
    private static final long GAP_MS = 500;

    private final LongSupplier clockNanos;
    private final long recentForMs;
    private long tickedMs;
    private long pauseMs;
    private long pauseEndedMs;

    /** A pause is reported for {@code recentForMs} after its end, in which the other members can be heard again. */
    OwnPauses(LongSupplier clockNanos, long recentForMs) {
        this.clockNanos = clockNanos;
        this.recentForMs = recentForMs;
        this.tickedMs = nowMs();
    }

    synchronized void tick() {
        long nowMs = nowMs();
        if (nowMs - tickedMs > GAP_MS) {
            pauseMs = nowMs - tickedMs;
            pauseEndedMs = nowMs;
        }
        tickedMs = nowMs;
    }

    /** The length of a pause that has just ended, even if no tick has noticed it yet; otherwise 0. */
    synchronized long recentMs() {
        long nowMs = nowMs();
        if (nowMs - tickedMs > GAP_MS) {
            return nowMs - tickedMs;
        }
        return nowMs - pauseEndedMs <= recentForMs ? pauseMs : 0;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clockNanos.getAsLong());
    }
}
