package io.grove.history;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The history that a member retains. Any thread may call it; reads are slow. */
public interface KeptHistory {
    /** The history of a member whose log has not started. */
    KeptHistory NONE = new KeptHistory() {};

    /** The message of all failures of {@link #NONE}. */
    String NOT_RUNNING = "this member has not started its log";

    /**
     * How far back a history reaches without a gap.
     *
     * @param zxid the zxid of the oldest state
     * @param timeMs the time of that state; of the first command, if the state is empty
     * @param bytes the size of the files that are kept only for the history
     */
    record Reach(long zxid, long timeMs, long bytes) {}

    /** How far back the history reached a few seconds ago; empty if unknown. */
    default Optional<Reach> reach() {
        return Optional.empty();
    }

    /**
     * Sends the sink the newest snapshot that is not after the moment, and the entries up to the last applied one
     * (ONLY_COMMITTED), with a {@link Mark} (position and digest) at each later snapshot and at the end.
     *
     * @throws HistoryException if a part is missing
     */
    default void read(Moment from, HistorySink sink) throws IOException {
        throw new HistoryException(NOT_RUNNING, null);
    }

    /** Like {@link #read}, but sends only the entries after this log index, without a snapshot. */
    default void readAfter(long index, HistorySink sink) throws IOException {
        throw new HistoryException(NOT_RUNNING, null);
    }

    /**
     * Deletes the history, and each snapshot and log file that was written in the given Raft term or before. If this
     * member leads in this term, it ends the term, because only a new term closes the open log files. No snapshot
     * remains that is older than the state at this call. The future completes within {@code limitMs}.
     */
    default CompletableFuture<Void> purge(long term, long limitMs) {
        return CompletableFuture.failedFuture(new IOException(NOT_RUNNING));
    }
}
