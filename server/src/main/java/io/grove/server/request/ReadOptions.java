package io.grove.server.request;

import java.util.OptionalLong;

/**
 * How to serve a read.
 * @param consistency how fresh the result must be
 * @param minZxid the result reflects at least this zxid
 * @param atZxid when present, the result reflects the state at this zxid, whatever happened since
 */
public record ReadOptions(Consistency consistency, long minZxid, OptionalLong atZxid) {
    /** A read that sees every write that was acknowledged before it. */
    public static final ReadOptions LINEARIZABLE = new ReadOptions(Consistency.LINEARIZABLE, 0);

    /** A read of the newest state. */
    public ReadOptions(Consistency consistency, long minZxid) {
        this(consistency, minZxid, OptionalLong.empty());
    }

    /**
     * A read of the state at a zxid. This state is the same on every member and never changes, so the read only waits
     * for it: neither the leader nor what a session has seen matters.
     */
    public static ReadOptions at(long zxid) {
        return new ReadOptions(Consistency.STALE, zxid, OptionalLong.of(zxid));
    }
}
