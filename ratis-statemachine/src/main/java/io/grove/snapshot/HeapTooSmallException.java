package io.grove.snapshot;

import java.io.IOException;

/** A snapshot does not fit into the heap. That says nothing against the file. The message names the heap it needs. */
public final class HeapTooSmallException extends IOException {
    private final long stateBytes;

    /** With a line for people, and the footprint of the state. */
    public HeapTooSmallException(String message, long stateBytes) {
        super(message);
        this.stateBytes = stateBytes;
    }

    /** The footprint of the state in the snapshot. */
    public long stateBytes() {
        return stateBytes;
    }
}
