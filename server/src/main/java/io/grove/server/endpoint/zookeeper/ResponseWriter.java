package io.grove.server.endpoint.zookeeper;

import io.grove.api.internal.text.Escapes;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.time.Ticker;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.tree.SessionId;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ReplyHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the frames in a session stream's outbox while the client reads them. Use only on the connection's thread,
 * unless noted otherwise.
 * <p>When this member cannot continue the session, it closes the connection, and the client continues at another
 * member. ZooKeeper's clients understand no other signal.
 */
final class ResponseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);
    private static final int EVENT_XID = -1;
    private static final int PING_XID = -2;
    private static final int EVENT_HEADER_BYTES = 32;

    /** The size of a batch of watch events. */
    private static final int EVENT_BATCH_BYTES = 4 << 10;

    private final SessionStream stream;
    private final RequestIntake requests;
    private final StreamTimes times;
    private final Traffic traffic;
    private final RecordWriter writer;
    private final Ticker ticker;
    private @Nullable ConnectFrame handshake;
    /** The last frame's events that are not sent yet. There may be very many. */
    private Iterator<WatchEvent> events = Collections.emptyIterator();

    private boolean isEnded;
    private boolean isAbandoned;

    // The connection's session; null until it is open. Read by the threads that list the connections.
    private volatile OutboundFrame.@Nullable Opened opened;
    private volatile long lastZxid;
    private volatile LastResponse lastResponse;

    ResponseWriter(
            SessionStream stream,
            RequestIntake requests,
            StreamTimes times,
            Traffic traffic,
            RecordWriter writer,
            Ticker ticker) {
        this.stream = stream;
        this.requests = requests;
        this.times = times;
        this.traffic = traffic;
        this.writer = writer;
        this.ticker = ticker;
        this.lastResponse = LastResponse.handshake(ticker.wallMillis());
    }

    void handshakeRead(ConnectFrame first) {
        handshake = first;
    }

    boolean isEnded() {
        return isEnded || writer.isClosed();
    }

    /** Whether the client is reading its responses. If not, no more requests are read from it. */
    boolean isReady() {
        return writer.isReady();
    }

    void drain() {
        if (!writer.isReady() && !isAbandoned && stream.outbox().isEnded()) {
            isAbandoned = true;
            if (stream.outbox().last() instanceof OutboundFrame.Ended ended) {
                logCutOff(ended.rejection().message());
            }
            writer.abandon(); // The client is not reading, so it may never see that its stream has ended.
        }
        while (!isEnded() && writer.isReady()) {
            if (events.hasNext()) {
                stream.outbox().transportProgressed();
                sendEvents();
                continue;
            }
            OutboundFrame frame = stream.outbox().poll();
            if (frame == null) {
                break;
            }
            send(frame);
        }
        writer.flush();
        if (!writer.isReady()) {
            stream.outbox().transportFull();
            if (!events.hasNext()) {
                stream.outbox().releaseTaken(); // RecordWriter now accounts for the unsent frames.
            }
        }
    }

    private void send(OutboundFrame frame) {
        switch (frame) {
            case OutboundFrame.ResponseFrame responded -> {
                times.responded(responded.xid(), responded.response());
                respond(requests.complete(responded.xid()), responded.response());
            }
            case OutboundFrame.Encoded encoded -> {
                times.done(encoded.xid());
                sent(requests.complete(encoded.xid()), encoded.zxid());
                writer.write((ByteBuf) encoded.message());
            }
            case OutboundFrame.Events next -> events = next.events().iterator();
            case OutboundFrame.Progress progress -> {
                lastResponse = lastResponse.next(OpCode.PING, PING_XID, ticker.wallMillis());
                writer.write(PING_XID, progress.zxid(), ErrorCodes.OK);
            }
            case OutboundFrame.Opened open -> {
                times.opened(open.sessionId());
                opened = open;
                ConnectFrame first = handshake();
                writer.writeConnected(first.opened(open), first.hasReadOnly());
            }
            case OutboundFrame.Closed closed -> {
                RequestInProgress closing = requests.closing();
                if (closing != null) {
                    writer.write(closing.xid(), closed.zxid(), ErrorCodes.OK);
                }
                end();
            }
            case OutboundFrame.Ended ended -> {
                times.ended(ended.rejection());
                ended(ended.rejection());
            }
        }
    }

    private void respond(RequestInProgress request, ServerResponse response) {
        if (request.isOwn()) {
            if (response.reply() instanceof Rejection rejection) {
                LOG.warn(
                        "event=quota_not_set path={} reason={}",
                        Escapes.LOG.quoted(request.path()),
                        Escapes.LOG.quoted(rejection.message()));
            }
            return;
        }
        if (response.reply() instanceof Rejection rejection && endsConnection(request, rejection.reason())) {
            cutOff(request.opCode() + ": " + rejection.message());
            return;
        }
        // An authentication's zxid is not in response order, so it is sent as 0. So is that of a rejected watch
        // restore, because a newer zxid would hide missed events from the client's next restore.
        boolean hasNoZxid =
                request.opCode() == OpCode.AUTH || (request.opCode().restoresWatches() && response.isRejected());
        long zxid = hasNoZxid ? 0 : response.zxid();
        sent(request, zxid);
        ReplyMapping.write(writer, request, zxid, requests.understandable(request, response.reply()));
        if (response.reply() instanceof Reply.Written) {
            request.followUps().forEach(requests::follow);
        }
    }

    private void sent(RequestInProgress request, long zxid) {
        lastZxid = Math.max(lastZxid, zxid);
        lastResponse = lastResponse.next(request.opCode(), request.xid(), ticker.wallMillis());
        traffic.responded(requests.ageMs(request));
    }

    /** Whether to close the connection instead of responding. Clients ignore the response to a watch restore. */
    private static boolean endsConnection(RequestInProgress request, RejectionReason reason) {
        boolean exceedsLimit = reason == RejectionReason.OVERLOADED || reason == RejectionReason.TOO_LARGE;
        return ErrorCodes.isConnectionLoss(reason) || (request.opCode().restoresWatches() && exceedsLimit);
    }

    /**
     * Sends the next batch of events.
     *
     * <p>RESYNC follows a snapshot, or a write with too many events. ZooKeeper's protocol has no such event, but a
     * client that reconnects restores its watches, and then gets the events that they have missed.
     */
    private void sendEvents() {
        List<List<Record>> batch = new ArrayList<>();
        boolean isResync = false;
        for (int bytes = 0; bytes < EVENT_BATCH_BYTES && events.hasNext() && !isResync; ) {
            WatchEvent event = events.next();
            isResync = event.type() == WatchEventType.RESYNC;
            if (!isResync) {
                batch.add(List.of(new ReplyHeader(EVENT_XID, event.zxid(), ErrorCodes.OK), WatchMapping.toJute(event)));
                bytes += EVENT_HEADER_BYTES + event.path().value().length();
            }
        }
        if (!events.hasNext()) {
            events = Collections.emptyIterator(); // An exhausted iterator would keep its whole list in memory.
        }
        writer.writeAll(batch);
        if (isResync) {
            cutOff("this member caught up from a snapshot, or a write had too many watch events");
        }
    }

    private void ended(Rejection rejection) {
        RequestInProgress proof = requests.authenticating();
        if (rejection.equals(Credentials.REQUIRED)) {
            RequestInProgress awaited = requests.awaited();
            if (awaited != null) {
                writer.write(awaited.xid(), 0, ErrorCodes.AUTHENTICATION_REQUIRED);
            }
        } else if (rejection.reason() == RejectionReason.AUTH_FAILED && proof != null) {
            writer.write(proof.xid(), 0, ErrorCodes.AUTH_FAILED);
        } else if (opened == null && isGone(rejection.reason())) {
            expire();
        }
        cutOff(rejection.message());
    }

    /** Reports to the client that its session does not exist. */
    void expire() {
        writer.writeConnected(ConnectFrame.expired(), handshake().hasReadOnly());
        end();
    }

    private static boolean isGone(RejectionReason reason) {
        return reason == RejectionReason.SESSION_EXPIRED || reason == RejectionReason.WRONG_SECRET;
    }

    private ConnectFrame handshake() {
        return Objects.requireNonNull(handshake, "the frame that is answered");
    }

    /** Closes the connection, though the client has not asked for it. */
    void cutOff(String reason) {
        if (!isEnded) {
            logCutOff(reason);
            end();
        }
    }

    private void logCutOff(String reason) {
        LOG.info(
                "event=zookeeper_client_cut_off client={} session={} reason=\"{}\"",
                writer.client(),
                session(),
                reason);
    }

    /** Sends what was written, then closes the connection. The session lives on. Idempotent. */
    void end() {
        if (!isEnded) {
            isEnded = true;
            writer.close();
            stream.disconnected();
        }
    }

    /** Sends a text, then closes the connection. May be called from any thread. */
    void endWith(String text) {
        writer.closeWith(text);
    }

    /** The connection's session; null until it has one. May be called from any thread. */
    @Nullable SessionId session() {
        OutboundFrame.Opened open = opened;
        return open == null ? null : open.sessionId();
    }

    /** The session's timeout; 0 until there is a session. May be called from any thread. */
    long timeoutMs() {
        OutboundFrame.Opened open = opened;
        return open == null ? 0 : open.timeoutMs();
    }

    /** The zxid of the newest response. May be called from any thread. */
    long lastZxid() {
        return lastZxid;
    }

    /** The last response on this connection. May be called from any thread. */
    LastResponse lastResponse() {
        return lastResponse;
    }
}
