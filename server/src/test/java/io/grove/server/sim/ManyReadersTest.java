package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Consistency;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many ZooKeeper clients read a large value at the same moment, as after a configuration change. */
class ManyReadersTest {
    private static final int OUTBOXES_BYTES = 40 << 20;
    private static final Request READ =
            new Request.Read(new Query.Get(new ZnodePath("/large")), new ReadOptions(Consistency.STALE, 0));

    private final SimMember member = new SimMember(
            new TestConfig().with(Settings.OUTBOXES_BYTES_MAX, OUTBOXES_BYTES).build());

    @Test
    void readersWaitForOutboxCapacityAndKeepTheirConnections() {
        opened().submit(1, 1, new Request.Write(States.create("/large", new byte[1_000_000]), null));
        List<SessionStream> waiting =
                new ArrayList<>(Stream.generate(this::opened).limit(100).toList());

        waiting.forEach(stream -> assertThat(stream.submit(1, 0, READ)).isNull());

        while (!waiting.isEmpty()) {
            member.time().advance(50);
            List<SessionStream> responded = waiting.stream()
                    .filter(stream -> stream.outbox().size() > 0)
                    .toList();

            assertThat(responded).hasSizeGreaterThanOrEqualTo(Math.min(10, waiting.size()));
            for (SessionStream stream : responded) {
                assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.ResponseFrame.class);
                assertThat(stream.outbox().poll()).isNull();
            }
            waiting.removeAll(responded);
        }
    }

    @Test
    void costlyReadsThatWereAdmittedTogetherWaitForMemoryToo() {
        opened().submit(1, 1, new Request.Write(States.create("/large", new byte[1_000_000]), null));
        List<SessionStream> waiting =
                new ArrayList<>(Stream.generate(this::opened).limit(20).toList());
        Query batch = new Query.Batch(Collections.nCopies(5, new Query.Get(new ZnodePath("/large"))));

        waiting.forEach(stream -> stream.submit(1, 0, new Request.Read(batch, new ReadOptions(Consistency.STALE, 0))));

        for (int round = 0; round < 20; round++) {
            member.time().advance(50);
            assertThat(member.core().counts().outboxBytes()).isLessThan(OUTBOXES_BYTES);
            waiting.removeIf(stream -> stream.outbox().poll() instanceof OutboundFrame.ResponseFrame
                    && stream.outbox().poll() == null);
        }
        assertThat(waiting).isEmpty();
    }

    private SessionStream opened() {
        SessionStream stream = member.core()
                .pipeline()
                .streams()
                .connectUnnumbered(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(30_000, "test", Map.of()));
        member.time().advance(50);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }
}
