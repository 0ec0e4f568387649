package io.grove.server.watch;

import io.grove.server.history.KeptState;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Builds the events that a sink (a client's stream) receives together. Their number is limited to what fits into a
 * message; a sink with more events gets RESYNC instead.
 *
 * <p>The znodes in them have their own limit, beyond which they are left out: a commit that sets one large znode
 * thousands of times has thousands of events, each with all its data. A znode is also left out if the sink's caller may
 * not read it in the state from which it is taken, or now, whatever applied at the time of the event.
 */
final class EventFrame {
    private final WatchSink sink;
    private final int eventsMax;
    private int events;
    private long firstZxid = Long.MAX_VALUE;
    private long bytesLeft;
    private long nodeBytesLeft;
    private boolean isOverfull;
    private boolean lacksDataOfLaterWrite;

    EventFrame(WatchSink sink, int eventsMax) {
        this.sink = sink;
        this.eventsMax = eventsMax;
        this.bytesLeft = sink.eventBytesMax();
        this.nodeBytesLeft = sink.eventBytesMax();
    }

    /**
     * Counts the next event and returns it; null if the frame is overfull.
     *
     * @param state the state after the write with this zxid, null if it is no longer kept
     * @param fired the watches that match it
     */
    @Nullable WatchEvent next(long zxid, WatchableChange watchable, @Nullable KeptState state, FiredWatches fired) {
        WatchEvent event = new WatchEvent(
                zxid,
                watchable.type(),
                watchable.path(),
                fired.ids(),
                state == null ? null : find(zxid, state, watchable.path(), fired));
        bytesLeft -= event.bytes();
        isOverfull |= bytesLeft < 0 || events == eventsMax || watchable.type() == WatchEventType.RESYNC;
        if (isOverfull) {
            return null;
        }
        events++;
        firstZxid = Math.min(firstZxid, zxid);
        return event;
    }

    /** Whether an event did not fit. */
    boolean isOverfull() {
        return isOverfull;
    }

    /** Whether a znode was left out of a write's event that would have had more room in a frame of its own. */
    boolean lacksDataOfLaterWrite() {
        return lacksDataOfLaterWrite;
    }

    private @Nullable EventNode find(long zxid, KeptState kept, ZnodePath path, FiredWatches fired) {
        Znode znode = fired.withStat() ? kept.state().tree().find(path) : null;
        if (znode == null || !kept.allows(kept.accessOf(sink.caller()), Permission.READ, path, znode)) {
            return null;
        }
        int bytes = fired.withData() ? znode.dataLength() : 0;
        if (bytes > nodeBytesLeft) {
            lacksDataOfLaterWrite |= firstZxid < zxid;
            return null;
        }
        nodeBytesLeft -= bytes;
        return new EventNode(znode.stat(), fired.withData() ? znode.data() : null);
    }
}
