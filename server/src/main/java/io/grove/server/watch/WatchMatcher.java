package io.grove.server.watch;

import io.grove.command.Change;
import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the watches that match a command's changes; {@link WatchMode} says which events each watch waits for. Per
 * change a sink gets at most one event about the znode itself and then one about its parent's children, each with the
 * ids of all its watches that wait for it, if its caller may read that znode. A one-shot watch that fires is removed,
 * even if its caller may not receive the event (ONE_SHOT_FIRES_ONCE). Guarded by the state lock.
 */
public final class WatchMatcher {
    /**
     * A sink gets RESYNC instead of more events than this for one command, to keep the message small enough to send.
     */
    static final int EVENTS_PER_COMMAND_MAX = 10_000;

    private final WatchTable table;

    /** Matches against this table. */
    public WatchMatcher(WatchTable table) {
        this.table = table;
    }

    /**
     * The events of one command by sink, in order.
     *
     * @param after the state that the command left
     * @param changes its changes in order
     */
    public Map<WatchSink, List<WatchEvent>> match(MachineState after, List<Change> changes) {
        if (table.count() == 0 || changes.isEmpty()) {
            return Map.of();
        }
        Map<WatchSink, Delivery> deliveries = new LinkedHashMap<>();
        for (Change change : changes) {
            for (WatchableChange watchable : WatchableChange.of(change)) {
                add(deliveries, after, watchable, fired(watchable));
            }
        }
        for (QueueHead head : table.queues().movedBy(changes)) {
            head.first(after).forEach(znode -> add(deliveries, after, znode, head));
        }
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        deliveries.forEach((sink, delivery) -> events.put(sink, delivery.events()));
        return events;
    }

    private void add(Map<WatchSink, Delivery> deliveries, MachineState after, ZnodePath path, QueueHead head) {
        Map<WatchSink, FiredWatches> fired = table.fire(path, head);
        Znode znode = fired.isEmpty() ? null : after.tree().find(path);
        if (znode != null) {
            add(deliveries, after, new WatchableChange(WatchEventType.NODE_TURN, path, znode.acl()), fired);
        }
    }

    private static void add(
            Map<WatchSink, Delivery> deliveries,
            MachineState after,
            WatchableChange watchable,
            Map<WatchSink, FiredWatches> fired) {
        fired.forEach((sink, watches) -> {
            if (watchable.isVisibleTo(after.accessOf(sink.caller()))) {
                deliveries.computeIfAbsent(sink, s -> new Delivery(s, after)).add(watchable, watches);
            }
        });
    }

    /** The state was replaced: every watch gets RESYNC, and one-shot watches end. */
    public Map<WatchSink, List<WatchEvent>> resyncAll(long zxid) {
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        for (WatchSink sink : table.sinks()) {
            List<WatchEvent> ofSink = new ArrayList<>();
            List<Watch> watches = table.of(sink);
            watches.forEach(watch -> ofSink.add(WatchEvent.resync(zxid, watch)));
            table.removeOneShots(sink, watches);
            events.put(sink, ofSink);
        }
        return events;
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

    /** The events of one command for one sink. */
    private static final class Delivery {
        private final KeptState after;
        private final EventFrame frame;
        /** The watches of each event in the frame: only few lists, because the frame is limited. */
        private final List<List<Watch>> inFrame = new ArrayList<>(1);
        /** After the frame is full: all watches that must get RESYNC, by id. */
        private final Map<Long, Watch> concerned = new LinkedHashMap<>();

        Delivery(WatchSink sink, MachineState after) {
            this.after = KeptState.present(after);
            this.frame = new EventFrame(sink, EVENTS_PER_COMMAND_MAX);
        }

        void add(WatchableChange watchable, FiredWatches fired) {
            frame.add(after.state().zxid(), watchable, after, fired);
            inFrame.add(fired.watches());
            if (frame.isOverfull()) {
                inFrame.forEach(watches -> watches.forEach(watch -> concerned.put(watch.id(), watch)));
                inFrame.clear();
            }
        }

        List<WatchEvent> events() {
            if (!frame.isOverfull()) {
                return frame.events();
            }
            return concerned.values().stream()
                    .map(watch -> WatchEvent.resync(after.state().zxid(), watch))
                    .toList();
        }
    }
}
