package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.WatchEventType;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A simulated session on one stream, which sends heartbeats and the requests of a test. */
final class ScriptedClient {
    final SessionStream stream;
    final List<Reply> replies = new ArrayList<>();
    final List<WatchEventType> events = new ArrayList<>();
    private long xid;
    long writeNumber;
    SessionId session;
    Reply.Rejection end;
    private Request repeated;

    Credential credential;

    ScriptedClient(SimEnsemble ensemble, int member, Caller caller, ClientKind kind) {
        this(ensemble, member, caller, kind, null);
    }

    ScriptedClient(SimEnsemble ensemble, int member, Caller caller, ClientKind kind, Credential resumed) {
        SimNode node = ensemble.nodes().get(member);
        stream = kind == ClientKind.GROVE
                ? node.core().pipeline().streams().connect(caller, node.clock(), this::drain, ResponseEncoder.NONE)
                : node.core()
                        .pipeline()
                        .streams()
                        .connectUnnumbered(caller, node.clock(), this::drain, ResponseEncoder.NONE);
        if (resumed == null) {
            stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "client", Map.of()));
        } else {
            stream.attach(resumed, 0);
        }
        ensemble.time.advance(100);
        node.clock().repeat(stream::heartbeat, 1_000);
    }

    ScriptedClient send(Request request) {
        assertThat(stream.submit(++xid, request instanceof Request.Write ? ++writeNumber : 0, request))
                .isNull();
        return this;
    }

    /** Sends a write, and sends it once more after each successful response. */
    ScriptedClient repeat(Request write) {
        repeated = write;
        return send(write);
    }

    private void drain() {
        for (OutboundFrame frame = stream.outbox().poll();
                frame != null;
                frame = stream.outbox().poll()) {
            if (frame instanceof OutboundFrame.Opened opened) {
                session = opened.sessionId();
                credential = new Credential(session, opened.secret());
            } else if (frame instanceof OutboundFrame.Ended ended) {
                end = ended.rejection();
            } else if (frame instanceof OutboundFrame.Events received) {
                received.events().forEach(event -> events.add(event.type()));
            } else if (frame instanceof OutboundFrame.ResponseFrame responded) {
                replies.add(responded.response().reply());
                if (repeated != null && responded.response().reply() instanceof Reply.Written) {
                    stream.acknowledged(writeNumber);
                    send(repeated);
                }
            }
        }
    }
}
