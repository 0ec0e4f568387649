package io.grove.server.pipeline.stream;

import io.grove.access.Denial;
import io.grove.machine.MachineState;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Reply;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SessionOutbox;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.time.ScheduledTask;
import io.grove.server.watch.EventBatch;
import io.grove.server.watch.Replay;
import io.grove.server.watch.ReplayBudget;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchSink;
import io.grove.tree.Caller;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The events of one watch, for a client without a session. The first frame is a {@code Progress} with the zxid after
 * which events follow; then come {@code Events}, and further {@code Progress} when the endpoint requests them. The
 * event of a one-shot watch is followed by {@code Closed}; if the client may not receive the event, no frame follows.
 * Thread-safe.
 */
public final class WatchStream implements WatchSink {
    private final LocalState state;
    private final SessionOutbox outbox;
    private final Watch watch;
    private final Caller caller;
    private final Owner owner;
    private final Consumer<WatchStream> onClose;

    /** Guarded by the state lock. */
    private boolean isRegistered;

    /** The zxid after which missed events remain to be replayed. Written under the state lock. */
    private volatile OptionalLong nextPageAfter = OptionalLong.empty();

    private ScheduledTask expiry = () -> {};
    private Runnable endRateLimitWait = () -> {};

    WatchStream(
            LocalState state,
            SessionOutbox outbox,
            Watch watch,
            Caller caller,
            Owner owner,
            Consumer<WatchStream> onClose) {
        this.state = state;
        this.outbox = outbox;
        this.watch = watch;
        this.caller = caller;
        this.owner = owner;
        this.onClose = onClose;
    }

    /** Registers the watch, and delivers the missed events. Guarded by the state lock. */
    void begin(MachineState current, OptionalLong fromZxid) {
        if (outbox.isEnded()) {
            return;
        }
        Denial denial = watch.denial(current.accessOf(caller));
        if (denial != null) {
            end(Reply.Rejection.of(denial, watch.path()));
            return;
        }
        long zxid = fromZxid.orElse(current.zxid());
        outbox.offer(new OutboundFrame.Progress(zxid));
        ReplayBudget budget = state.replayBudget();
        Replay replay = budget.take(owner(), zxid, watch)
                ? state.resume(this, watch, zxid, StreamWatches.REPLAYED_EVENTS_MAX)
                : state.resync(this, watch);
        isRegistered = !replay.hasMore();
        List<WatchEvent> missed = replay.events();
        if (!missed.isEmpty()) {
            long lastZxid = missed.getLast().zxid();
            if (replay.hasMore()) {
                budget.stoppedAt(lastZxid, watch);
                nextPageAfter = OptionalLong.of(lastZxid);
            }
            outbox.offer(new OutboundFrame.Events(lastZxid, false, missed));
            closeIfOneShot(lastZxid);
        }
    }

    /** Adds the next page of missed events, if there is one. The endpoint calls it when it has emptied the outbox. */
    public void nextPage() {
        if (nextPageAfter.isPresent()) {
            state.locked(() -> {
                OptionalLong fromZxid = nextPageAfter;
                nextPageAfter = OptionalLong.empty();
                if (fromZxid.isPresent()) {
                    begin(state.current(), fromZxid);
                }
            });
        }
    }

    /** Sets the task that ends the stream's wait for a rate limit. Guarded by the state lock. */
    void waitsForRateLimit(Runnable end) {
        endRateLimitWait = end;
    }

    /** Ends the stream with OVERLOADED if it still waits for a rate limit. */
    public void stopWaitingForRateLimit() {
        state.locked(() -> endRateLimitWait.run());
    }

    Watch watch() {
        return watch;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public Owner owner() {
        return owner;
    }

    @Override
    public long eventBytesMax() {
        return outbox.eventBytesMax();
    }

    @Override
    public boolean resumesInPages() {
        return true;
    }

    @Override
    public void deliver(EventBatch batch) {
        outbox.offer(batch);
        closeIfOneShot(batch.zxid());
    }

    private void closeIfOneShot(long zxid) {
        if (watch.mode().isOneShot()) {
            outbox.offer(new OutboundFrame.Closed(zxid));
        }
    }

    /** The frames to send to the client. */
    public SessionOutbox outbox() {
        return outbox;
    }

    /** Adds a progress frame to the outbox, unless other frames, which are more informative, are already queued. */
    public void progress() {
        state.locked(() -> {
            if (isRegistered && outbox.size() == 0) {
                outbox.offer(new OutboundFrame.Progress(state.current().zxid()));
            }
        });
    }

    /** Ends the stream when the token of its caller expires. */
    public void expireWith(Proof proof, Credentials credentials) {
        state.locked(() ->
                expiry = outbox.isEnded() ? expiry : credentials.atExpiry(proof, () -> end(Credentials.EXPIRED)));
    }

    /** Removes the watch. May be called repeatedly. */
    public void close() {
        state.locked(() -> {
            expiry.cancel();
            outbox.discard();
            endRateLimitWait.run();
            state.watches().removeAll(this);
            onClose.accept(this);
        });
    }

    /** Ends the stream from this side. Guarded by the state lock. */
    void end(Reply.Rejection rejection) {
        outbox.offer(new OutboundFrame.Ended(rejection));
        state.watches().removeAll(this);
    }
}
