package io.grove.server.peer;

/** Takes the frames of a {@link PeerStream} to the leader. Thread-safe; no method blocks. */
interface Carrier {
    /** Frames are waiting. */
    void send();

    /** Closes the connection. */
    void cancel();
}
