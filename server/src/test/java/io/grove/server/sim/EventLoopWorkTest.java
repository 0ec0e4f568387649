package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grove.command.Command;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.Consistency;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.state.LocalState;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the work that an event loop does for a ZooKeeper client, during which the loop's other connections wait. */
class EventLoopWorkTest {
    private static final int OPERATIONS = 10_000;

    private final SimMember member = new SimMember(
            new TestConfig().with(Settings.WRITES_IN_FLIGHT_MAX, 1).build());
    private final SessionStream stream = member.core()
            .pipeline()
            .streams()
            .connectUnnumbered(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);

    @BeforeEach
    void open() {
        stream.open(new OpenSessionParams(30_000, "test", Map.of()));
        member.time().advance(50);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
    }

    @Test
    void commitWaitingForCapacityIsNotRevalidated() {
        Command.Create create = States.create("/a", new byte[0]);
        CheckedRequest commit =
                stream.check(new Request.Write(new Command.Multi(Collections.nCopies(OPERATIONS, create)), null));
        assertThat(stream.submit(1, 1, new Request.Write(create, null))).isNull();
        assertThat(stream.submit(2, 1, commit)).isNotNull();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        stream.submit(2, 1, commit);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(OPERATIONS);
        member.time().advance(50);
        assertThat(stream.submit(2, 1, commit)).isNull();
    }

    @Test
    void aReadDoesNotWaitForTheStateLock() {
        Runnable read = () -> {
            stream.hold();
            stream.submit(1, 0, new Request.Read(new Query.Get(ZnodePath.ROOT), new ReadOptions(Consistency.STALE, 0)));
            stream.flush();
        };
        LocalState state = (LocalState) member.core().appliedListener();

        state.locked(() -> assertThat(CompletableFuture.runAsync(read)).succeedsWithin(Duration.ofSeconds(30)));

        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.ResponseFrame.class);
    }
}
