package io.grove.cli.past;

import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.StateAt;
import io.grove.machine.MachineState;
import java.time.Instant;
import java.util.Map;

/**
 * Checks that the state that a replay has found is really the moment that the user requested. All commands use this
 * class.
 */
final class Resolver {
    /** A requested time may be this far in the future, because it may come from another machine. */
    private static final long FUTURE_MS_MAX = 1_000;

    /** The log's clock may differ this much from the clock of this machine. */
    private static final long SKEW_MS_MAX = 5_000;

    private Resolver() {}

    /** The state that was found for a moment, unless the timeline or the clock is in doubt. */
    static MachineState resolve(History history, Moment moment, StateAt.Found found) throws HistoryException {
        MachineState state = found.state();
        if (!moment.equals(Moment.LATEST)
                && (state.move().isRunning() || !state.move().equals(found.laterMove()))) {
            throw new HistoryException(
                    "at " + moment + " the data was still in ZooKeeper: choose a point after the end of the move",
                    null);
        }
        requireReliable(history, moment, found.provenBy());
        return state;
    }

    /**
     * Rejects an ambiguous zxid, and a time that does not reliably map to one. The replay has ended at {@code reached}.
     */
    static void requireReliable(History history, Moment moment, Mark reached) throws HistoryException {
        if (history instanceof BackupChainHistory files) {
            files.requireUnambiguous(moment);
        }
        long timeMs = moment.timeMs();
        if (timeMs == Long.MAX_VALUE) {
            return;
        }
        History.LogTime log = history.logTime();
        long endMs = Math.max(log.endMs(), reached.timeMs());
        long nowMs = System.currentTimeMillis();
        if (timeMs > nowMs + FUTURE_MS_MAX) {
            if (timeMs > endMs) {
                throw new PastException(PastException.FUTURE, moment + " is in the future");
            }
            return; // The log has reached this future time, so the user copied it from a listing of the log.
        }
        if (endMs > nowMs + SKEW_MS_MAX) {
            throw doubt(moment, "is " + (endMs - nowMs) / 1_000 + " s ahead of this machine's clock");
        }
        if (log.endMs() != 0 && log.endMs() < log.presentMs() - SKEW_MS_MAX) {
            throw doubt(moment, "is " + (log.presentMs() - log.endMs()) / 1_000 + " s behind this machine's clock");
        }
        for (Map.Entry<Long, Long> jump : log.jumps().entrySet()) {
            if (timeMs > jump.getKey() && timeMs < jump.getValue()) {
                Instant start = Instant.ofEpochMilli(jump.getKey());
                throw doubt(moment, "jumped between " + start + " and " + Instant.ofEpochMilli(jump.getValue()));
            }
        }
        if (timeMs > endMs + (log.presentMs() == 0 ? 0 : SKEW_MS_MAX)) {
            throw new HistoryException(
                    "this history ends at " + reached + ", so it does not cover " + moment + "; --at " + reached.zxid()
                            + " selects its end",
                    null);
        }
    }

    private static HistoryException doubt(Moment moment, String what) {
        return new HistoryException(
                "the log's clock " + what + ", so the writes before " + moment
                        + " cannot be distinguished from later writes: give a zxid instead, which 'grove history list'"
                        + " shows",
                null);
    }
}
