package io.grove.client;

/** The state of a client's session. Later versions may add values, so a {@code switch} needs a default. */
public enum SessionState {
    /** The session is not open yet; operations wait. */
    CONNECTING,
    /** A member serves the session. */
    CONNECTED,
    /**
     * The connection is lost and the client looks for another member; operations wait, and are not lost. A program that
     * relies on an ephemeral (holds a lock, leads) has to assume from now on that it may be deleted when the session
     * timeout is over. This state lasts until a member with a leader answers, because only such a member can report
     * that the session has expired. A client whose token has expired is in this state, too, until it has the next one;
     * its lease continues meanwhile.
     */
    SUSPENDED,
    /** The ensemble has ended the session, and its ephemerals are deleted. Final: create a new client. */
    EXPIRED,
    /** The client was closed, or the ensemble refused to open a session for it. Final. */
    CLOSED
}
