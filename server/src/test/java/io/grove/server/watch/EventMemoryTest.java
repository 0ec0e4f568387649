package io.grove.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Change;
import io.grove.machine.MachineState;
import io.grove.testing.Memory;
import io.grove.tree.Acl;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The events of one command take limited memory, however many sinks receive them. */
class EventMemoryTest {
    private static final int SINKS = 50;
    private static final int CHANGES = 200;
    private static final long BYTES_MAX = 50_000;
    private static final ZnodePath PARENT = new ZnodePath("/" + "x".repeat(1_000));

    private final WatchTable table = new WatchTable();

    private void watchRecursively(int sinks, IntToLongFunction watchIds) {
        for (int i = 0; i < sinks; i++) {
            table.add(new TestSink(), new Watch(watchIds.applyAsLong(i), PARENT, WatchMode.PERSISTENT_RECURSIVE));
        }
    }

    private Map<WatchSink, List<WatchEvent>> deleteChildren() {
        List<Change> changes = IntStream.range(0, CHANGES)
                .<Change>mapToObj(i -> new Change.NodeDeleted(PARENT.child("" + i), Acl.OPEN, Acl.OPEN))
                .toList();
        return new WatchMatcher(table, BYTES_MAX).match(MachineState.EMPTY, changes);
    }

    @Test
    void sinksGetResyncIfTheirDifferentEventsExceedTheLimit() {
        watchRecursively(SINKS, sink -> sink + 1);

        Map<WatchSink, List<WatchEvent>> events = deleteChildren();

        assertThat(events)
                .hasSize(SINKS)
                .allSatisfy((sink, own) -> assertThat(own)
                        .containsExactly(WatchEvent.resync(0, table.of(sink).getFirst())));
    }

    @Test
    void differentEventsWithinTheLimitArrive() {
        watchRecursively(3, sink -> sink + 1);

        assertThat(deleteChildren())
                .hasSize(3)
                .allSatisfy((sink, own) -> assertThat(own)
                        .hasSize(CHANGES)
                        .allMatch(event -> event.watchIds()
                                .equals(List.of(table.of(sink).getFirst().id()))));
    }

    @Test
    void equalEventsCountOnce() {
        watchRecursively(SINKS, _ -> 1);

        assertThat(deleteChildren().values()).hasSize(SINKS).allMatch(own -> own.size() == CHANGES);
    }

    @Test
    void theEventsAtAParentShareItsPath() {
        TestSink sink = TestSink.withoutIds();
        table.add(sink, new Watch(Watch.NO_ID, PARENT, WatchMode.PERSISTENT));

        List<WatchEvent> events = deleteChildren().get(sink);

        assertThat(events).hasSize(CHANGES);
        assertThat(Memory.reachableBytes(events)).isLessThan(CHANGES * 100);
    }
}
