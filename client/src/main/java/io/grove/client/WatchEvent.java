package io.grove.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event that matches a watch.
 *
 * @param type what happened
 * @param path the znode; for RESYNC, the watched znode
 * @param zxid zxid of the write that caused the event; for RESYNC, the zxid after which no event is missing
 * @param node the znode after that write, if the watch requests it and the znode still exists; absent if the event is
 *     delivered so late that the member no longer keeps that state
 */
public record WatchEvent(Type type, String path, long zxid, Optional<Node> node) {

    /**
     * A znode after the write that caused an event.
     *
     * @param stat its metadata
     * @param data its data, if requested; null and empty are different
     */
    public record Node(Stat stat, byte @Nullable [] data) {}

    /** What happened. Later versions may add values, so a {@code switch} needs a default. */
    public enum Type {
        /** The znode was created. */
        CREATED,
        /** The znode was deleted. */
        DELETED,
        /** The znode's data was set. */
        DATA_CHANGED,
        /** A child of the znode was created or deleted. */
        CHILDREN_CHANGED,
        /**
         * Events may be missing, because the client was disconnected for longer than the member's history reaches back.
         * Read the state again. This event ends a one-shot watch; persistent watches continue.
         */
        RESYNC,
        /** The znode has reached the front of its queue. Only for a {@link TurnWatch}. */
        TURN
    }
}
