package io.grove.client;

/**
 * Receives the events of a watch. The calls come one at a time, in the order of the changes, and before any future with
 * an answer that reflects them completes. An exception is logged and otherwise ignored.
 */
@FunctionalInterface
public interface WatchListener {
    /** An event that matches the watch. */
    void changed(WatchEvent event);

    /**
     * The watch has ended without being removed or, if it is one-shot, without having fired: the session has expired or
     * was closed, or the client has lost its grant for the path (NO_AUTH). No further call follows.
     */
    default void ended(GroveException why) {}

    /**
     * The listener has received every event up to this zxid. Called periodically, even if nothing happens, if the watch
     * was registered with {@link WatchOptions#reportingProgress()}: a later watch can resume from this zxid.
     */
    default void progressed(long zxid) {}
}
