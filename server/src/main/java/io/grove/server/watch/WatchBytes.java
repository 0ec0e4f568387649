package io.grove.server.watch;

import io.grove.tree.ZnodePath;

/** Heap sizes of the objects in a {@link WatchTable}, for a JVM with compressed references. */
public final class WatchBytes {
    /** A {@link Watcher} with its empty collections and its index entries. */
    static final long WATCHER = 232;
    /** A {@link NumberedWatch} with its {@link Watch} and its entry in the index by id. */
    static final long NUMBERED_WATCH = 136;

    private static final long FILTER = 64;
    private static final long QUEUE_HEAD = 160;
    /** A {@link WatchedPath} with its index entries. */
    private static final long PATH_ENTRY = 94;
    /** A {@link ZnodePath} and its string, without the array. */
    private static final long PATH_OBJECTS = 40;

    private static final long ARRAY_HEADER = 16;
    private static final char LATIN_1_MAX = 0xFF;
    /** One entry in each of two sparse {@link SlotSet}s, with their spare capacity. */
    static final long SPARSE_WATCH = 10;

    /** A {@link SlotSet} before it has grown. */
    static final int SMALLEST_SET = Math.toIntExact(new SlotSet().bytes());

    private WatchBytes() {}

    /** The size of a watched path without its watches. */
    static long ofPath(ZnodePath path) {
        return PATH_ENTRY + PATH_OBJECTS + ofText(path.value());
    }

    /** The size of a watch with an id, without its path. */
    static long ofNumbered(Watch watch) {
        QueueHead head = watch.head();
        return NUMBERED_WATCH
                + (watch.filter().equals(WatchFilter.NONE) ? 0 : FILTER)
                + (head == null ? 0 : QUEUE_HEAD + ofText(head.queue().value()) + ofText(head.prefix()));
    }

    private static long ofText(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LATIN_1_MAX) {
                return ofArray(2L * text.length());
            }
        }
        return ofArray(text.length());
    }

    static long ofArray(long contentBytes) {
        return (ARRAY_HEADER + contentBytes + 7) & ~7L;
    }

    /**
     * An estimate of the memory that one member needs for the watches of ZooKeeper clients.
     *
     * @param paths the number of distinct watched paths; if unknown, the smaller of the numbers of watches and znodes
     * @param pathBytes the mean length of a path
     */
    public static long estimate(long watches, long paths, long pathBytes, long clients) {
        long ofPath = PATH_ENTRY + PATH_OBJECTS + ofArray(pathBytes) + SMALLEST_SET;
        // The size of the slot sets that link paths and clients. Dense sets are bit sets, with one bit for each pair of
        // a path and a client in both directions, which caps the size.
        long ofSets = Math.min(watches * SPARSE_WATCH, paths * clients);
        return paths * ofPath + clients * WATCHER + ofSets;
    }
}
