package io.grove.server.watch;

import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of one command by sink (the stream that receives them), and replaces them with RESYNC where they
 * exceed a limit.
 */
final class Deliveries {
    /**
     * A stream gets RESYNC instead of more events than this for one command, to keep the message small enough to send.
     */
    static final int EVENTS_PER_COMMAND_MAX = 10_000;

    private final KeptState after;
    private final long zxid;
    private final Map<WatchSink, Delivery> deliveries = new LinkedHashMap<>();
    private final EventGroups numbered;
    private final EventGroups unnumbered;

    /** The watched parents, so that the events of all their children do not each have a copy of the path. */
    private final Map<ZnodePath, ZnodePath> parents = new HashMap<>();

    /** What the events of one change differ in. */
    private record Variant(List<Long> watchIds, @Nullable EventNode node) {}

    /** An event and the sinks that receive it. */
    private record Receivers(WatchEvent event, List<WatchSink> sinks) {}

    /**
     * Collects the events of the command that produced this state.
     *
     * @param numberedBytesMax the memory for the events of all sinks whose watches have ids
     * @param unnumberedBytesMax the same for the other sinks
     */
    Deliveries(MachineState after, long numberedBytesMax, long unnumberedBytesMax) {
        this.after = KeptState.present(after);
        this.zxid = after.zxid();
        this.numbered = new EventGroups(numberedBytesMax);
        this.unnumbered = new EventGroups(unnumberedBytesMax);
    }

    /** Adds an event for each of these sinks that may receive it. */
    void add(WatchableChange matched, Map<WatchSink, FiredWatches> fired) {
        if (fired.isEmpty()) {
            return;
        }
        WatchableChange watchable = withSharedParent(matched);
        Map<Variant, Receivers> withIds = LinkedHashMap.newLinkedHashMap(1);
        List<WatchSink> withoutIds = new ArrayList<>();
        fired.forEach((sink, watches) -> {
            if (!watchable.isVisibleTo(after.state().accessOf(sink.caller()))) {
                return;
            }
            if (!sink.numbersWatches()) {
                withoutIds.add(sink);
                return;
            }
            WatchEvent event = deliveries.computeIfAbsent(sink, Delivery::new).next(watchable, watches);
            if (event != null) {
                Variant variant = new Variant(event.watchIds(), event.node());
                withIds.computeIfAbsent(variant, _ -> new Receivers(event, new ArrayList<>()))
                        .sinks()
                        .add(sink);
            }
        });
        withIds.values().forEach(receivers -> numbered.add(receivers.event(), receivers.sinks()));
        if (!withoutIds.isEmpty()) {
            unnumbered.add(new WatchEvent(zxid, watchable.type(), watchable.path(), List.of(), null), withoutIds);
        }
    }

    private WatchableChange withSharedParent(WatchableChange watchable) {
        if (watchable.type() != WatchEventType.NODE_CHILDREN_CHANGED) {
            return watchable;
        }
        ZnodePath parent = parents.computeIfAbsent(watchable.path(), first -> first);
        return new WatchableChange(watchable.type(), parent, watchable.acl());
    }

    /** The events by sink. Sinks with equal events get the same list object. Nothing may be added afterwards. */
    Map<WatchSink, List<WatchEvent>> events() {
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        List<WatchEvent> resyncOfAll = List.of(WatchEvent.resyncOfAll(zxid));
        for (WatchSink sink : unnumbered.sinks()) {
            events.put(sink, Objects.requireNonNullElse(unnumbered.of(sink), resyncOfAll));
        }
        deliveries.forEach((sink, delivery) -> {
            List<WatchEvent> own = delivery.frame.isOverfull() ? null : numbered.of(sink);
            events.put(sink, own == null ? delivery.resync() : own);
        });
        return events;
    }

    /** The progress of one sink whose watches have ids. */
    private final class Delivery {
        private final EventFrame frame;

        /** The watches that have fired, by id, in case they need RESYNC. */
        private final Map<Long, Watch> concerned = LinkedHashMap.newLinkedHashMap(1);

        Delivery(WatchSink sink) {
            this.frame = new EventFrame(sink, EVENTS_PER_COMMAND_MAX);
        }

        /** The sink's next event; null if it has too many. */
        @Nullable WatchEvent next(WatchableChange watchable, FiredWatches fired) {
            for (int i = 0; i < fired.ids().size(); i++) {
                concerned.put(fired.ids().get(i), fired.watches().get(i));
            }
            return frame.next(zxid, watchable, after, fired);
        }

        List<WatchEvent> resync() {
            return concerned.values().stream()
                    .map(watch -> WatchEvent.resync(zxid, watch))
                    .toList();
        }
    }
}
