package io.grove.cli.program;

/** Processes that a command runs, and to which it passes its signals. */
public interface Running {
    /** Asks them to end, by SIGTERM. */
    void terminate();

    /** Whether Ctrl-C in a terminal reaches them by itself. */
    default boolean isInForeground() {
        return true;
    }
}
