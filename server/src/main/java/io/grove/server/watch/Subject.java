package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an event is about: a znode itself, or its children. */
record Subject(ZnodePath path, boolean isChildren) {
    static Subject of(WatchEventType type, ZnodePath path) {
        return new Subject(path, type == WatchEventType.NODE_CHILDREN_CHANGED);
    }

    static Subject of(WatchEvent event) {
        return of(event.type(), event.path());
    }

    /** The event that describes how a znode has changed after a zxid; null if it has not, or is unreadable. */
    @Nullable WatchEvent visibleChangeAfter(long zxid, Znode znode, Access access) {
        WatchEvent event = changeAfter(zxid, znode);
        return event != null && new WatchableChange(event.type(), path, znode.acl()).isVisibleTo(access) ? event : null;
    }

    private @Nullable WatchEvent changeAfter(long zxid, Znode znode) {
        if (isChildren) {
            return znode.pzxid() > zxid && (znode.pzxid() > znode.czxid() || znode.descendants() > 0)
                    ? event(WatchEventType.NODE_CHILDREN_CHANGED, znode.pzxid())
                    : null;
        }
        if (znode.czxid() > zxid) {
            return event(WatchEventType.NODE_CREATED, znode.czxid());
        }
        return znode.mzxid() > zxid ? event(WatchEventType.NODE_DATA_CHANGED, znode.mzxid()) : null;
    }

    WatchEvent event(WatchEventType type, long zxid) {
        return new WatchEvent(zxid, type, path, List.of(), null);
    }
}
