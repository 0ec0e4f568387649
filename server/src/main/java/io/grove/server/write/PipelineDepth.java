package io.grove.server.write;

import java.util.concurrent.TimeUnit;

/**
 * How many exchanges with other members, such as log entries or read rounds, are worth overlapping. On one machine, an
 * exchange is mostly CPU time, and it pays to batch the next requests until it ends. Between zones it is mostly network
 * and disk latency, and the next requests should not wait.
 *
 * <p>The depth follows the shortest recent exchange. Only exchanges that began alone age that minimum: otherwise an
 * overloaded member would take its own queue for distance, and stop batching. Not thread-safe.
 */
public final class PipelineDepth {
    public static final int MAX = 64;

    /** An exchange takes up to this long on one machine. */
    private static final long LOCAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Roughly the CPU time of an exchange on all members together. */
    private static final long SPACING_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

    private static final int SAMPLES_PER_PERIOD = 8;

    private long shortestNanos = Long.MAX_VALUE;
    private long shortestBeforeNanos = Long.MAX_VALUE;
    private int samples;
    private int depth;

    /** An exchange has ended; {@code wasAlone} says whether no other was in flight when it began. */
    public void record(long nanos, boolean wasAlone) {
        if (wasAlone && ++samples == SAMPLES_PER_PERIOD) {
            samples = 0;
            shortestBeforeNanos = shortestNanos;
            shortestNanos = Long.MAX_VALUE;
        }
        shortestNanos = Math.min(shortestNanos, nanos);
        long waitingNanos = Math.min(shortestNanos, shortestBeforeNanos) - LOCAL_NANOS;
        depth = (int) Math.max(0, Math.min(MAX, waitingNanos / SPACING_NANOS));
    }

    /** The number of exchanges that may be in flight without batching; 0 on one machine. */
    public int get() {
        return depth;
    }
}
