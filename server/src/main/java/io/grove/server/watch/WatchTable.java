package io.grove.server.watch;

import io.grove.server.shares.Sketch;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All watches of one member. They exist only in memory: a watch belongs to one stream, and ends with it. Guarded by the
 * state lock, unless a method says otherwise.
 *
 * <p>A sink that does not {@linkplain WatchSink#numbersWatches number its watches} has at most one watch for each path
 * and mode, without a filter. The table returns such a watch with the id {@link Watch#NO_ID}, and a data watch as an
 * exists watch.
 */
public final class WatchTable {
    private final WatchUsage usage = new WatchUsage();
    private final WatchIndex index = new WatchIndex(usage);
    private final WatchedQueues queues = new WatchedQueues();
    private final LastMatches lastMatches = new LastMatches();
    private int recursiveCount;

    /** Adds a watch; returns false if the sink {@linkplain #has(WatchSink, Watch) has it} already. */
    public boolean add(WatchSink sink, Watch watch) {
        if (has(sink, watch)) {
            return false;
        }
        index.add(sink, watch);
        lastMatches.forget(watch.path());
        if (watch.mode() == WatchMode.PERSISTENT_RECURSIVE) {
            recursiveCount++;
        }
        if (watch.head() != null) {
            queues.add(watch.head());
        }
        return true;
    }

    private void remove(WatchSink sink, Watch watch) {
        index.remove(sink, watch);
        lastMatches.forget(watch.path());
        if (watch.mode() == WatchMode.PERSISTENT_RECURSIVE) {
            recursiveCount--;
        }
        if (watch.head() != null) {
            queues.remove(watch.head());
        }
    }

    /** Whether a sink has a watch with the same id or, if it uses no ids, with the same path and mode. */
    public boolean has(WatchSink sink, Watch watch) {
        Watcher watcher = index.find(sink);
        if (watcher == null) {
            return false;
        }
        if (sink.numbersWatches()) {
            return watcher.numbered.containsKey(watch.id());
        }
        WatchedPath at = index.find(watch.path());
        return at != null && at.has(watch.mode(), watcher);
    }

    /** Whether a sink has any of the selected watches. */
    public boolean has(WatchSink sink, WatchSelection which) {
        return candidates(sink, which).stream().anyMatch(which::has);
    }

    /** Removes the selected watches of a sink; returns their ids, in order. */
    public List<Long> remove(WatchSink sink, WatchSelection which) {
        List<Long> removed = new ArrayList<>();
        for (Watch watch : candidates(sink, which)) {
            if (which.has(watch)) {
                remove(sink, watch);
                removed.add(watch.id());
            }
        }
        Collections.sort(removed);
        return removed;
    }

    /** Removes a sink with all its watches. */
    public void removeAll(WatchSink sink) {
        removeSome(sink, Integer.MAX_VALUE);
    }

    /** Removes about this number of a sink's watches, or all if it has fewer; returns how many. */
    public int removeSome(WatchSink sink, int count) {
        List<Watch> watches = of(sink, count);
        watches.forEach(watch -> remove(sink, watch));
        return watches.size();
    }

    /** A small superset of the sink's selected watches, for the caller to filter. */
    private List<Watch> candidates(WatchSink sink, WatchSelection which) {
        Watcher watcher = index.find(sink);
        if (watcher == null) {
            return List.of();
        }
        return switch (which) {
            case WatchSelection.ById(long watchId) -> {
                NumberedWatch numbered = watcher.numbered.get(watchId);
                yield numbered == null ? List.of() : List.of(numbered.watch);
            }
            case WatchSelection.OfPath some -> at(some.path(), watcher);
            case WatchSelection.All _ -> of(sink);
        };
    }

    private List<Watch> at(ZnodePath path, Watcher watcher) {
        List<Watch> watches = new ArrayList<>();
        WatchedPath at = index.find(path);
        if (at != null && watcher.sink.numbersWatches()) {
            at.forEachNumbered(numbered -> {
                if (numbered.watcher == watcher) {
                    watches.add(numbered.watch);
                }
            });
        } else if (at != null) {
            collectUnnumbered(at, watcher, watches);
        }
        return watches;
    }

    /** The watches of a sink; those with ids oldest first. */
    public List<Watch> of(WatchSink sink) {
        return of(sink, Integer.MAX_VALUE);
    }

    private List<Watch> of(WatchSink sink, int count) {
        Watcher watcher = index.find(sink);
        if (watcher == null) {
            return List.of();
        }
        List<Watch> watches = new ArrayList<>(Math.min(count, watcher.count));
        watcher.numbered.values().stream().limit(count).forEach(numbered -> watches.add(numbered.watch));
        int[] slots = watcher.paths.toArray();
        for (int i = 0; i < slots.length && watches.size() < count; i++) {
            collectUnnumbered(index.path(slots[i]), watcher, watches);
        }
        return Collections.unmodifiableList(watches);
    }

    private static void collectUnnumbered(WatchedPath at, Watcher watcher, List<Watch> watches) {
        for (WatchMode mode : WatchedPath.SET_MODES) {
            if (at.has(mode, watcher)) {
                watches.add(new Watch(Watch.NO_ID, at.path, mode));
            }
        }
    }

    /** A search for watches that match a condition, valid until the table changes. */
    public WatchSearch search(Predicate<Watch> condition) {
        return new WatchSearch(index, condition);
    }

    /** The sinks that have watches, oldest first. */
    public List<WatchSink> sinks() {
        return index.sinks();
    }

    /** Number of distinct watched paths. */
    public int pathCount() {
        return index.pathCount();
    }

    /** Number of watches. Needs no lock. */
    public int count() {
        return usage.count();
    }

    /** Number of watches of a sink. */
    public int count(WatchSink sink) {
        Watcher watcher = index.find(sink);
        return watcher == null ? 0 : watcher.count;
    }

    /** Number of watches of the sinks of a tenant. Needs no lock. */
    public int countOf(String tenant) {
        return usage.countOf(tenant);
    }

    /** Heap size of all watches. Needs no lock. */
    public long bytes() {
        return usage.bytes();
    }

    /** The part of {@link #bytes()} that the watchers of a path share. Needs no lock. */
    public Sketch sketch() {
        return usage.sketch();
    }

    /** The part of {@link #bytes()} that a sink is charged for. */
    public long bytes(WatchSink sink) {
        Watcher watcher = index.find(sink);
        return watcher == null ? 0 : watcher.bytes;
    }

    /** Charges the memory of a sink's watches to the sink's current {@link WatchSink#owner}. */
    public void ownerChanged(WatchSink sink) {
        Watcher watcher = index.find(sink);
        if (watcher != null) {
            usage.updateOwner(watcher);
        }
    }

    /** Whether a sink may add a new or a restored watch, given a memory limit of {@code bytesMax} for all watches. */
    public boolean hasCapacity(WatchSink sink, Watch watch, long bytesMax, boolean isNew) {
        long more = (sink.numbersWatches() ? WatchBytes.ofNumbered(watch) : WatchBytes.SPARSE_WATCH)
                + (index.find(watch.path()) == null ? WatchBytes.ofPath(watch.path()) : 0);
        Watcher watcher = index.find(sink);
        return watcher == null
                ? usage.allows(sink.owner(), 0, WatchBytes.WATCHER + more, bytesMax, isNew)
                : usage.allows(watcher.owner, watcher.bytes, more, bytesMax, isNew);
    }

    boolean hasRecursive() {
        return recursiveCount > 0;
    }

    /**
     * The watches at exactly this path that match an event at or below it, by sink. One-shot watches among them are
     * removed. Callers must not change the map.
     */
    Map<WatchSink, FiredWatches> fire(ZnodePath path, WatchableChange watchable) {
        WatchedPath at = index.find(path);
        if (at == null) {
            return Map.of();
        }
        Map<WatchSink, FiredWatches> known = lastMatches.find(path, watchable);
        if (known != null) {
            return known;
        }
        Map<WatchSink, FiredWatches> fired = matchingNumbered(at, watch -> watch.awaits(watchable));
        int countBefore = count();
        fired.forEach((sink, ofSink) -> removeOneShots(sink, ofSink.watches()));
        for (WatchMode mode : WatchedPath.SET_MODES) {
            fireUnnumbered(at, mode, watchable, fired);
        }
        if (count() == countBefore) {
            lastMatches.offer(path, watchable, fired);
        } else {
            lastMatches.forget(path);
        }
        return fired;
    }

    private void fireUnnumbered(
            WatchedPath at, WatchMode mode, WatchableChange watchable, Map<WatchSink, FiredWatches> fired) {
        SlotSet watchers = at.watchers(mode);
        if (watchers == null || !new Watch(Watch.NO_ID, at.path, mode).awaits(watchable)) {
            return;
        }
        for (int slot : watchers.toArray()) {
            fired.put(index.watcher(slot).sink, FiredWatches.UNNUMBERED);
        }
        if (mode.isOneShot()) {
            index.clear(at, mode);
        }
    }

    private static Map<WatchSink, FiredWatches> matchingNumbered(WatchedPath at, Predicate<Watch> matches) {
        Map<WatchSink, List<Watch>> bySink = new LinkedHashMap<>();
        at.forEachNumbered(numbered -> {
            if (matches.test(numbered.watch)) {
                bySink.computeIfAbsent(numbered.watcher.sink, sink -> new ArrayList<>(1))
                        .add(numbered.watch);
            }
        });
        return FiredWatches.of(bySink);
    }

    /** The queue heads, such as the holder positions of locks, that watched znodes are waiting to reach. */
    WatchedQueues queues() {
        return queues;
    }

    /**
     * Fires the watches that wait for this znode to reach the head of its queue, and returns them by sink. From now on
     * they wait for the znode's deletion.
     */
    Map<WatchSink, FiredWatches> fire(ZnodePath path, QueueHead head) {
        WatchedPath at = index.find(path);
        Map<WatchSink, FiredWatches> fired =
                at == null ? Map.of() : matchingNumbered(at, watch -> head.equals(watch.head()));
        fired.forEach((sink, ofSink) -> ofSink.watches().forEach(watch -> {
            remove(sink, watch);
            add(sink, Watch.ofDeletion(watch.id(), path));
        }));
        return fired;
    }

    /** Removes the one-shot watches among these, which have fired. */
    void removeOneShots(WatchSink sink, List<Watch> fired) {
        for (Watch watch : fired) {
            if (watch.mode().isOneShot()) {
                remove(sink, watch);
            }
        }
    }
}
