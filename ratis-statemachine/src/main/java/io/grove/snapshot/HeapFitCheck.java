package io.grove.snapshot;

/**
 * Notices that a growing state does not fit into the heap, before the Java VM ends the process without advice. A state
 * of up to a quarter of the heap always fits. For a larger one the collector is asked: the footprint is rather too
 * large, and must not lock out data that an earlier version could open. One instance follows one state, on one thread.
 */
public final class HeapFitCheck {
    private static final long MIB = 1 << 20;

    /** The heap is checked each time that the state has grown by this part of it. */
    private static final int STEPS = 64;

    /** What a member needs beside its state when it is idle. */
    private static final long MEMBER_BYTES = 96 * MIB;

    /** What has to stay free, at least, so that the rest of a snapshot or of the log can be measured. */
    private static final long FREE_BYTES_MIN = 24 * MIB;

    private final long heapBytes = Runtime.getRuntime().maxMemory();
    private final long usedMax = heapBytes - Math.max(FREE_BYTES_MIN, heapBytes / 16);
    private long checkedBytes = heapBytes / 4;

    /** Whether the heap has room for a state that has grown to this footprint, and for a little more. */
    public boolean fits(long stateBytes) {
        if (stateBytes <= checkedBytes) {
            return true;
        }
        checkedBytes = stateBytes + heapBytes / STEPS;
        if (usedBytes() > usedMax) {
            System.gc();
        }
        return usedBytes() <= usedMax;
    }

    /** Whether a state of this footprint leaves less of the heap than a member wants beside it. It may still fit. */
    public boolean isTight(long stateBytes) {
        return stateBytes + MEMBER_BYTES > usedMax;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** One line that names the heap for a state of this footprint. It has room to install a snapshot, too. */
    public String advice(long stateBytes) {
        long neededMib = Math.max(2 * stateBytes + MEMBER_BYTES, heapBytes + MEMBER_BYTES) / MIB;
        return "the heap of " + heapBytes / MIB + " MiB is too small for a state of up to " + stateBytes / MIB
                + " MiB: set GROVE_HEAP=" + neededMib + "m or more";
    }
}
