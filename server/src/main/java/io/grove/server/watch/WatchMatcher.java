package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.machine.MachineState;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the watches that match a command's changes; {@link WatchMode} says which events each watch waits for. Per
 * change a sink gets at most one event about the znode itself and then one about its parent's children, each with the
 * ids of all its watches that wait for it, if its caller may read that znode. A one-shot watch that fires is removed,
 * even if its caller may not receive the event (ONE_SHOT_FIRES_ONCE). Guarded by the state lock.
 */
public final class WatchMatcher {
    /**
     * The most events that one command may produce in total for sinks whose watches have no ids; sinks with the same
     * events count once. Such watches take so little memory that their events might not fit in the heap.
     */
    private static final int UNNUMBERED_EVENTS_MAX = 2_000_000;

    private final WatchTable table;
    private final long numberedBytesMax;
    private final int unnumberedEventsMax;

    /**
     * A matcher for the watches of a table.
     *
     * @param numberedBytesMax the most memory that the events of one command may take in total for sinks whose watches
     *     have ids; sinks with the same events count once
     */
    public WatchMatcher(WatchTable table, long numberedBytesMax) {
        this(table, numberedBytesMax, UNNUMBERED_EVENTS_MAX);
    }

    WatchMatcher(WatchTable table, long numberedBytesMax, int unnumberedEventsMax) {
        this.table = table;
        this.numberedBytesMax = numberedBytesMax;
        this.unnumberedEventsMax = unnumberedEventsMax;
    }

    /**
     * The events of one command by sink, in order.
     *
     * @param after the state after the command
     * @param changes its changes in order
     */
    public Map<WatchSink, List<WatchEvent>> match(MachineState after, List<Change> changes) {
        if (table.count() == 0 || changes.isEmpty()) {
            return Map.of();
        }
        Deliveries deliveries =
                new Deliveries(after, numberedBytesMax, unnumberedEventsMax * WatchEvent.REFERENCE_BYTES);
        for (Change change : changes) {
            for (WatchableChange watchable : WatchableChange.of(change)) {
                deliveries.add(watchable, fired(watchable));
            }
        }
        for (QueueHead head : table.queues().movedBy(changes)) {
            head.first(after).forEach(znode -> add(deliveries, after, znode, head));
        }
        return deliveries.events();
    }

    private void add(Deliveries deliveries, MachineState after, ZnodePath path, QueueHead head) {
        Map<WatchSink, FiredWatches> fired = table.fire(path, head);
        Znode znode = fired.isEmpty() ? null : after.tree().find(path);
        if (znode != null) {
            deliveries.add(new WatchableChange(WatchEventType.NODE_TURN, path, znode.acl()), fired);
        }
    }

    /**
     * The state was replaced: every watch gets RESYNC, and one-shot watches end. A sink without ids gets a single
     * RESYNC, which ends its stream and with it its watches.
     */
    public Map<WatchSink, List<WatchEvent>> resyncAll(long zxid) {
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        for (WatchSink sink : table.sinks()) {
            events.put(sink, sink.numbersWatches() ? resync(zxid, sink) : List.of(WatchEvent.resyncOfAll(zxid)));
        }
        return events;
    }

    private List<WatchEvent> resync(long zxid, WatchSink sink) {
        List<Watch> watches = table.of(sink);
        table.removeOneShots(sink, watches);
        return watches.stream().map(watch -> WatchEvent.resync(zxid, watch)).toList();
    }

    /** RESYNC for the watches that a command's {@link PolicyChange} affects, by sink. */
    public Map<WatchSink, List<WatchEvent>> resyncAffected(MachineState before, MachineState after) {
        PolicyChange change = new PolicyChange(before.access(), after.access());
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        for (WatchSink sink : table.sinks()) {
            List<WatchEvent> ofSink =
                    resyncRecursive(after.zxid(), sink, watch -> change.affects(after.accessOf(sink.caller()), watch));
            if (!ofSink.isEmpty()) {
                events.put(sink, ofSink);
            }
        }
        return events;
    }

    /**
     * RESYNC for those recursive watches of a sink that match a condition. A sink without ids gets none: it would be
     * disconnected, whereas ZooKeeper does not report a change of permissions at all.
     */
    public List<WatchEvent> resyncRecursive(long zxid, WatchSink sink, Predicate<Watch> condition) {
        if (!table.hasRecursive() || !sink.numbersWatches()) {
            return List.of();
        }
        return table.of(sink).stream()
                .filter(watch -> watch.mode() == WatchMode.PERSISTENT_RECURSIVE && condition.test(watch))
                .map(watch -> WatchEvent.resync(zxid, watch))
                .toList();
    }

    /** The watches that match this event, by sink; one-shot watches are removed. */
    private Map<WatchSink, FiredWatches> fired(WatchableChange watchable) {
        if (watchable.type() == WatchEventType.NODE_CHILDREN_CHANGED || !table.hasRecursive()) {
            return table.fire(watchable.path(), watchable);
        }
        List<Map<WatchSink, FiredWatches>> ofPaths = new ArrayList<>();
        ofPaths.add(table.fire(watchable.path(), watchable));
        for (ZnodePath at = watchable.path(); !at.isRoot(); ) {
            at = at.parent();
            ofPaths.add(table.fire(at, watchable));
        }
        ofPaths.removeIf(Map::isEmpty);
        return FiredWatches.joined(ofPaths);
    }
}
