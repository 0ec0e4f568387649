package io.grove.server.request;

/** The protocol of a session stream's client. The core takes all differences between the two protocols from here. */
public enum ClientKind {
    /** A client of Grove's own protocol. */
    GROVE,
    /** A client of ZooKeeper's protocol. */
    ZOOKEEPER;

    /**
     * Whether the client numbers its writes, acknowledges their responses, and resends pending requests on its next
     * stream. Otherwise the member numbers the writes, and a request waits for capacity instead of being rejected.
     */
    public boolean repeatsRequests() {
        return this == GROVE;
    }

    /** Whether the client gives its watches ids. Otherwise a znode has at most one watch of each mode. */
    public boolean numbersWatches() {
        return this == GROVE;
    }

    /** Whether the client can replace a credential. Otherwise it repeats all old ones on each new stream. */
    public boolean renewsTokens() {
        return this == GROVE;
    }

    /** Whether the client keeps the secret in the response to a reconnect, in place of the secret that it has sent. */
    public boolean takesNewSecrets() {
        return this == ZOOKEEPER;
    }

    /** Whether the client can read a long result in pages. */
    public boolean readsPages() {
        return this == GROVE;
    }

    /** Whether operations, watches, identities and characters are limited in number. Otherwise only their bytes are. */
    public boolean hasCountLimits() {
        return this == GROVE;
    }

    /** Whether all responses, including rejections, must arrive in request order. */
    public boolean needsResponsesInOrder() {
        return this == ZOOKEEPER;
    }

    /** Whether the client expects a server without a leader to disconnect it soon, however long its timeout is. */
    public boolean expectsSyncLimit() {
        return this == ZOOKEEPER;
    }

    /** Whether the client takes the expiry of its session as proof that its ephemerals are deleted. */
    public boolean takesExpiryForDeletion() {
        return this == ZOOKEEPER;
    }

    /** Whether the client treats every frame, even an event, as proof that its session is alive. */
    public boolean takesEventsForHeartbeats() {
        return this == ZOOKEEPER;
    }
}
