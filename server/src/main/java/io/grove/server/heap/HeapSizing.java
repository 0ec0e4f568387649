package io.grove.server.heap;

import io.grove.server.time.ThreadScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the collector the whole heap under load, and returns memory to the system when the member is idle. By default
 * G1 does neither: it shrinks the heap during startup, then pauses six times as often, and keeps its pages when idle.
 *
 * <p>Shrinking costs a few pauses, and growing costs page faults. So a member whose load comes back soon waits twice as
 * long the next time. One thread calls {@link #tick}, once a second.
 */
public final class HeapSizing {
    static final int SHRINK_DELAY_MIN_S = 30;
    static final int SHRINK_DELAY_MAX_S = 16 * 60;
    static final int SHRINKING_S = 10;

    /** An idle period of this length justifies the cost of shrinking. */
    static final int LONG_IDLE_S = 10 * 60;

    /** The allocation rate from which a second counts as busy: about a hundred sequential writes per second. */
    static final long BUSY_BYTES_PER_S = 2 << 20;

    /**
     * The consecutive busy seconds that count as load. One is not enough, because a metrics scrape may allocate as
     * much.
     */
    private static final int BUSY_S = 2;

    /**
     * The allocation rate from which the full collection is postponed, because clients would notice its pause: about 25
     * sequential writes per second.
     */
    static final long IN_USE_BYTES_PER_S = 512 << 10;

    /** The consecutive seconds below that rate before the full collection. One could be a gap between bursts. */
    private static final int QUIET_S = 3;

    /** A full collection is due only if at most this much is in use after shrinking. It then takes about 0.1 s. */
    static final long COMPACTED_BYTES_MAX = 80 << 20;

    /**
     * A postponed full collection is dropped if more than this is in use. The margin allows for the garbage of light
     * load, but not for a state that has grown so much that the pause could cause an election.
     */
    private static final long POSTPONED_BYTES_MAX = 2 * COMPACTED_BYTES_MAX;

    private static final Logger LOG = LoggerFactory.getLogger(HeapSizing.class);

    private final Heap heap;
    private int shrinkDelaySeconds = SHRINK_DELAY_MIN_S;
    private int busySeconds;
    private int quietSeconds;
    private long idleSeconds;
    private boolean hasShrunk;
    private boolean isCompactionDue;

    HeapSizing(Heap heap) {
        this.heap = heap;
        heap.keepWhole();
    }

    /**
     * Sizes the heap of this process from now on, unless its user has chosen another collector or set the heap sizing
     * flags.
     */
    public static void start() {
        G1Heap.unlessConfigured()
                .ifPresent(heap -> new ThreadScheduler("grove-heap").repeat(new HeapSizing(heap)::tick, 1_000));
    }

    void tick() {
        long allocatedBytes = heap.takeAllocatedBytes();
        busySeconds = allocatedBytes < BUSY_BYTES_PER_S ? 0 : Math.min(BUSY_S, busySeconds + 1);
        quietSeconds = allocatedBytes < IN_USE_BYTES_PER_S ? Math.min(QUIET_S, quietSeconds + 1) : 0;
        if (busySeconds == BUSY_S) {
            if (idleSeconds >= shrinkDelaySeconds) {
                grow();
            }
            idleSeconds = 0;
            return;
        }
        if (++idleSeconds == shrinkDelaySeconds) {
            heap.beginShrinking();
        }
        boolean endsShrinking = idleSeconds == shrinkDelaySeconds + SHRINKING_S;
        isCompactionDue |= endsShrinking && heap.usedBytes() <= COMPACTED_BYTES_MAX;
        if (isCompactionDue && quietSeconds == QUIET_S) {
            isCompactionDue = false;
            if (heap.usedBytes() <= POSTPONED_BYTES_MAX) {
                heap.compact();
            }
        }
        if (endsShrinking) {
            heap.endShrinking();
            LOG.debug("event=memory_returned heap_used_bytes={}", heap.usedBytes());
        }
    }

    private void grow() {
        heap.keepWhole();
        isCompactionDue = false;
        // The first idle period follows startup, and so reveals nothing about the load.
        boolean wasPremature = hasShrunk && idleSeconds < shrinkDelaySeconds + LONG_IDLE_S;
        shrinkDelaySeconds = wasPremature ? Math.min(SHRINK_DELAY_MAX_S, 2 * shrinkDelaySeconds) : SHRINK_DELAY_MIN_S;
        hasShrunk = true;
    }
}
