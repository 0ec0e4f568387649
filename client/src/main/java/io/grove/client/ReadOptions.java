package io.grove.client;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How to serve a read.
 *
 * @param consistency how fresh the answer must be
 * @param minZxid the answer reflects at least this zxid; pass {@link GroveReader#lastZxidSeen()} of another client to
 *     see at least as much as it has. 0 means no minimum
 * @param atZxid when present: answer from the state at this zxid, which the ensemble keeps for a while; COMPACTED when
 *     it is no longer kept. Such a read cannot register a watch
 * @param watch when set: registers a one-shot watch in the same step as the read, so that no change is missed in
 *     between. It waits for data changes and deletion after {@code get}, for these and creation after {@code exists}
 *     (even if the znode does not exist), for changes of children and deletion after {@code children}; other reads
 *     register none, nor does a read that fails
 */
public record ReadOptions(
        Consistency consistency,
        long minZxid,
        OptionalLong atZxid,
        @Nullable WatchListener watch) {
    /** Throws {@link IllegalArgumentException} for negative zxids, and for a watch on a past state. */
    public ReadOptions {
        if (minZxid < 0) {
            throw new IllegalArgumentException("minZxid " + minZxid + " is negative");
        }
        if (atZxid.isPresent() && atZxid.getAsLong() < 0) {
            throw new IllegalArgumentException("atZxid " + atZxid.getAsLong() + " is negative");
        }
        if (atZxid.isPresent() && watch != null) {
            throw new IllegalArgumentException("a read of a past state can't set a watch");
        }
    }

    private static ReadOptions of(Consistency consistency) {
        return new ReadOptions(consistency, 0, OptionalLong.empty(), null);
    }

    /** SESSION consistency, without a watch. */
    public static ReadOptions session() {
        return of(Consistency.SESSION);
    }

    /** LINEARIZABLE consistency, without a watch. */
    public static ReadOptions linearizable() {
        return of(Consistency.LINEARIZABLE);
    }

    /** STALE consistency, without a watch. */
    public static ReadOptions stale() {
        return of(Consistency.STALE);
    }

    /** The same with a minimum zxid. */
    public ReadOptions withMinZxid(long zxid) {
        return new ReadOptions(consistency, zxid, atZxid, watch);
    }

    /** The same from the state at this zxid. */
    public ReadOptions at(long zxid) {
        return new ReadOptions(consistency, minZxid, OptionalLong.of(zxid), watch);
    }

    /** The same with a one-shot watch. */
    public ReadOptions withWatch(WatchListener listener) {
        return new ReadOptions(consistency, minZxid, atZxid, listener);
    }

    /** The same without a watch. */
    public ReadOptions withoutWatch() {
        return new ReadOptions(consistency, minZxid, atZxid, null);
    }
}
