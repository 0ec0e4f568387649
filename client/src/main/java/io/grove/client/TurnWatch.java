package io.grove.client;

/**
 * A watch for the turn of a new sequential znode among those that were created with the same path. With ephemerals that
 * is a lock without further reads: create one, wait for its turn, delete it.
 *
 * <p>If the member knows such watches, the listener gets CREATED before the future of the creation completes, and TURN
 * once it is the turn of the znode, which may be immediately. The watch ends with DELETED, or with RESYNC when the
 * connection breaks or events may be missing: from then on read the children. Without CREATED there is no watch, and
 * the children have to be read from the beginning. That is also so for the contender of a lock or election when the
 * queue may have contenders with other names or of another kind.
 *
 * @param places it is the turn of a znode when fewer than this number are before it, 1 to 1,000; 1 means the first
 * @param listener receives the events
 */
public record TurnWatch(int places, WatchListener listener) {
    private static final int PLACES_MAX = 1_000;

    /** Throws {@link IllegalArgumentException} when {@code places} is out of range. */
    public TurnWatch {
        if (places < 1 || places > PLACES_MAX) {
            throw new IllegalArgumentException("places " + places + " is not within 1 to " + PLACES_MAX);
        }
    }
}
