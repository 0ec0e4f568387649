package io.grove.server.longpoll;

import io.grove.server.pipeline.stream.WatchStream;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.session.FrameFacts;
import io.grove.server.session.OutboundFrame;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Returns the first events of a persistent watch, or none when the wait is over. */
public final class PollCall extends WaitingCall {
    /** No further write is added to a response of this size. Including the last write, it stays below gRPC's 4 MiB. */
    private static final long RESPONSE_BYTES = 1 << 20;

    /** How long a poll waits for this member to reach the client's zxid, even if the client requested no wait. */
    private static final long CATCH_UP_MS = 500;

    private final Watch watch;
    private final OptionalLong fromZxid;
    private final List<WatchEvent> events = new ArrayList<>();
    private long bytes;

    /** The events are complete up to this zxid; -1 until the watch is registered. */
    private long zxid = -1;

    /** A poll for the events after a zxid, or after the current one. */
    public PollCall(CallContext context, Watch watch, OptionalLong fromZxid) {
        super(context);
        this.watch = watch;
        this.fromZxid = fromZxid;
    }

    @Override
    long waitMinMs() {
        return isBehind() ? CATCH_UP_MS : 0;
    }

    private boolean isBehind() {
        return fromZxid.orElse(0) > context.core().state().zxid();
    }

    @Override
    void begin() {
        watch(watch, fromZxid);
    }

    @Override
    void resume(WatchStream stream) {
        Reply.Rejection rejection = drain(stream);
        if (rejection == null && zxid >= 0 && events.isEmpty() && isDue()) {
            // Request the current zxid, so that the client's next poll starts within the retained history. The progress
            // frame follows any events that are still being replayed.
            stream.progress();
            rejection = drain(stream);
        }
        if (rejection == null && zxid < 0 && isDue() && isBehind()) {
            rejection = Reply.Rejection.of(
                    RejectionReason.STALE_READ_REFUSED,
                    "this member is at zxid " + context.core().state().zxid() + ", which is before from_zxid");
        }
        if (rejection != null && events.isEmpty()) {
            finish(0, rejection);
        } else if (!events.isEmpty() || (zxid >= 0 && isDue())) {
            finish(zxid, new Reply.Polled(List.copyOf(events)));
        }
    }

    /** Takes the waiting frames; returns the reason if the stream has ended. */
    private Reply.@Nullable Rejection drain(WatchStream stream) {
        while (bytes < RESPONSE_BYTES) {
            OutboundFrame frame = stream.outbox().poll();
            switch (frame) {
                case OutboundFrame.Progress progress -> zxid = progress.zxid();
                case OutboundFrame.Events more -> {
                    zxid = more.zxid();
                    events.addAll(more.events());
                    bytes += FrameFacts.bytes(more);
                }
                case OutboundFrame.Ended ended -> {
                    return ended.rejection();
                }
                case OutboundFrame.Closed _ -> {
                    return null;
                }
                case null -> {
                    return null;
                }
                case OutboundFrame.Opened _, OutboundFrame.ResponseFrame _, OutboundFrame.Encoded _ ->
                    throw new IllegalStateException("not a frame of a watch stream: " + frame.getClass());
            }
        }
        return null;
    }
}
