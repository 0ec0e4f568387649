package io.grove.server.watch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of one command for sinks whose watches have no ids. Sinks that have received the same events so
 * far form a group with one list, so a thousand watchers of a thousand znodes need one list and not a thousand.
 */
final class UnnumberedEvents {
    private final Map<WatchSink, Group> groups = new LinkedHashMap<>();
    /** The group of the sinks without an event. Its size is unknown, so its list is never extended. */
    private final Group empty = new Group(List.of());
    /** The group of the sinks whose events exceeded the limit. */
    private final Group resync;

    private int entriesLeft;

    private static final class Group {
        private final List<WatchEvent> events;
        private int size;

        // Used only while an event is added: how many sinks of this group receive it, and their group afterwards.
        private int receivers;
        private @Nullable Group next;

        Group(List<WatchEvent> events) {
            this.events = events;
        }
    }

    /** {@code entriesMax} limits the total length of the lists. Beyond it, a sink gets RESYNC instead of its events. */
    UnnumberedEvents(long zxid, int entriesMax) {
        this.resync = new Group(List.of(WatchEvent.resyncOfAll(zxid)));
        this.entriesLeft = entriesMax;
    }

    /** Adds an event for each of these sinks. */
    void add(WatchEvent event, List<WatchSink> sinks) {
        Group[] before = new Group[sinks.size()];
        for (int i = 0; i < before.length; i++) {
            before[i] = groups.getOrDefault(sinks.get(i), empty);
            before[i].receivers++;
        }
        for (int i = 0; i < before.length; i++) {
            Group group = before[i];
            Group next = group.next == null ? extended(group, event) : group.next;
            if (next != group) {
                group.size--;
                next.size++;
                groups.put(sinks.get(i), next);
            }
            group.next = --group.receivers == 0 ? null : next;
        }
    }

    /** The group for those sinks of a group that receive an event: the same group if all of them do. */
    private Group extended(Group group, WatchEvent event) {
        boolean isWhole = group != empty && group.receivers == group.size;
        int entries = isWhole ? 1 : group.events.size() + 1;
        if (group == resync || entries > entriesLeft) {
            return resync;
        }
        entriesLeft -= entries;
        Group next = isWhole ? group : new Group(new ArrayList<>(group.events));
        next.events.add(event);
        return next;
    }

    /** Puts each sink's list into a map. */
    void putInto(Map<WatchSink, List<WatchEvent>> events) {
        groups.forEach((sink, group) -> events.put(sink, group.events));
    }
}
