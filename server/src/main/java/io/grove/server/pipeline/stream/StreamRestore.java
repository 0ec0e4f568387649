package io.grove.server.pipeline.stream;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.request.Consistency;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.server.watch.Watch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins the requests in which a ZooKeeper client restores its watches, so that they get one replay in one order. The
 * protocol does not mark the last request. So a request with persistent or recursive watches waits until a request of
 * another kind arrives, or until the client pauses. The Java client sends those watches first. Guarded by the state
 * lock, unless a method says otherwise.
 */
final class StreamRestore {
    /**
     * A restore is complete when no further request has begun to arrive for this time. It is short, because the client
     * is already connected, and its watches are not registered yet.
     */
    private static final long PAUSE_MS = 25;

    /** The pause after a large request, which may be one of many on a slow link. */
    private static final long PAUSE_AFTER_LARGE_MS = 250;

    private final LocalState state;
    private final Scheduler scheduler;
    private final StreamOrder order;
    private final StreamWatches watches;
    private final boolean isReplayOn;

    /** The restore that waits for further requests. */
    private volatile @Nullable Restore open;

    private volatile boolean isRequestExpected;
    private boolean hasLargeRequest;
    private long requestCount;

    /**
     * One or more requests.
     *
     * @param watches their watches that are still to be restored
     * @param proceed lets the requests run
     */
    private record Restore(long seenZxid, List<Watch> watches, Runnable proceed) {}

    StreamRestore(LocalState state, Scheduler scheduler, GroveConfig config, StreamOrder order, StreamWatches watches) {
        this.state = state;
        this.scheduler = scheduler;
        this.order = order;
        this.watches = watches;
        this.isReplayOn = config.get(ZooKeeperSettings.WATCH_REPLAY);
    }

    StreamWatches watches() {
        return watches;
    }

    /** The client has not paused: the endpoint is receiving a large request, and will submit it. Needs no lock. */
    void expectRequest() {
        isRequestExpected = true;
    }

    /** Must be called for every request of the stream, before it is admitted. Needs no lock. */
    void arrived(Request request) {
        Restore waiting = open;
        if (waiting != null
                && !(request instanceof Request.RearmWatches rearm && rearm.seenZxid() == waiting.seenZxid())) {
            state.locked(this::complete);
        }
        if (isRequestExpected) {
            state.locked(() -> {
                isRequestExpected = false;
                hasLargeRequest = true;
                awaitPause();
            });
        }
    }

    /** Restores the watches of a request, and responds to it. */
    void add(StreamOrder.Admitted admitted, Request.RearmWatches rearm) {
        if (open == null
                && isReplayOn
                && rearm.watches().stream().anyMatch(watch -> !watch.mode().isOneShot())) {
            open = new Restore(rearm.seenZxid(), new ArrayList<>(), order.pause());
        }
        Restore waiting = open;
        List<Watch> joined = waiting == null ? new ArrayList<>() : waiting.watches();
        joined.addAll(rearm.watches());
        awaitPause();
        order.respond(
                admitted,
                new ReadOptions(Consistency.STALE, rearm.seenZxid()),
                root -> restore(root, rearm.seenZxid(), joined));
    }

    private void awaitPause() {
        long count = ++requestCount;
        if (open != null) {
            Runnable check = () -> {
                if (count == requestCount && !isRequestExpected) {
                    complete();
                }
            };
            scheduler.schedule(() -> state.locked(check), hasLargeRequest ? PAUSE_AFTER_LARGE_MS : PAUSE_MS);
        }
    }

    private void complete() {
        Restore waiting = open;
        open = null;
        if (waiting != null) {
            waiting.proceed().run();
        }
    }

    /**
     * The first of the joined requests restores the watches of all. A response repeats the request's zxid, because
     * clients adopt it: if the restore is interrupted, the next one must start from the same zxid.
     */
    private ServerResponse restore(MachineState current, long seenZxid, List<Watch> joined) {
        Reply.Rejection rejection = watches.rearm(current, new Request.RearmWatches(seenZxid, joined));
        joined.clear();
        return rejection == null
                ? ServerResponse.historical(seenZxid, new Reply.WatchAdded())
                : ServerResponse.at(current.zxid(), rejection);
    }
}
