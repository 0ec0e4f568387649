package io.grove.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.config.TestConfig;
import io.grove.server.time.SystemTicker;
import io.grove.server.watch.ChangeHistory;
import io.grove.server.watch.TestSink;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchMode;
import io.grove.server.watch.WatchTable;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LocalStateTest {
    private final RootHistory roots = new RootHistory(new SystemTicker(), new TestConfig().build());
    private final LocalState state = new LocalState(
            new WatchTable(),
            new ChangeHistory(new ChangeHistory.Limits(10, 10_000), roots::view),
            roots,
            new SystemTicker(),
            Long.MAX_VALUE);
    private final TestSink sink = new TestSink(Caller.ANONYMOUS);

    @Test
    void aWatchWhoseClientFallsBehindReceivesResyncAndContinues() {
        assertThat(resync(WatchMode.PERSISTENT)).containsExactly(WatchEventType.RESYNC);
        state.locked(() -> assertThat(state.watches().count(sink)).isEqualTo(1));
    }

    @Test
    void resyncConsumesAOneShotWatch() {
        assertThat(resync(WatchMode.ONE_SHOT_DATA)).containsExactly(WatchEventType.RESYNC);
        state.locked(() -> assertThat(state.watches().count(sink)).isZero());
    }

    @Test
    void lockIsFreeWhileObserversPrepareARestoredState() {
        List<CompletableFuture<Void>> others = new ArrayList<>();
        state.observe(new AppliedObserver() {
            @Override
            public void prepare(MachineState next) {
                CompletableFuture<Void> other = CompletableFuture.runAsync(() -> state.locked(() -> {}));
                assertThat(other).succeedsWithin(Duration.ofSeconds(30));
                others.add(other);
            }

            @Override
            public void applied(Applied applied) {}

            @Override
            public void restored(MachineState next) {}
        });

        state.restored(MachineState.EMPTY);

        assertThat(others).hasSize(1);
    }

    private List<WatchEventType> resync(WatchMode mode) {
        List<WatchEvent> events = new ArrayList<>();
        state.locked(() -> events.addAll(
                state.resync(sink, new Watch(1, new ZnodePath("/a"), mode)).events()));
        return events.stream().map(WatchEvent::type).toList();
    }
}
