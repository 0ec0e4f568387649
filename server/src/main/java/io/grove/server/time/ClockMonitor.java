package io.grove.server.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts jumps of the machine's clock: it was set, or the machine was suspended. Used by one thread. */
public final class ClockMonitor {
    // The logger's name differs from the class name, because operators already know it.
    private static final Logger LOG = LoggerFactory.getLogger(ClockMonitor.class);

    private static final long JUMP_MIN_MS = 1_000;
    /** If the wall clock and the monotonic clock are read further apart than this, the comparison is skipped. */
    private static final long READ_GAP_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Ticker ticker;
    private long differenceMs;
    private final AtomicInteger jumps = new AtomicInteger();

    /** Creates a monitor that starts now. */
    public ClockMonitor(Ticker ticker) {
        this.ticker = ticker;
        differenceMs = ticker.wallMillis() - TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
    }

    /**
     * Compares the wall clock with the monotonic clock. To be called regularly, so that drift stays small between two
     * calls.
     */
    public void check() {
        long nanos = ticker.nanos();
        long nowMs = ticker.wallMillis() - TimeUnit.NANOSECONDS.toMillis(nanos);
        if (ticker.nanos() - nanos > READ_GAP_MAX_NANOS) {
            return;
        }
        long jumpMs = nowMs - differenceMs;
        differenceMs = nowMs;
        if (Math.abs(jumpMs) >= JUMP_MIN_MS) {
            jumps.incrementAndGet();
            LOG.warn("event=clock_jumped ms={}", jumpMs);
        }
    }

    /** Number of jumps. */
    public int jumps() {
        return jumps.get();
    }
}
