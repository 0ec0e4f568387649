package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * When each znode with changes in the history was last changed. Most watches that resume have missed nothing, and this
 * shows it without a search. Guarded by the state lock.
 */
final class LastChanges {
    private final Map<ZnodePath, Long> zxids = new HashMap<>();

    /** Adds the changes of a command; zxids come in order. */
    void record(long zxid, List<Change> changes) {
        for (Change change : changes) {
            zxids.put(change.path(), zxid);
            if (change instanceof Change.OfChildren) {
                zxids.put(change.path().parent(), zxid);
            }
        }
    }

    /** Removes changes that leave the history. */
    void forget(long zxid, List<Change> changes) {
        for (Change change : changes) {
            zxids.remove(change.path(), zxid);
            if (change instanceof Change.OfChildren) {
                zxids.remove(change.path().parent(), zxid);
            }
        }
    }

    /** Whether the watch may wait for a change after a zxid; changes of whole subtrees are not distinguished. */
    boolean hasAfter(long zxid, Watch watch) {
        return watch.mode() == WatchMode.PERSISTENT_RECURSIVE || zxids.getOrDefault(watch.path(), 0L) > zxid;
    }
}
