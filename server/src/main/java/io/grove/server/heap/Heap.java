package io.grove.server.heap;

/** What {@link HeapSizing} needs of the Java VM. */
interface Heap {
    /** Bytes that were allocated since the last call. */
    long takeAllocatedBytes();

    /** Bytes in use, garbage included. */
    long usedBytes();

    /** From its next cycle on, the collector has the whole heap. */
    void keepWhole();

    /** The collector works beside the member although there is no need, and releases what it frees. */
    void beginShrinking();

    /** Stops the member for a complete collection. */
    void compact();

    /** Ends the needless collections, and releases the free memory outside of the heap. */
    void endShrinking();
}
