package io.grove.server.watch;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Usage;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * All watches of one member, by path and by sink. They exist only in memory: a watch belongs to one stream, and ends
 * with it. Guarded by the state lock.
 */
public final class WatchTable {
    /**
     * By path, then by sink, then by id, each in the order of arrival. Usually there is one watch at a path; but
     * thousands of clients may watch the same one, and come and go.
     */
    private final Map<ZnodePath, Map<WatchSink, Map<Long, Watch>>> byPath = new HashMap<>();
    /** In the order in which the sinks arrived, so that a simulation is repeatable. */
    private final Map<WatchSink, Map<Long, Watch>> bySink = new LinkedHashMap<>();

    /** Size of a watch without its path: objects, and entries in this table. */
    private static final long WATCH_BYTES = 300;

    private final Map<WatchSink, Holding> holdings = new HashMap<>();
    private final Usage usage = new Usage();
    private final Map<String, Integer> countsByTenant = new ConcurrentHashMap<>();
    private volatile int count;
    private int recursiveCount;
    private final WatchedQueues queues = new WatchedQueues();
    private final LastMatches lastMatches = new LastMatches();

    /** The size of the watches of a sink, and its owner at the time of the first one. */
    private record Holding(Owner owner, long bytes) {}

    /** Adds a watch; returns false if the sink already has its id. */
    public boolean add(WatchSink sink, Watch watch) {
        if (bySink.computeIfAbsent(sink, s -> new LinkedHashMap<>()).putIfAbsent(watch.id(), watch) != null) {
            return false;
        }
        byPath.merge(
                watch.path(),
                Map.of(sink, Map.of(watch.id(), watch)),
                (atPath, added) -> with(atPath, sink, with(atPath.getOrDefault(sink, Map.of()), watch.id(), watch)));
        lastMatches.forget(watch.path());
        changeCounts(sink, watch, 1);
        if (watch.head() != null) {
            queues.add(watch.head());
        }
        return true;
    }

    /** Saves memory: the first entry of a map is in an immutable map. */
    private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
        if (map.isEmpty()) {
            return Map.of(key, value);
        }
        Map<K, V> all = map instanceof LinkedHashMap ? map : new LinkedHashMap<>(map);
        all.put(key, value);
        return all;
    }

    /** Removes a key from such a map, unless it is the last one: then the caller has to drop the map. */
    private static <K> boolean isOverWithout(Map<K, ?> map, K key) {
        boolean isOver = map.size() <= 1;
        if (!isOver) {
            map.remove(key);
        }
        return isOver;
    }

    /** Whether a sink has a watch with this id. */
    public boolean has(WatchSink sink, long watchId) {
        return bySink.getOrDefault(sink, Map.of()).containsKey(watchId);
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

    /** A small set of watches that includes all selected ones. */
    private List<Watch> candidates(WatchSink sink, WatchSelection which) {
        if (which instanceof WatchSelection.ById one) {
            Watch watch = bySink.getOrDefault(sink, Map.of()).get(one.watchId());
            return watch == null ? List.of() : List.of(watch);
        }
        if (which instanceof WatchSelection.OfPath some) {
            return List.copyOf(at(some.path()).getOrDefault(sink, Map.of()).values());
        }
        return of(sink);
    }

    /** Removes a sink with all its watches. */
    public void removeAll(WatchSink sink) {
        of(sink).forEach(watch -> remove(sink, watch));
    }

    /** Number of watches. Needs no lock. */
    public int count() {
        return count;
    }

    /** Number of watches of the sinks of a tenant. Needs no lock. */
    public int countOf(String tenant) {
        return countsByTenant.getOrDefault(tenant, 0);
    }

    /** Counts the watches of a sink for its present owner. */
    public void ownerChanged(WatchSink sink) {
        Holding held = holdings.get(sink);
        if (held != null) {
            hold(held.owner(), -count(sink), -held.bytes());
            hold(sink.owner(), count(sink), held.bytes());
            holdings.put(sink, new Holding(sink.owner(), held.bytes()));
        }
    }

    private void hold(Owner owner, int watches, long bytes) {
        usage.add(owner, bytes);
        if (!owner.tenant().isEmpty()) {
            countsByTenant.merge(owner.tenant(), watches, (held, more) -> held + more == 0 ? null : held + more);
        }
    }

    /** Estimated size of all watches. Needs no lock. */
    public long bytes() {
        return usage.total();
    }

    /** Estimated size of the watches of a sink. */
    public long bytes(WatchSink sink) {
        return holding(sink).bytes();
    }

    /** Whether a sink may add a watch at a path, if all watches together may have this size. */
    public boolean hasRoom(WatchSink sink, ZnodePath path, long bytesMax) {
        Holding held = holding(sink);
        return usage.allowsMost(held.owner(), held.bytes(), bytes(path), bytesMax - bytes());
    }

    private Holding holding(WatchSink sink) {
        Holding held = holdings.get(sink);
        return held == null ? new Holding(sink.owner(), 0) : held;
    }

    /** Estimated size of a watch at a path. */
    public static long bytes(ZnodePath path) {
        return WATCH_BYTES + path.value().length();
    }

    /** Number of watches of a sink. */
    public int count(WatchSink sink) {
        return bySink.getOrDefault(sink, Map.of()).size();
    }

    /** The sinks that have watches, oldest first. */
    public List<WatchSink> sinks() {
        return List.copyOf(bySink.keySet());
    }

    /** The watches of a sink, oldest first. */
    public List<Watch> of(WatchSink sink) {
        return List.copyOf(bySink.getOrDefault(sink, Map.of()).values());
    }

    boolean hasRecursive() {
        return recursiveCount > 0;
    }

    /** The watches at exactly this path, by sink and by id, oldest first. */
    Map<WatchSink, Map<Long, Watch>> at(ZnodePath path) {
        return byPath.getOrDefault(path, Map.of());
    }

    /**
     * The watches at exactly this path that match an event at or below it, by sink, oldest first. One-shot watches
     * among them are removed. Callers must not change the map.
     */
    Map<WatchSink, FiredWatches> fire(ZnodePath path, WatchableChange watchable) {
        Map<WatchSink, FiredWatches> known = lastMatches.find(path, watchable);
        if (known != null) {
            return known;
        }
        Map<WatchSink, FiredWatches> fired = matching(path, watch -> watch.awaits(watchable));
        // Before one-shot watches are removed, so that a match with any of them is forgotten again.
        lastMatches.offer(path, watchable, fired);
        fired.forEach((sink, ofSink) -> removeOneShots(sink, ofSink.watches()));
        return fired;
    }

    private Map<WatchSink, FiredWatches> matching(ZnodePath path, Predicate<Watch> matches) {
        Map<WatchSink, FiredWatches> fired = new LinkedHashMap<>();
        at(path).forEach((sink, watches) -> {
            List<Watch> ofSink = new ArrayList<>(1);
            for (Watch watch : watches.values()) {
                if (matches.test(watch)) {
                    ofSink.add(watch);
                }
            }
            if (!ofSink.isEmpty()) {
                fired.put(sink, FiredWatches.of(ofSink));
            }
        });
        return fired;
    }

    /** The turns for which watches wait. */
    WatchedQueues queues() {
        return queues;
    }

    /** The watches that wait for this turn of this znode, by sink. From now on they wait for its deletion. */
    Map<WatchSink, FiredWatches> fire(ZnodePath path, QueueHead head) {
        Map<WatchSink, FiredWatches> fired = matching(path, watch -> head.equals(watch.head()));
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

    private void remove(WatchSink sink, Watch watch) {
        Map<WatchSink, Map<Long, Watch>> atPath = at(watch.path());
        if (isOverWithout(atPath.getOrDefault(sink, Map.of()), watch.id()) && isOverWithout(atPath, sink)) {
            byPath.remove(watch.path());
        }
        Map<Long, Watch> ofSink = bySink.getOrDefault(sink, Map.of());
        ofSink.remove(watch.id());
        if (ofSink.isEmpty()) {
            bySink.remove(sink);
        }
        lastMatches.forget(watch.path());
        changeCounts(sink, watch, -1);
        if (watch.head() != null) {
            queues.remove(watch.head());
        }
    }

    // The state lock makes the increment safe; volatile is for readers of the gauge.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void changeCounts(WatchSink sink, Watch watch, int by) {
        count += by;
        long more = by * bytes(watch.path());
        Holding held = holding(sink);
        hold(held.owner(), by, more);
        if (held.bytes() + more == 0) {
            holdings.remove(sink);
        } else {
            holdings.put(sink, new Holding(held.owner(), held.bytes() + more));
        }
        if (watch.mode() == WatchMode.PERSISTENT_RECURSIVE) {
            recursiveCount += by;
        }
    }
}
