package io.grove.server.request;

import io.grove.tree.Caller;

/**
 * A reply with its position in the log order.
 * @param zxid the zxid of the state that the reply reflects
 * @param writeZxid for an applied write the zxid at which it took effect, lower than {@code zxid} if the write was
 *     resent; 0 for all other requests
 * @param reply the reply
 * @param isHistorical whether the zxid is that of the request, as for a read of a historical state: only then may it
 *     be lower than in earlier responses
 */
public record ServerResponse(long zxid, long writeZxid, Reply reply, boolean isHistorical) {
    /** The response to a write. */
    public ServerResponse(long zxid, long writeZxid, Reply reply) {
        this(zxid, writeZxid, reply, false);
    }

    /** The response to a non-write request. */
    public static ServerResponse at(long zxid, Reply reply) {
        return new ServerResponse(zxid, 0, reply);
    }

    /** The response to a query on a historical state. */
    public static ServerResponse historical(long zxid, Reply reply) {
        return new ServerResponse(zxid, 0, reply, true);
    }

    /** This response with any rejection worded for this caller; see {@link Reply.Rejection#explainedTo}. */
    public ServerResponse explainedTo(Caller caller) {
        return reply instanceof Reply.Rejection rejection
                ? new ServerResponse(zxid, writeZxid, rejection.explainedTo(caller), isHistorical)
                : this;
    }

    /** Whether the request was rejected. */
    public boolean isRejected() {
        return reply instanceof Reply.Rejection;
    }
}
