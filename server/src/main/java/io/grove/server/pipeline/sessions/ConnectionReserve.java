package io.grove.server.pipeline.sessions;

/** Keeps a part of this member's connections free for the sessions of failed members. Thread-safe. */
public interface ConnectionReserve {
    /** The reserve of a member that has no connection limit. */
    ConnectionReserve NONE = new ConnectionReserve() {
        @Override
        public boolean admitsSession(String address) {
            return true;
        }

        @Override
        public long freeForNewSessions() {
            return Integer.MAX_VALUE;
        }

        @Override
        public long used() {
            return 0;
        }

        @Override
        public void sessionAttached() {}
    };

    /** Whether a client at this address, which is already connected, may open a session. */
    boolean admitsSession(String address);

    /** The number of connections that new sessions may still use, without the failover reserve. */
    long freeForNewSessions();

    /** The number of open connections, with or without a session. */
    long used();

    /** Records that a connection has attached to an existing session, and so does not count as a new client. */
    void sessionAttached();
}
