package io.grove.ratis.inside;

import java.util.concurrent.ExecutorService;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Stops the log writer thread as soon as the log is closed. The thread polls for work for a second at a time, which
 * would delay every member's shutdown by almost a second.
 *
 * <p>Only private fields of {@code SegmentedRaftLog} and its worker allow waking it. If they cannot be read, the member
 * waits.
 */
public final class LogWriterEnd {
    private static final String WORKER = "raftlog.segmented.SegmentedRaftLogWorker";

    private static final RatisField LOG_WORKER =
            new RatisField("raftlog.segmented.SegmentedRaftLog", "SegmentedRaftLogWorker", "fileLogWorker");
    private static final RatisField RUNNING = new RatisField(WORKER, "boolean", "running");
    private static final RatisField EXECUTOR = new RatisField(WORKER, "ExecutorService", "workerThreadExecutor");

    private final @Nullable Object writer;

    public LogWriterEnd(RaftServer.Division division) {
        writer = writerOf(division);
    }

    private static @Nullable Object writerOf(RaftServer.Division division) {
        try {
            return LOG_WORKER.read(division.getRaftLog());
        } catch (IllegalStateException e) {
            // A start that failed early has no log yet.
            return null;
        }
    }

    /** Interrupts the writer thread if the log is closed; returns whether the log was closed. */
    public boolean interruptIfClosed() {
        if (writer == null || !Boolean.FALSE.equals(RUNNING.read(writer))) {
            return false;
        }
        if (EXECUTOR.read(writer) instanceof ExecutorService thread) {
            // Whatever the thread may still write was not acknowledged, and is truncated at the next start as after a
            // crash.
            thread.shutdownNow();
        }
        return true;
    }
}
