package io.grove.cli.program;

import io.grove.client.WatchListener;

/** Receives the events of a watch that continues in new sessions. */
@FunctionalInterface
public interface ResumingListener extends WatchListener {
    /** The zxids of the following events belong to the ensemble with this ID, which is empty if it is unknown. */
    default void continuesIn(String ensembleId) {}
}
