package io.grove.server.watch;

import io.grove.machine.MachineState;
import io.grove.server.history.KeptState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the events of one command by sink (the stream that receives them), and replaces them with RESYNC where they
 * exceed a limit.
 */
final class Deliveries {
    /**
     * A stream gets RESYNC instead of more events than this for one command, to keep the message small enough to send.
     */
    static final int EVENTS_PER_COMMAND_MAX = 10_000;

    private final MachineState after;
    private final Map<WatchSink, Delivery> numbered = new LinkedHashMap<>();
    private final UnnumberedEvents unnumbered;

    /**
     * Collects the events of the command that produced this state.
     *
     * @param unnumberedMax see {@link UnnumberedEvents}
     */
    Deliveries(MachineState after, int unnumberedMax) {
        this.unnumbered = new UnnumberedEvents(after.zxid(), unnumberedMax);
        this.after = after;
    }

    /** Adds an event for each of these sinks that may receive it. */
    void add(WatchableChange watchable, Map<WatchSink, FiredWatches> fired) {
        if (fired.isEmpty()) {
            return;
        }
        List<WatchSink> withoutIds = new ArrayList<>();
        fired.forEach((sink, watches) -> {
            if (!watchable.isVisibleTo(after.accessOf(sink.caller()))) {
                return;
            }
            if (sink.numbersWatches()) {
                numbered.computeIfAbsent(sink, s -> new Delivery(s, after)).add(watchable, watches);
            } else {
                withoutIds.add(sink);
            }
        });
        if (!withoutIds.isEmpty()) {
            unnumbered.add(
                    new WatchEvent(after.zxid(), watchable.type(), watchable.path(), List.of(), null), withoutIds);
        }
    }

    /** The events by sink. Sinks with equal events get the same list object. Nothing may be added afterwards. */
    Map<WatchSink, List<WatchEvent>> events() {
        Map<WatchSink, List<WatchEvent>> events = new LinkedHashMap<>();
        unnumbered.putInto(events);
        Map<List<WatchEvent>, List<WatchEvent>> distinct = new HashMap<>();
        numbered.forEach((sink, delivery) -> {
            List<WatchEvent> own = delivery.events();
            events.put(sink, numbered.size() == 1 ? own : distinct.computeIfAbsent(own, first -> first));
        });
        return events;
    }

    /** The events of one command for one sink. */
    private static final class Delivery {
        private final KeptState after;
        private final EventFrame frame;
        /**
         * The watches of each event in the frame, in case it overflows and they need RESYNC. The frame's limit keeps
         * this list short.
         */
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
