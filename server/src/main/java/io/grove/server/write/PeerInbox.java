package io.grove.server.write;

import io.grove.command.CommandEnvelope;
import io.grove.replication.MemberId;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.Confirmation;
import io.grove.tree.SessionId;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Receives the messages of other members. Thread-safe; does not block. */
public interface PeerInbox {
    /**
     * Another member sends commands to this one, as the leader.
     *
     * @param commands in order
     * @param onLost called, possibly immediately and more than once, when some of them were not or may not have been
     *     logged: notify the sender, which then sends all commands without an answer again
     */
    void commandsReceived(List<CommandEnvelope> commands, Runnable onLost);

    /** A member of an earlier version reports sessions with heartbeats to this one, as the leader. */
    void activityReceived(Collection<SessionId> alive);

    /**
     * The same with a request to confirm them.
     *
     * @param answer called at most once, possibly immediately; must not block
     */
    void reportReceived(ActivityReport report, Consumer<Confirmation> answer);

    /** Another member has answered a report of this one. */
    void reportAnswered(MemberId by, Confirmation answer);

    /**
     * Another member asks this one, as the leader, on behalf of its linearizable reads.
     *
     * @param answer called at most once, possibly immediately; must not block
     */
    void questionReceived(ReadQuestion question, Consumer<ReadAnswer> answer);

    /** Another member has answered a question of this one. */
    void questionAnswered(MemberId by, ReadAnswer answer);

    /** Another member passes a heartbeat to this one, as the leader, which has to check the secret. */
    default void unverifiedReceived(UnverifiedHeartbeat heartbeat) {}

    /** Commands of this member may have been lost: the stream broke, or the leader reported it. */
    void commandsLost();
}
