package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import java.util.List;
import java.util.function.Consumer;

/** Receives the messages of other members. Thread-safe; does not block. */
public interface PeerInbox {
    /**
     * On the leader: receives commands from another member.
     *
     * @param commands in order
     * @param onLost called, possibly immediately and more than once, when some of them were not or may not have been
     *     logged: notify the sender, which then resends all pending commands
     */
    void commandsReceived(List<CommandEnvelope> commands, Runnable onLost);

    /**
     * On the leader: receives a member's report of its active sessions, which asks the leader to confirm their renewal.
     *
     * @param response called at most once, possibly immediately; must not block
     */
    void reportReceived(ActivityReport report, Consumer<Confirmation> response);

    /** Receives another member's response to this member's activity report. */
    void confirmationReceived(Confirmation response);

    /**
     * On the leader: receives another member's read index request.
     *
     * @param response called at most once, possibly immediately; must not block
     */
    void readIndexRequestReceived(ReadIndexRequest request, Consumer<ReadIndexResponse> response);

    /** Receives another member's response to this member's read index request. */
    void readIndexResponseReceived(ReadIndexResponse response);

    /** On the leader: receives a forwarded heartbeat whose secret must still be checked. */
    default void unverifiedReceived(UnverifiedHeartbeat heartbeat) {}

    /** On the leader: receives a request to pause a session's writes. */
    default void pauseReceived(WritePause pause) {}

    /** Commands of this member may have been lost: the stream broke, or the leader reported it. */
    void commandsLost();
}
