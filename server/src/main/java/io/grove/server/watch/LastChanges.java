package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.server.watch.RecentChanges.Kept;
import io.grove.tree.Acl;
import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When each znode with changes in the history was last changed. Most watches that resume have missed nothing, and this
 * shows it without a search. It also has each znode's last ACL change. Guarded by the state lock.
 */
final class LastChanges {
    private final Map<ZnodePath, Last> byPath = new HashMap<>();

    private static final class Last {
        private long zxid;
        private @Nullable Kept kept;
        private long aclZxid;
        private Acl acl = Acl.OPEN;
    }

    /**
     * Adds a change; zxids come in order.
     *
     * @return the object for the history to keep. The znode's last change is reused if it is equal, so that repeated
     *     writes leave nothing for the garbage collector to copy
     */
    Kept record(long zxid, Change change, int index) {
        if (change instanceof Change.OfChildren) {
            touch(change.path().parent(), zxid);
        }
        Last last = touch(change.path(), zxid);
        if (change instanceof Change.AclChanged) {
            last.aclZxid = zxid;
            last.acl = change.acl();
        }
        Kept kept = last.kept;
        if (kept == null || kept.index() != index || !kept.change().equals(change)) {
            kept = new Kept(change, index);
            last.kept = kept;
        }
        return kept;
    }

    private Last touch(ZnodePath path, long zxid) {
        Last last = byPath.computeIfAbsent(path, first -> new Last());
        last.zxid = zxid;
        return last;
    }

    /** Removes a change that leaves the history. */
    void forget(long zxid, Change change) {
        forget(zxid, change.path());
        if (change instanceof Change.OfChildren) {
            forget(zxid, change.path().parent());
        }
    }

    private void forget(long zxid, ZnodePath path) {
        Last last = byPath.get(path);
        if (last != null && last.zxid == zxid) {
            byPath.remove(path);
        }
    }

    /** The ACL that was last set at a path, if that happened after this zxid; otherwise the open ACL. */
    Acl aclSetAfter(long zxid, ZnodePath path) {
        Last last = byPath.get(path);
        return last != null && last.aclZxid > zxid ? last.acl : Acl.OPEN;
    }

    /**
     * Whether the watch may have missed a change after a zxid; always true for a recursive watch, because subtrees are
     * not tracked.
     */
    boolean hasAfter(long zxid, Watch watch) {
        Last last = byPath.get(watch.path());
        return watch.mode() == WatchMode.PERSISTENT_RECURSIVE || (last != null && last.zxid > zxid);
    }
}
