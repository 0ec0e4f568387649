package io.grove.server.session;

import io.grove.server.request.ReplyWeight;
import io.grove.server.watch.WatchEvent;

/** The properties of a frame that an outbox needs: its position in the order, and its size. */
public final class FrameFacts {
    private FrameFacts() {}

    /** The zxid by which a frame is ordered, -1 for a frame that may be at any position. */
    static long orderZxid(OutboundFrame frame) {
        if (frame instanceof OutboundFrame.ResponseFrame responded) {
            return responded.response().isHistorical()
                    ? -1
                    : responded.response().zxid();
        }
        if (frame instanceof OutboundFrame.Encoded encoded) {
            return encoded.zxid();
        }
        if (frame instanceof OutboundFrame.Events events) {
            return events.replayed() ? -1 : events.zxid();
        }
        if (frame instanceof OutboundFrame.Progress progress) {
            return progress.zxid();
        }
        if (frame instanceof OutboundFrame.Opened opened) {
            return opened.zxid();
        }
        return -1;
    }

    /** Estimated size in bytes, which is similar on the heap and in the protocol. */
    public static long bytes(OutboundFrame frame) {
        long bytes = SessionOutbox.FRAME_OVERHEAD_BYTES;
        if (frame instanceof OutboundFrame.ResponseFrame responded) {
            bytes += ReplyWeight.of(responded.response().reply());
        } else if (frame instanceof OutboundFrame.Encoded encoded) {
            bytes += encoded.bytes();
        } else if (frame instanceof OutboundFrame.Events events) {
            for (WatchEvent event : events.events()) {
                bytes += event.bytesWithNode();
            }
        }
        return bytes;
    }
}
