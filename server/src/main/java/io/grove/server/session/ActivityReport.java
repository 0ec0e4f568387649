package io.grove.server.session;

import io.grove.replication.TermAck;
import io.grove.tree.SessionId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sessions that have sent data to a member, and the request to confirm them. A report includes all sessions that
 * still wait for a confirmation, so a later report replaces an earlier one.
 *
 * @param stamp when the member made the report, by its own clock, in nanoseconds; later reports have later stamps
 * @param alive the sessions; none if the member only checks its contact
 * @param isUrgent whether the leader should ask its majority immediately, instead of waiting for its next heartbeats
 * @param termAck the sender's acknowledgment of its term, taken after the stamp; null if it has none
 */
public record ActivityReport(
        long stamp,
        Set<SessionId> alive,
        boolean isUrgent,
        @Nullable TermAck termAck) {
    /** Copies the set. */
    public ActivityReport {
        alive = Set.copyOf(alive);
    }

    /** A copy of this report with another acknowledgment. */
    public ActivityReport with(@Nullable TermAck other) {
        return new ActivityReport(stamp, alive, isUrgent, other);
    }
}
