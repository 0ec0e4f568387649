package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.tree.ZnodePath;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The znodes that some persistent and recursive watches cover together, without overlaps. Immutable. */
final class WatchScope {
    private final Set<ZnodePath> persistent = new HashSet<>();

    /** The outermost recursive watches. A key ends with a slash, so that the keys of a subtree are adjacent. */
    private final NavigableMap<String, ZnodePath> subtrees = new TreeMap<>();

    WatchScope(List<Watch> watches) {
        NavigableMap<String, ZnodePath> recursive = new TreeMap<>();
        for (Watch watch : watches) {
            if (watch.mode() == WatchMode.PERSISTENT_RECURSIVE) {
                recursive.put(key(watch.path()), watch.path());
            } else {
                persistent.add(watch.path());
            }
        }
        recursive.forEach((key, path) -> {
            if (!isInSubtree(path)) {
                subtrees.put(key, path);
            }
        });
    }

    private static String key(ZnodePath path) {
        return path.isRoot() ? "/" : path.value() + "/";
    }

    /** The paths of the watches that are not recursive. */
    Set<ZnodePath> persistent() {
        return persistent;
    }

    /** The top znodes of the watched subtrees. */
    Collection<ZnodePath> subtrees() {
        return subtrees.values();
    }

    boolean isInSubtree(ZnodePath path) {
        Map.Entry<String, ZnodePath> before = subtrees.isEmpty() ? null : subtrees.floorEntry(key(path));
        return before != null && path.isWithin(before.getValue());
    }

    /** Whether one of the watches waits for this event. */
    boolean awaits(WatchableChange watchable) {
        return watchable.type() != WatchEventType.RESYNC
                && (persistent.contains(watchable.path())
                        || (watchable.type() != WatchEventType.NODE_CHILDREN_CHANGED && isInSubtree(watchable.path())));
    }

    /** Whether one of the watches may wait for an event of this change. */
    boolean concerns(Change change) {
        return persistent.contains(change.path())
                || isInSubtree(change.path())
                || (change instanceof Change.OfChildren
                        && !persistent.isEmpty()
                        && persistent.contains(change.path().parent()));
    }
}
