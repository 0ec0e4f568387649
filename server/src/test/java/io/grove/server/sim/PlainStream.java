package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Reply;
import io.grove.server.request.ReplyWeight;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.session.Session;
import io.grove.tree.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A session stream of either protocol that a test drives manually, at a {@link SimMember}. */
final class PlainStream {
    private final SimMember member;
    private final ClientKind kind;
    private final SessionStream stream;
    private long lastXid;
    private long lastWriteNumber;
    private Credential credential;
    private long largestEncodedBytes;

    private PlainStream(SimMember member, ClientKind kind) {
        this.member = member;
        this.kind = kind;
        RequestPipeline pipeline = member.core().pipeline();
        stream = kind == ClientKind.GROVE
                ? pipeline.streams().connect(Caller.ANONYMOUS, member.time(), () -> {}, this::encode)
                : pipeline.streams().connectUnnumbered(Caller.ANONYMOUS, member.time(), () -> {}, this::encode);
    }

    private OutboundFrame encode(OutboundFrame.ResponseFrame frame) {
        largestEncodedBytes =
                Math.max(largestEncodedBytes, ReplyWeight.of(frame.response().reply()));
        return frame;
    }

    /** The size of the largest response that the member has asked the endpoint to encode in advance. */
    long largestEncodedBytes() {
        return largestEncodedBytes;
    }

    static PlainStream open(SimMember member, ClientKind kind) {
        PlainStream client = new PlainStream(member, kind);
        client.stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of()));
        member.time().advance(50);
        OutboundFrame.Opened opened =
                (OutboundFrame.Opened) client.stream.outbox().poll();
        client.credential = new Credential(opened.sessionId(), opened.secret());
        return client;
    }

    /** Disconnects, and attaches a new stream, whose first frame carries the result of the attach. */
    PlainStream reconnect() {
        stream.disconnected();
        PlainStream next = new PlainStream(member, kind);
        next.credential = credential;
        next.stream.attach(credential, 0);
        member.time().advance(50);
        return next;
    }

    boolean hasSession() {
        return session() != null;
    }

    Session session() {
        return member.core().state().sessions().find(credential.sessionId());
    }

    SessionStream stream() {
        return stream;
    }

    void submit(Request request) {
        long writeNumber = request instanceof Request.Write ? ++lastWriteNumber : 0;
        assertThat(stream.submit(++lastXid, writeNumber, request)).isNull();
    }

    /** Submits a request, and returns its reply. Earlier frames are discarded. */
    Reply call(Request request) {
        submit(request);
        if (request instanceof Request.Write) {
            member.time().advance(50);
        }
        List<Reply> replies = replies();
        return replies.get(replies.size() - 1);
    }

    /** Drains the outbox. A frame that ends the stream is returned as its rejection. */
    List<Reply> replies() {
        List<Reply> replies = new ArrayList<>();
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            if (frame instanceof OutboundFrame.ResponseFrame responded) {
                replies.add(responded.response().reply());
            } else if (frame instanceof OutboundFrame.Ended ended) {
                replies.add(ended.rejection());
            }
        }
        return replies;
    }
}
