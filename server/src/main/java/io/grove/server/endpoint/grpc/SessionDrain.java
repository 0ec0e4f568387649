package io.grove.server.endpoint.grpc;

import com.google.protobuf.UnknownFieldSet;
import io.grove.api.v1.Closed;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.HeartbeatAck;
import io.grove.api.v1.Item;
import io.grove.api.v1.Items;
import io.grove.api.v1.Opened;
import io.grove.api.v1.SessionCredential;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.ReplyMapping;
import io.grove.server.endpoint.grpc.mapping.WatchMapping;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.session.ConfirmationTimes;
import io.grove.server.session.OutboundFrame;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the frames in the outbox of one session stream, as fast as the client reads (flow control). Responses and
 * events that are queued together are sent in one message. Used by one thread at a time.
 */
final class SessionDrain {
    private static final Logger LOG = LoggerFactory.getLogger(SessionDrain.class);

    /**
     * A message is sent when it has this many responses and events, or {@link #ITEMS_BYTES}. A frame is never split, so
     * a message may be larger.
     */
    private static final int ITEMS_MAX = 512;

    private static final int ITEMS_BYTES = 128 << 10;

    private final GroveConfig config;
    private final Headers headers;
    private final MemberAddresses members;
    private final ServerCallStreamObserver<ConnectResponse> call;
    private final StreamTimes times;
    private volatile @Nullable SessionStream stream;
    private Runnable drainAgain = () -> {};
    private Items.Builder items = Items.newBuilder();
    private int itemsBytes;
    private boolean isEnded;

    SessionDrain(
            GroveConfig config,
            Headers headers,
            MemberAddresses members,
            ServerCallStreamObserver<ConnectResponse> call,
            StreamTimes times) {
        this.config = config;
        this.headers = headers;
        this.members = members;
        this.call = call;
        this.times = times;
    }

    /** Must be called before the client's first frame. {@code again} requests another run of {@link #drain}. */
    void connectTo(SessionStream source, Runnable again) {
        drainAgain = again;
        stream = source;
    }

    /** Encodes a large response on the calling thread, so that sending it only has to copy bytes. */
    static OutboundFrame encode(OutboundFrame.ResponseFrame responded) {
        if (responded.response().isRejected()) {
            return responded;
        }
        Items items;
        try {
            items = Items.newBuilder()
                    .addItems(Item.newBuilder()
                            .setResponse(ReplyMapping.response(responded.xid(), null, responded.response())))
                    .build();
        } catch (RuntimeException | Error bug) {
            // Sending the unencoded frame will hit the same exception, and end the stream.
            return responded;
        }
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(items.toByteString())
                .build();
        // Stores the encoded items as an unknown field, which protobuf sends unchanged and the client reads as the
        // normal items field.
        ConnectResponse message = ConnectResponse.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(ConnectResponse.ITEMS_FIELD_NUMBER, field)
                        .build())
                .build();
        return OutboundFrame.Encoded.of(responded, message, message.getSerializedSize());
    }

    void drain() {
        SessionStream source = stream;
        if (source == null) {
            return;
        }
        try {
            drain(source);
        } catch (RuntimeException | Error bug) {
            // The frames that were taken from the outbox are lost, and the stream must not continue with a gap: the
            // client reattaches.
            LOG.error("event=defect what=session_drain", bug);
            isEnded = true;
            source.disconnected();
            call.onError(ErrorMapping.toException(Rejection.of(RejectionReason.INTERNAL, "internal member error")));
        }
    }

    private void drain(SessionStream source) {
        boolean hasSent = false;
        while (!isEnded && (call.isReady() || source.outbox().isAtEnd())) {
            OutboundFrame frame = source.outbox().poll();
            if (frame == null) {
                break;
            }
            send(frame, source);
            hasSent = true;
        }
        flush();
        if (isEnded || call.isReady()) {
            return;
        }
        if (hasSent) {
            // gRPC writes to the socket in a later task of this thread. Only after that task does a call that is not
            // ready wait for its client.
            drainAgain.run();
        } else {
            source.outbox().transportFull();
            source.outbox().releaseTaken(); // LimitedCall now accounts for the unsent message.
        }
    }

    private void send(OutboundFrame frame, SessionStream source) {
        switch (frame) {
            case OutboundFrame.ResponseFrame responded -> {
                Operation operation = times.responded(responded.xid(), responded.response());
                add(Item.newBuilder()
                        .setResponse(ReplyMapping.response(responded.xid(), operation, responded.response()))
                        .build());
            }
            case OutboundFrame.Encoded encoded -> {
                flush();
                times.done(encoded.xid());
                call.onNext((ConnectResponse) encoded.message());
            }
            case OutboundFrame.Events events ->
                events.events()
                        .forEach(event -> add(Item.newBuilder()
                                .setEvent(WatchMapping.toProto(event))
                                .build()));
            case OutboundFrame.Opened opened -> sendOpened(opened, source);
            case OutboundFrame.Progress(long zxid) -> sendHeartbeatAck(zxid, source);
            case OutboundFrame.Closed(long zxid) -> sendClosed(zxid, source);
            case OutboundFrame.Ended ended -> sendEnded(ended, source);
        }
        if (items.getItemsCount() >= ITEMS_MAX || itemsBytes >= ITEMS_BYTES) {
            flush();
        }
    }

    private void add(Item item) {
        items.addItems(item);
        itemsBytes += item.getSerializedSize();
    }

    private void flush() {
        if (items.getItemsCount() > 0) {
            call.onNext(ConnectResponse.newBuilder().setItems(items).build());
            items = Items.newBuilder();
            itemsBytes = 0;
        }
    }

    private void sendOpened(OutboundFrame.Opened frame, SessionStream source) {
        flush();
        times.opened(frame.sessionId());
        Opened.Builder opened = opened(frame).addAllMembers(members.takeUpdate(source));
        members.advice(source).ifPresent(opened::setZoneAdvice);
        call.onNext(ConnectResponse.newBuilder().setOpened(opened).build());
    }

    private void sendHeartbeatAck(long zxid, SessionStream source) {
        flush();
        HeartbeatAck.Builder ack = HeartbeatAck.newBuilder().setZxid(zxid).addAllMembers(members.takeUpdate(source));
        members.advice(source).ifPresent(ack::setZoneAdvice);
        call.onNext(ConnectResponse.newBuilder().setHeartbeatAck(ack).build());
    }

    private void sendClosed(long zxid, SessionStream source) {
        flush();
        call.onNext(ConnectResponse.newBuilder()
                .setClosed(Closed.newBuilder().setZxid(zxid))
                .build());
        isEnded = true;
        call.onCompleted();
        source.disconnected();
    }

    private void sendEnded(OutboundFrame.Ended ended, SessionStream source) {
        flush();
        times.ended(ended.rejection());
        isEnded = true;
        call.onError(ErrorMapping.toException(ended.rejection()));
        source.disconnected();
    }

    private Opened.Builder opened(OutboundFrame.Opened opened) {
        byte[] secret = opened.secret();
        SessionCredential credential = secret == null
                ? SessionCredential.newBuilder()
                        .setSessionId(opened.sessionId().value())
                        .build()
                : FieldMapping.credential(opened.sessionId(), secret);
        long limitMs = new ConfirmationTimes(config.get(Settings.TICK)).limitMs(opened.timeoutMs());
        return Opened.newBuilder()
                .setSession(credential)
                .setTimeout(FieldMapping.duration(opened.timeoutMs()))
                .setHeader(headers.at(opened.zxid()))
                .setWritesInFlightMax(config.get(Settings.WRITES_IN_FLIGHT_MAX))
                .setDataBytesMax(config.get(Settings.DATA_BYTES_MAX))
                .setCommitOperationsMax(RequestRules.COMMIT_OPERATIONS_MAX)
                .setRequestBytesMax(config.get(Settings.REQUEST_BYTES_MAX))
                .setWatchesMax(config.get(Settings.WATCHES_MAX))
                .setEphemeralsMax(opened.ephemeralsMax())
                .setConfirmationLimit(FieldMapping.duration(limitMs));
    }
}
