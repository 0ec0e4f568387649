package io.grove.server.watch;

import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watches at one path. A watch without an id is stored only as its {@link Watcher}'s slot number, in one set per
 * watch mode. As in ZooKeeper, watches from {@code exists} and {@code getData} share a set.
 */
final class WatchedPath {
    /** The watch modes for which a path keeps a set of watchers. */
    static final List<WatchMode> SET_MODES = List.of(
            WatchMode.ONE_SHOT_EXISTS,
            WatchMode.ONE_SHOT_CHILDREN,
            WatchMode.PERSISTENT,
            WatchMode.PERSISTENT_RECURSIVE);

    final int slot;
    final ZnodePath path;
    private final int pathBytes;

    // The watchers with a data or exists watch; null instead of empty. One field per mode takes less memory than a map.
    private @Nullable SlotSet data;
    private @Nullable SlotSet children;
    private @Nullable SlotSet persistent;
    private @Nullable SlotSet recursive;

    private @Nullable NumberedWatch oldest;

    /** The size with which the path is recorded in the sketch of the watched paths. */
    int sketchedBytes;

    WatchedPath(int slot, ZnodePath path) {
        this.slot = slot;
        this.path = path;
        this.pathBytes = Math.toIntExact(WatchBytes.ofPath(path));
    }

    boolean has(WatchMode mode, Watcher watcher) {
        SlotSet watchers = watchers(mode);
        return watchers != null && watchers.contains(watcher.slot);
    }

    /** Whether a watcher has a watch without an id here. */
    boolean has(Watcher watcher) {
        for (WatchMode mode : SET_MODES) {
            if (has(mode, watcher)) {
                return true;
            }
        }
        return false;
    }

    void add(WatchMode mode, Watcher watcher) {
        SlotSet watchers = Objects.requireNonNullElseGet(watchers(mode), SlotSet::new);
        watchers.add(watcher.slot);
        replace(mode, watchers);
    }

    void remove(WatchMode mode, Watcher watcher) {
        SlotSet watchers = watchers(mode);
        if (watchers != null && watchers.remove(watcher.slot) && watchers.isEmpty()) {
            replace(mode, null);
        }
    }

    /** Removes all watches of a mode that have no id. */
    void clear(WatchMode mode) {
        replace(mode, null);
    }

    @Nullable SlotSet watchers(WatchMode mode) {
        return switch (mode) {
            case ONE_SHOT_DATA, ONE_SHOT_EXISTS -> data;
            case ONE_SHOT_CHILDREN -> children;
            case PERSISTENT -> persistent;
            case PERSISTENT_RECURSIVE -> recursive;
        };
    }

    private void replace(WatchMode mode, @Nullable SlotSet watchers) {
        switch (mode) {
            case ONE_SHOT_DATA, ONE_SHOT_EXISTS -> data = watchers;
            case ONE_SHOT_CHILDREN -> children = watchers;
            case PERSISTENT -> persistent = watchers;
            case PERSISTENT_RECURSIVE -> recursive = watchers;
        }
    }

    void add(NumberedWatch watch) {
        if (oldest == null) {
            oldest = watch;
            return;
        }
        watch.next = oldest;
        watch.previous = oldest.previous;
        watch.previous.next = watch;
        oldest.previous = watch;
    }

    void remove(NumberedWatch watch) {
        watch.previous.next = watch.next;
        watch.next.previous = watch.previous;
        if (watch == oldest) {
            oldest = watch.next == watch ? null : watch.next;
        }
    }

    /** Visits the watches with ids, oldest first. The visitor must not add or remove any. */
    void forEachNumbered(Consumer<NumberedWatch> visitor) {
        for (NumberedWatch watch = oldest; watch != null; watch = watch.next == oldest ? null : watch.next) {
            visitor.accept(watch);
        }
    }

    /** The slot of the one watcher that is charged for {@link #bytes}; -1 if the path has no watch. */
    int chargedWatcher() {
        if (oldest != null) {
            return oldest.watcher.slot;
        }
        for (WatchMode mode : SET_MODES) {
            SlotSet watchers = watchers(mode);
            if (watchers != null) {
                return watchers.first();
            }
        }
        return -1;
    }

    /** The size of the path and its sets. */
    long bytes() {
        return pathBytes + bytes(data) + bytes(children) + bytes(persistent) + bytes(recursive);
    }

    /** The part of {@link #bytes} that does not depend on the number of watchers; 0 if the path has no watch. */
    int fixedBytes() {
        int sets = 0;
        for (WatchMode mode : SET_MODES) {
            sets += watchers(mode) == null ? 0 : 1;
        }
        return sets == 0 && oldest == null ? 0 : pathBytes + sets * WatchBytes.SMALLEST_SET;
    }

    private static long bytes(@Nullable SlotSet set) {
        return set == null ? 0 : set.bytes();
    }
}
