package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.ClientKind;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A simulated session whose transport takes frames only as fast as the test allows. It keeps sending heartbeats. */
final class PacedClient {
    private static final long ROUND_MS = 10;

    final List<Reply> replies = new ArrayList<>();
    int events;
    Reply.@Nullable Rejection end;

    private final SimTime time;
    private final SessionStream stream;
    private long framesPerRound = Long.MAX_VALUE;
    private long framesLeft = Long.MAX_VALUE;
    private long xid;
    private long writeNumber;
    private Runnable onReply = () -> {};

    PacedClient(MemberCore member, SimTime time, ClientKind kind) {
        this.time = time;
        stream = kind == ClientKind.GROVE
                ? member.pipeline().streams().connect(Caller.ANONYMOUS, time, this::drain, ResponseEncoder.NONE)
                : member.pipeline()
                        .streams()
                        .connectUnnumbered(Caller.ANONYMOUS, time, this::drain, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "client", Map.of()));
        time.advance(100);
        assertThat(end).isNull();
        time.repeat(stream::heartbeat, 1_000);
    }

    PacedClient freeze() {
        framesPerRound = 0;
        framesLeft = 0;
        stream.outbox().transportFull();
        return this;
    }

    PacedClient readPerSecond(int frames) {
        framesPerRound = frames * ROUND_MS / 1_000;
        framesLeft = framesPerRound;
        time.repeat(
                () -> {
                    framesLeft = framesPerRound;
                    drain();
                },
                ROUND_MS);
        return this;
    }

    PacedClient watch(ZnodePath path) {
        send(new Request.AddWatch(new Watch(1, path, WatchMode.PERSISTENT_RECURSIVE), OptionalLong.empty()));
        time.advance(1);
        return this;
    }

    void send(Request request) {
        assertThat(offer(request)).isTrue();
    }

    /** Sends a request, unless the member would stop reading from this ZooKeeper client instead. */
    boolean offer(Request request) {
        return stream.submit(++xid, request instanceof Request.Write ? ++writeNumber : 0, request) == null;
    }

    /** Sends a write this many times, and keeps a window of them in flight. */
    void sendAll(Request write, int count, int window) {
        long lastNumber = writeNumber + count;
        onReply = () -> {
            stream.acknowledged(replies.size());
            if (writeNumber < lastNumber) {
                send(write);
            }
        };
        for (int i = 0; i < window; i++) {
            send(write);
        }
    }

    private void drain() {
        while (framesLeft > 0 || stream.outbox().isAtEnd()) {
            OutboundFrame frame = stream.outbox().poll();
            if (frame == null) {
                return;
            }
            framesLeft--;
            if (frame instanceof OutboundFrame.Ended ended) {
                end = ended.rejection();
                stream.disconnected();
            } else if (frame instanceof OutboundFrame.Events received) {
                events += received.events().size();
            } else if (frame instanceof OutboundFrame.ResponseFrame responded) {
                replies.add(responded.response().reply());
                onReply.run();
            }
        }
        stream.outbox().releaseTaken();
        stream.outbox().transportFull();
    }
}
