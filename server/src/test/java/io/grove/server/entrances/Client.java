package io.grove.server.entrances;

/** A client at one entrance. Each request blocks, and returns {@link #OK} or the reason for its rejection. */
interface Client {
    String OK = "OK";

    /** The id of the client's session; 0 if it has none. */
    long session();

    /** Creates a znode at the path, or a lock contender below it. */
    String create(String path);

    /** Deletes what the last {@link #create} has created. */
    String delete(String path);

    String read(String path);

    /** Watches a lock that another session holds. Returns when the watch is registered, or when a long poll ends. */
    String watch(String path);

    String heartbeat();

    /** Prepares a {@link #retry}, as a client does that has lost its connection. */
    default void reconnect() {}

    /** Sends the last {@link #create} again. */
    default String retry() {
        throw new UnsupportedOperationException();
    }

    /** Closes the sending side of the client's connections. */
    default void halfClose() {
        throw new UnsupportedOperationException();
    }

    /** Closes the client's connections as the exit of its process would, without closing its session. */
    void leave();
}
