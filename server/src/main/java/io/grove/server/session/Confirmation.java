package io.grove.server.session;

import io.grove.tree.SessionId;
import java.util.Set;

/** The response to an {@link ActivityReport}. */
public sealed interface Confirmation {
    /**
     * The leader has renewed the sessions of a report, and a majority has confirmed the leader since the report was
     * made. So none of the sessions expires before its timeout has passed since then, whichever member leads by then.
     *
     * @param stamp the stamp of the report
     * @param rejected the exceptions: sessions that the leader does not know, or whose expiry it has proposed
     */
    record Granted(long stamp, Set<SessionId> rejected) implements Confirmation {
        /** Copies the set. */
        public Granted {
            rejected = Set.copyOf(rejected);
        }
    }

    /** The member that received the report does not lead, or not yet. */
    record NotLeading() implements Confirmation {}
}
