package io.grove.history;

import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A source of the past. */
public interface History {
    /**
     * Feeds a replay with the newest snapshot that is not after a moment, and with the log after it, until the replay
     * has enough or the history ends.
     *
     * @throws HistoryException if a part is missing
     */
    void read(Moment from, Replay replay) throws IOException;

    /** The same history for a reader that needs only these subtrees, and perhaps only their state at one moment. */
    default History about(List<ZnodePath> tops, boolean isOnlyState) {
        return this;
    }

    /** The id of the ensemble, if the history names one; known after a read. */
    Optional<UUID> ensemble();

    /**
     * The state at a moment, proven by a later digest (PAST_EQUALS_THEN).
     *
     * @param progress receives each state on the way
     * @throws HistoryException also if the history ends before the zxid of the moment
     */
    default StateAt.Found stateAt(Moment moment, Replay.Progress progress) throws IOException {
        StateAt search = new StateAt(moment);
        read(moment, new Replay(search, progress));
        return accepted(search.found(), moment);
    }

    /** Whether its end has all acknowledged writes. Files, and members that may be behind, can't know that. */
    default boolean reachesThePresent() {
        return false;
    }

    /** The state that a replay has found, unless writes after the end of this history may belong to the moment. */
    default StateAt.Found accepted(StateAt.Found found, Moment moment) throws HistoryException {
        Mark end = found.provenBy();
        if (!reachesThePresent() && moment.timeMs() != Long.MAX_VALUE && end.timeMs() < moment.timeMs()) {
            throw new HistoryException(
                    "this history ends at " + end + ", and can't tell what happened until " + moment + "; --at "
                            + end.zxid() + " takes its end",
                    null);
        }
        return found;
    }
}
