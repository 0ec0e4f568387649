package io.grove.server.watch;

import io.grove.tree.Znode;
import org.jspecify.annotations.Nullable;

/** The events for which a watch waits. One-shot watches end with their first event. */
public enum WatchMode {
    /** The znode's data is set, or it is deleted. */
    ONE_SHOT_DATA,
    /** The znode is created, its data is set, or it is deleted. */
    ONE_SHOT_EXISTS,
    /** A child is created or deleted, or the znode itself is deleted. */
    ONE_SHOT_CHILDREN,
    /** Every event of the znode, also after it was deleted and created again. */
    PERSISTENT,
    /** Every creation, deletion and setting of data of the znode and its descendants. */
    PERSISTENT_RECURSIVE;

    /** Whether the watch ends with its first event. */
    public boolean isOneShot() {
        return this == ONE_SHOT_DATA || this == ONE_SHOT_EXISTS || this == ONE_SHOT_CHILDREN;
    }

    /**
     * The event that a one-shot watch has missed, as far as the znode's state shows: a znode that was deleted and
     * recreated counts as changed.
     *
     * @param znode the current znode, null if it does not exist
     * @param seenZxid the client has seen all events up to this zxid
     * @return null when the watch has missed nothing
     */
    @Nullable WatchEventType missed(@Nullable Znode znode, long seenZxid) {
        if (this == ONE_SHOT_EXISTS) {
            return znode == null ? null : WatchEventType.NODE_CREATED;
        }
        if (znode == null) {
            return WatchEventType.NODE_DELETED;
        }
        if (this == ONE_SHOT_DATA) {
            return znode.stat().mzxid() > seenZxid ? WatchEventType.NODE_DATA_CHANGED : null;
        }
        return znode.stat().pzxid() > seenZxid ? WatchEventType.NODE_CHILDREN_CHANGED : null;
    }

    /** Whether this watch waits for an event of this type at the watched path itself. */
    boolean awaits(WatchEventType type) {
        return switch (type) {
            case NODE_CREATED -> this == ONE_SHOT_EXISTS || this == PERSISTENT || this == PERSISTENT_RECURSIVE;
            case NODE_DELETED -> true;
            case NODE_DATA_CHANGED -> this != ONE_SHOT_CHILDREN;
            case NODE_CHILDREN_CHANGED -> this == ONE_SHOT_CHILDREN || this == PERSISTENT;
            case NODE_TURN -> false;
            case RESYNC -> true;
        };
    }
}
