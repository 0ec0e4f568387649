package io.grove.server.watch;

import io.grove.tree.ZnodePath;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores watches by path and by sink (client stream), and charges their sinks for the memory. Each path is stored once.
 * One of its watchers is charged for it, so the charges add up to the heap that is in use. Guarded by the state lock.
 */
final class WatchIndex {
    private final Map<ZnodePath, WatchedPath> byPath = new HashMap<>();
    /** In the order in which the sinks arrived, so that a simulation is repeatable. */
    private final Map<WatchSink, Watcher> bySink = new LinkedHashMap<>();

    private final Slots<WatchedPath> paths = new Slots<>();
    private final Slots<Watcher> watchers = new Slots<>();
    private final WatchUsage usage;

    WatchIndex(WatchUsage usage) {
        this.usage = usage;
    }

    @Nullable WatchedPath find(ZnodePath path) {
        return byPath.get(path);
    }

    @Nullable Watcher find(WatchSink sink) {
        return bySink.get(sink);
    }

    WatchedPath path(int slot) {
        return paths.get(slot);
    }

    Watcher watcher(int slot) {
        return watchers.get(slot);
    }

    int pathCount() {
        return byPath.size();
    }

    List<WatchSink> sinks() {
        return List.copyOf(bySink.keySet());
    }

    /** Adds a watch that the sink does not have yet. */
    void add(WatchSink sink, Watch watch) {
        Watcher watcher = bySink.computeIfAbsent(sink, this::newWatcher);
        WatchedPath at = byPath.computeIfAbsent(watch.path(), path -> paths.add(slot -> new WatchedPath(slot, path)));
        int chargedBefore = at.chargedWatcher();
        long bytesBefore = at.bytes();
        if (sink.numbersWatches()) {
            NumberedWatch numbered = new NumberedWatch(watcher, sharingObjects(watch, at));
            watcher.numbered.put(watch.id(), numbered);
            at.add(numbered);
            usage.charge(watcher, 1, WatchBytes.ofNumbered(watch));
        } else {
            long setBytes = watcher.paths.bytes();
            watcher.paths.add(at.slot);
            at.add(watch.mode(), watcher);
            usage.charge(watcher, 1, watcher.paths.bytes() - setBytes);
        }
        changed(at, chargedBefore, bytesBefore);
    }

    private Watcher newWatcher(WatchSink sink) {
        Watcher watcher = watchers.add(slot -> new Watcher(slot, sink));
        usage.charge(watcher, 0, WatchBytes.WATCHER);
        return watcher;
    }

    private static Watch sharingObjects(Watch watch, WatchedPath at) {
        WatchFilter filter = watch.filter().equals(WatchFilter.NONE) ? WatchFilter.NONE : watch.filter();
        return new Watch(watch.id(), at.path, watch.mode(), filter, watch.head());
    }

    /** Removes a watch that the sink has. */
    void remove(WatchSink sink, Watch watch) {
        Watcher watcher = Objects.requireNonNull(find(sink));
        WatchedPath at = Objects.requireNonNull(find(watch.path()));
        int chargedBefore = at.chargedWatcher();
        long bytesBefore = at.bytes();
        if (sink.numbersWatches()) {
            at.remove(watcher.removeNumbered(watch.id()));
            usage.charge(watcher, -1, -WatchBytes.ofNumbered(watch));
        } else {
            at.remove(watch.mode(), watcher);
            removedFromSet(at, watcher);
        }
        changed(at, chargedBefore, bytesBefore);
        dropIfEmpty(watcher);
    }

    /** Removes all watches without ids that have this mode at a path. */
    void clear(WatchedPath at, WatchMode mode) {
        int[] slots = Objects.requireNonNull(at.watchers(mode)).toArray();
        int chargedBefore = at.chargedWatcher();
        long bytesBefore = at.bytes();
        at.clear(mode);
        changed(at, chargedBefore, bytesBefore);
        for (int slot : slots) {
            Watcher watcher = watcher(slot);
            removedFromSet(at, watcher);
            dropIfEmpty(watcher);
        }
    }

    private void removedFromSet(WatchedPath at, Watcher watcher) {
        long setBytes = watcher.paths.bytes();
        if (!at.has(watcher)) {
            watcher.paths.remove(at.slot);
        }
        usage.charge(watcher, -1, watcher.paths.bytes() - setBytes);
    }

    /** Updates which watcher is charged for a path's memory, and how much. Drops the path after its last watch. */
    private void changed(WatchedPath at, int chargedBefore, long bytesBefore) {
        usage.updateSketch(at);
        int charged = at.chargedWatcher();
        if (charged == chargedBefore) {
            usage.charge(watcher(charged), 0, at.bytes() - bytesBefore);
            return;
        }
        if (chargedBefore >= 0) {
            usage.charge(watcher(chargedBefore), 0, -bytesBefore);
        }
        if (charged >= 0) {
            usage.charge(watcher(charged), 0, at.bytes());
        } else {
            byPath.remove(at.path);
            paths.remove(at.slot);
        }
    }

    private void dropIfEmpty(Watcher watcher) {
        if (watcher.count == 0) {
            usage.charge(watcher, 0, -watcher.bytes);
            bySink.remove(watcher.sink);
            watchers.remove(watcher.slot);
        }
    }
}
