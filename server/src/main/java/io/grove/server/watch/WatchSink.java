package io.grove.server.watch;

import io.grove.server.shares.Owner;
import io.grove.tree.Caller;

/** The destination of the events of some watches: one stream of one client. Compared by identity. */
public interface WatchSink {
    /** The caller, with the identities known so far: it receives no event of a znode that it may not read. */
    Caller caller();

    /**
     * The client that is currently charged for the stream's use of the member's shared resources, such as watch memory.
     */
    default Owner owner() {
        return Owner.of(caller(), this);
    }

    /**
     * The maximum size of the events in one delivery, in bytes; their znode data has a separate limit of the same size.
     */
    long eventBytesMax();

    /**
     * Whether the sink can take a watch's missed events in several parts; see {@link Replay#hasMore}. A session cannot,
     * because its other events and responses would overtake the later parts.
     */
    default boolean resumesInPages() {
        return false;
    }

    /**
     * Whether the sink's watches have ids. Otherwise a watch is identified by its path and mode, events name no
     * watches, {@link #eventBytesMax} does not apply, and {@link WatchEventType#RESYNC} ends its stream.
     */
    default boolean numbersWatches() {
        return true;
    }

    /**
     * Receives all events of one command, in order. Called under the state lock, in zxid order: an implementation must
     * only enqueue them.
     */
    void deliver(EventBatch batch);
}
