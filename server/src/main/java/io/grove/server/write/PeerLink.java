package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.replication.MemberId;
import io.grove.server.session.ActivityReport;
import java.util.List;

/**
 * An ordered stream from this member to the leader. Thread-safe. May be called under the state lock, so an
 * implementation must be quick, and never block.
 */
public interface PeerLink {
    /**
     * Sends commands to the leader. Accepted commands arrive in order or are lost; when some may have been lost, the
     * link calls {@link PeerInbox#commandsLost} at this member.
     *
     * @return false if nothing was sent, because there is no connection or too much is waiting; the commands are resent
     *     later
     */
    boolean sendCommands(MemberId leader, List<CommandEnvelope> commands);

    /**
     * Sends a read index request, ahead of all later commands; a later round's request may replace it. Any response
     * goes to {@link PeerInbox#readIndexResponseReceived} at this member.
     *
     * @return false if it was not sent
     */
    boolean sendReadIndexRequest(MemberId leader, ReadIndexRequest request);

    /**
     * Sends a report of active sessions, ahead of all later commands. Any response goes to
     * {@link PeerInbox#confirmationReceived} at this member.
     *
     * @return false if it was not sent
     */
    boolean sendReport(MemberId leader, ActivityReport report);

    /**
     * Sends a heartbeat of a session that this member does not know, for the leader to check.
     *
     * @return false if it was not sent
     */
    default boolean sendUnverified(MemberId leader, UnverifiedHeartbeat heartbeat) {
        return false;
    }

    /**
     * Asks the leader to pause a session's writes.
     *
     * @return false if it was not sent
     */
    default boolean sendPause(MemberId leader, WritePause pause) {
        return false;
    }
}
