package io.grove.server.watch;

import io.grove.tree.ZnodePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event for one sink (client stream).
 *
 * @param zxid the write that caused it; for {@link WatchEventType#RESYNC} the zxid from which on no event is missing
 * @param type what happened
 * @param path the znode; for {@link WatchEventType#RESYNC} the watched path
 * @param watchIds the watches of this sink that match it
 * @param node the znode after that write, if one of the watches requests it and it exists, is readable, and is still
 *     kept
 */
public record WatchEvent(
        long zxid,
        WatchEventType type,
        ZnodePath path,
        List<Long> watchIds,
        @Nullable EventNode node) {
    static final long REFERENCE_BYTES = 4;

    private static final long EVENT_BYTES = 48;
    private static final long WATCH_ID_BYTES = 24;
    private static final long NODE_BYTES = 112;

    /** Copies the list. */
    public WatchEvent {
        watchIds = List.copyOf(watchIds);
    }

    /** The event's estimated size without the znode. The size is similar on the heap and on the wire. */
    public long bytes() {
        return EVENT_BYTES + path.length() + WATCH_ID_BYTES * watchIds.size();
    }

    /** The event's estimated size with the znode. */
    public long bytesWithNode() {
        byte[] data = node == null ? null : node.data();
        return objectBytes() + path.length() + (data == null ? 0 : data.length);
    }

    /** The event's estimated size without its path and data, which other events may share. */
    long objectBytes() {
        return EVENT_BYTES + WATCH_ID_BYTES * watchIds.size() + (node == null ? 0 : NODE_BYTES);
    }

    /** What the event adds to each list that has it. An event without watch ids is the same object in all lists. */
    long listedBytes() {
        return REFERENCE_BYTES + (watchIds.isEmpty() ? 0 : objectBytes());
    }

    /** A RESYNC event for all watches of a sink without watch ids. */
    static WatchEvent resyncOfAll(long zxid) {
        return new WatchEvent(zxid, WatchEventType.RESYNC, ZnodePath.ROOT, List.of(), null);
    }

    /** A RESYNC event for one watch. */
    static WatchEvent resync(long zxid, Watch watch) {
        return new WatchEvent(zxid, WatchEventType.RESYNC, watch.path(), List.of(watch.id()), null);
    }
}
