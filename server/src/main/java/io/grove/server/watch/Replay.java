package io.grove.server.watch;

import java.util.List;

/**
 * The events that a resuming watch has missed.
 *
 * @param events the events in order
 * @param isOver whether the watch has ended with them: a one-shot watch that has fired, even if its client may not
 *     receive the event
 * @param hasMore whether the events are only those of the first writes. The watch is then not registered, and must
 *     resume again after the last of them
 */
public record Replay(List<WatchEvent> events, boolean isOver, boolean hasMore) {
    /** All the events that a watch has missed. */
    public Replay(List<WatchEvent> events, boolean isOver) {
        this(events, isOver, false);
    }

    /** Copies the list. */
    public Replay {
        events = List.copyOf(events);
    }
}
