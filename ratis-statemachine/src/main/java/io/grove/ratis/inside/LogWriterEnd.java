package io.grove.ratis.inside;

import java.util.concurrent.ExecutorService;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Ends the thread that writes the log as soon as the log was closed. It looks for work for a second at a time, so that
 * every member would need almost a second longer to stop.
 *
 * <p>Ratis has no other way to wake it than private fields. If these cannot be read, the member waits.
 */
public final class LogWriterEnd {
    private final @Nullable Object writer;

    /** For the log of this division. */
    public LogWriterEnd(RaftServer.Division division) {
        writer = writerOf(division);
    }

    private static @Nullable Object writerOf(RaftServer.Division division) {
        try {
            return RatisFields.read(division.getRaftLog(), "fileLogWorker");
        } catch (IllegalStateException e) {
            // A start that failed early has no log yet.
            return null;
        }
    }

    /** Whether the log was closed, and its thread got the signal to end. */
    public boolean hasten() {
        if (writer == null || !Boolean.FALSE.equals(RatisFields.read(writer, "running"))) {
            return false;
        }
        if (RatisFields.read(writer, "workerThreadExecutor") instanceof ExecutorService thread) {
            // What it may still write was not acknowledged, and is cut off at the next start as after a crash.
            thread.shutdownNow();
        }
        return true;
    }
}
