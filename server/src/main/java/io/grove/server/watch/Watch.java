package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.tree.Acl;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One watch of one sink (a client's stream).
 *
 * @param id chosen by the client and unique within its sink, or {@link #NO_ID}
 * @param path the watched znode
 * @param mode the events that it waits for
 * @param filter the part of these events that the client wants
 * @param head for a lock queue watch, the head of the queue that the znode has to reach; otherwise null
 */
public record Watch(
        long id,
        ZnodePath path,
        WatchMode mode,
        WatchFilter filter,
        @Nullable QueueHead head) {
    /** The id of all watches of a sink that does not {@linkplain WatchSink#numbersWatches number} them. */
    public static final long NO_ID = 0;

    private static final WatchFilter DELETION =
            new WatchFilter(Set.of(WatchEventType.NODE_DELETED), OptionalInt.empty(), false, false);

    /** A watch that is not a lock queue watch. */
    public Watch(long id, ZnodePath path, WatchMode mode, WatchFilter filter) {
        this(id, path, mode, filter, null);
    }

    /** A watch without a filter. */
    public Watch(long id, ZnodePath path, WatchMode mode) {
        this(id, path, mode, WatchFilter.NONE);
    }

    /** A queue watch: waits until a znode reaches the head of its queue, or is deleted. */
    public static Watch ofQueueHead(long id, ZnodePath path, QueueHead head) {
        return new Watch(id, path, WatchMode.ONE_SHOT_DATA, DELETION, head);
    }

    /** Waits only for the deletion of a znode. */
    public static Watch ofDeletion(long id, ZnodePath path) {
        return new Watch(id, path, WatchMode.ONE_SHOT_DATA, DELETION);
    }

    /** Why the policy withholds this watch's events from a caller; null if it does not. */
    public @Nullable Denial denial(Access access) {
        boolean isOfMetadata = mode == WatchMode.ONE_SHOT_EXISTS || mode == WatchMode.ONE_SHOT_DATA;
        return isOfMetadata && head == null ? access.existsDenial(path) : access.ungranted(Permission.READ, path);
    }

    /**
     * The event that this one-shot watch has missed after a zxid, according to the tree; null if there is none, or if
     * the caller may not receive it. A missing znode has no ACL, so only the policy can hide that it is missing.
     */
    public @Nullable WatchEventType missed(ZnodeTree tree, Access access, long seenZxid) {
        Znode znode = tree.find(path);
        WatchEventType type = mode.missed(znode, seenZxid);
        Acl acl = znode == null ? Acl.OPEN : znode.acl();
        return type != null && new WatchableChange(type, path, acl).isVisibleTo(access) ? type : null;
    }

    /** Whether this event matches the watch. */
    boolean awaits(WatchableChange watchable) {
        WatchEventType type = watchable.type();
        if (type == WatchEventType.RESYNC) {
            // Here RESYNC reports an ACL change. Only client caches need to know of it, and they watch a subtree with
            // its data.
            return mode == WatchMode.PERSISTENT_RECURSIVE
                    && filter.withData()
                    && watchable.path().isWithin(path)
                    && filter.passes(type, path, watchable.path());
        }
        boolean isOwn = watchable.path().equals(path) && mode.awaits(type);
        boolean isBelow = mode == WatchMode.PERSISTENT_RECURSIVE
                && type != WatchEventType.NODE_CHILDREN_CHANGED
                && watchable.path().isWithin(path);
        return (isOwn || isBelow) && filter.passes(type, path, watchable.path());
    }
}
