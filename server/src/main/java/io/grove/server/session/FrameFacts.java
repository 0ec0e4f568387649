package io.grove.server.session;

import io.grove.server.request.ReplyWeight;
import io.grove.server.watch.WatchEvent;

/** The properties of a frame that an outbox needs: its position in the order, and its size. */
public final class FrameFacts {
    private FrameFacts() {}

    /** The zxid by which a frame is ordered, -1 for a frame that may be at any position. */
    static long orderZxid(OutboundFrame frame) {
        return switch (frame) {
            case OutboundFrame.ResponseFrame responded ->
                responded.response().isHistorical() ? -1 : responded.response().zxid();
            case OutboundFrame.Encoded encoded -> encoded.zxid();
            case OutboundFrame.Events events -> events.replayed() ? -1 : events.zxid();
            case OutboundFrame.Progress progress -> progress.zxid();
            case OutboundFrame.Opened opened -> opened.zxid();
            case OutboundFrame.Closed _, OutboundFrame.Ended _ -> -1;
        };
    }

    /** Estimated size in bytes, which is similar on the heap and in the protocol. */
    public static long bytes(OutboundFrame frame) {
        long bytes = SessionOutbox.FRAME_OVERHEAD_BYTES;
        switch (frame) {
            case OutboundFrame.ResponseFrame responded ->
                bytes += ReplyWeight.of(responded.response().reply());
            case OutboundFrame.Encoded encoded -> bytes += encoded.bytes();
            case OutboundFrame.Events events -> {
                for (WatchEvent event : events.events()) {
                    bytes += event.bytesWithNode();
                }
            }
            case OutboundFrame.Opened _, OutboundFrame.Progress _, OutboundFrame.Closed _, OutboundFrame.Ended _ -> {}
        }
        return bytes;
    }
}
