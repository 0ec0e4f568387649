package io.grove.server.watch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of one command in limited memory. Sinks that have received the same events so far form a group
 * with one list, so a thousand watchers of a thousand znodes need one list and not a thousand.
 */
final class EventGroups {
    private final Map<WatchSink, Group> groups = new LinkedHashMap<>();

    /** The group of the sinks without an event. Its size is unknown, so its list is never extended. */
    private final Group empty = new Group(List.of(), 0);

    /** The group of the sinks whose events exceeded the limit. */
    private final Group overflow = new Group(List.of(), 0);

    private long bytesLeft;

    private static final class Group {
        private final List<WatchEvent> events;
        private long bytes;
        private int size;

        // Used only while an event is added: how many sinks of this group receive it, and their group afterwards.
        private int receivers;
        private @Nullable Group next;

        Group(List<WatchEvent> events, long bytes) {
            this.events = events;
            this.bytes = bytes;
        }
    }

    /** {@code bytesMax} limits the {@linkplain WatchEvent#listedBytes size} of all lists together. */
    EventGroups(long bytesMax) {
        this.bytesLeft = bytesMax;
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
        long bytes = event.listedBytes() + (isWhole ? 0 : group.bytes);
        if (group == overflow || bytes > bytesLeft) {
            return overflow;
        }
        bytesLeft -= bytes;
        Group next = isWhole ? group : new Group(new ArrayList<>(group.events), group.bytes);
        next.events.add(event);
        next.bytes += event.listedBytes();
        return next;
    }

    /** The sinks for which an event was added. */
    Set<WatchSink> sinks() {
        return groups.keySet();
    }

    /** A sink's events, in the list that its group shares; null if they exceeded the limit. */
    @Nullable List<WatchEvent> of(WatchSink sink) {
        Group group = groups.getOrDefault(sink, empty);
        return group == overflow ? null : group.events;
    }
}
