package io.grove.server.watch;

/** The type of an event. */
public enum WatchEventType {
    /** It was created. */
    NODE_CREATED,
    /** It was deleted. */
    NODE_DELETED,
    /** Its data was set. */
    NODE_DATA_CHANGED,
    /** A child of it was created or deleted. */
    NODE_CHILDREN_CHANGED,
    /** It is its turn, see {@link QueueHead}. */
    NODE_TURN,
    /** Events may be missing; a one-shot watch ends with this event. */
    RESYNC
}
