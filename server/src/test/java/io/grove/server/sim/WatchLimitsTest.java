package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.pipeline.stream.SessionStream;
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
import org.junit.jupiter.api.Test;

/** The memory limit for all clients' watches leaves capacity for a new client. */
class WatchLimitsTest {
    private static final int CLIENTS = 20;
    private static final long BYTES_MAX = 1_000_000;

    private final SimMember member = new SimMember(SimEnsemble.config(SimBounds.WIDE));

    @Test
    void clientThatWantsMoreThanRemainsFreeIsRejected() {
        List<SessionStream> streams = new ArrayList<>();
        List<Reply> replies = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            SessionStream stream = opened(member);
            streams.add(stream);
            for (int i = 1; i <= SimEnsemble.WATCHES_MAX; i++) {
                replies.add(watch(stream, i, "/" + client + "-" + i + "x".repeat(4_000)));
            }
        }

        assertThat(member.core().counts().watchesBytes()).isBetween(BYTES_MAX / 2, BYTES_MAX);
        assertThat(replies)
                .last()
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.metadata())
                                .containsEntry(Reply.Rejection.LIMITED_BY, "watches_bytes"));
        assertThat(watch(opened(member), 1, "/a")).isInstanceOf(Reply.WatchAdded.class);

        streams.forEach(SessionStream::disconnected);

        assertThat(member.core().counts().watchesBytes()).isLessThan(1_000);
    }

    @Test
    void oneClientGetsMoreThanHalfAndLeavesCapacityForItsNeighbour() {
        SimMember small = new SimMember(
                new TestConfig().with(Settings.WATCHES_BYTES_MAX, 100_000L).build());
        SessionStream stream = opened(small);
        for (int i = 1; i <= SimEnsemble.WATCHES_MAX; i++) {
            watch(stream, i, "/" + i + "x".repeat(4_000));
        }

        assertThat(small.core().counts().watchesBytes()).isBetween(75_000L, 80_000L);
        assertThat(watch(opened(small), 1, "/a")).isInstanceOf(Reply.WatchAdded.class);
    }

    private Reply watch(SessionStream stream, int id, String path) {
        stream.submit(
                id,
                0,
                new Request.AddWatch(new Watch(id, new ZnodePath(path), WatchMode.PERSISTENT), OptionalLong.empty()));
        return ((OutboundFrame.ResponseFrame) stream.outbox().poll()).response().reply();
    }

    private static SessionStream opened(SimMember member) {
        SessionStream stream = member.core()
                .pipeline()
                .streams()
                .connect(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of()));
        member.time().advance(50);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }
}
