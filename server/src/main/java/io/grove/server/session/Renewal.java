package io.grove.server.session;

import io.grove.server.request.RefusalReason;
import io.grove.server.request.Reply;
import io.grove.tree.SessionId;

/** A client of this member that waits until a leader has renewed its session. Its methods must not block. */
public interface Renewal {
    /** The reason for which a member sends a client away. */
    Reply.Refusal UNCONFIRMED = Reply.Refusal.of(
            RefusalReason.NO_LEADER, "no leader has confirmed the session to this member: reconnect to another member");

    /** Its session. */
    SessionId sessionId();

    /** The timeout of its session. */
    long timeoutMs();

    /** Returns the number of heartbeats since the last call. */
    int takeHeartbeats();

    /** Whether the client no longer waits. */
    boolean isOver();

    /**
     * A leader has confirmed the session.
     *
     * @param heartbeats the number of heartbeats that may be answered now, oldest first; may be 0
     */
    void confirmed(int heartbeats);

    /** No leader has confirmed the session in time, or the client no longer waits: sends the client away. */
    void abandon();
}
