package io.grove.server.session;

import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.watch.WatchEvent;
import io.grove.tree.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A frame that a member sends on one stream. An endpoint sends each frame completely, in one message of its protocol:
 * all events of one command are sent together, so that a broken stream never separates them.
 */
public sealed interface OutboundFrame {

    /**
     * The session is open, or attached. Always first on a session stream.
     *
     * @param sessionId the session
     * @param secret its secret, null when attached
     * @param timeoutMs the timeout that applies
     * @param ephemeralsMax largest number of its ephemerals, 0 for no limit
     * @param zxid zxid of the opening or attaching
     */
    record Opened(SessionId sessionId, byte @Nullable [] secret, long timeoutMs, long ephemeralsMax, long zxid)
            implements OutboundFrame {}

    /**
     * The response to a request.
     * @param xid the request's xid
     * @param response the response
     */
    record ResponseFrame(long xid, ServerResponse response) implements OutboundFrame {}

    /**
     * A response that is already encoded, see {@link ResponseEncoder}.
     *
     * @param xid the xid of the request
     * @param zxid zxid of the state that it reflects, -1 for a historical state
     * @param message the message to send, as the endpoint knows it
     * @param bytes its size
     */
    record Encoded(long xid, long zxid, Object message, long bytes) implements OutboundFrame {
        /** An encoded response with the same position as the original. */
        public static Encoded of(ResponseFrame response, Object message, long bytes) {
            return new Encoded(response.xid(), FrameFacts.orderZxid(response), message, bytes);
        }
    }

    /**
     * All events of one command for this stream.
     *
     * @param zxid zxid of the command
     * @param replayed whether they come from the history, before the response to the request that registered the watch;
     *     only then may the zxid be lower than that of earlier frames
     * @param events the events in order; empty only if a deferred catch-up found no missed events
     */
    record Events(long zxid, boolean replayed, List<WatchEvent> events) implements OutboundFrame {
        /** Copies the list. */
        public Events {
            events = List.copyOf(events);
        }
    }

    /**
     * The response to a heartbeat, and the progress mark of a stream of watch events.
     *
     * @param zxid this member has applied everything up to this zxid, and has sent every earlier event of this stream
     */
    record Progress(long zxid) implements OutboundFrame {}

    /**
     * The session was closed, or kept for another client to attach, as its client requested. The last frame.
     *
     * @param zxid zxid of that command
     */
    record Closed(long zxid) implements OutboundFrame {}

    /**
     * The stream cannot continue. The last frame.
     *
     * @param rejection the reason
     */
    record Ended(Reply.Rejection rejection) implements OutboundFrame {}

    /** Whether this is the last frame. */
    default boolean isLast() {
        return this instanceof Closed || this instanceof Ended;
    }
}
