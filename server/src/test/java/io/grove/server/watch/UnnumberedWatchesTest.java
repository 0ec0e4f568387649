package io.grove.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Change;
import io.grove.machine.MachineState;
import io.grove.tree.Acl;
import io.grove.tree.ZnodePath;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watches of ZooKeeper clients, which the table stores as bits. */
class UnnumberedWatchesTest {
    private static final List<WatchEventType> TYPES = List.of(
            WatchEventType.NODE_DATA_CHANGED, WatchEventType.NODE_CHILDREN_CHANGED, WatchEventType.NODE_DELETED);

    private final WatchTable table = new WatchTable();

    @Test
    void existsAndGetDataAreOneWatch() {
        TestSink sink = TestSink.withoutIds();

        assertThat(table.add(sink, new Watch(1, path(1), WatchMode.ONE_SHOT_DATA)))
                .isTrue();
        assertThat(table.add(sink, new Watch(1, path(1), WatchMode.ONE_SHOT_EXISTS)))
                .isFalse();

        assertThat(table.count()).isEqualTo(1);
    }

    @Test
    void aWatchOnASharedPathTakesLessThanAByte() {
        watchAll(1_000, 1_000);

        assertThat(table.count()).isEqualTo(1_000_000);
        assertThat(table.bytes()).isLessThan(1_000_000).isLessThan(WatchBytes.estimate(1_000_000, 1_000, 100, 1_000));
    }

    @Test
    void otherPathsDoNotMakeSharedWatchesLarger() {
        TestSink other = TestSink.withoutIds();
        for (int i = 1_000; i < 50_000; i++) {
            table.add(other, new Watch(1, path(i), WatchMode.PERSISTENT));
        }
        long before = table.bytes();

        watchAll(100, 1_000);

        assertThat(table.bytes() - before).isLessThan(400_000);
    }

    @Test
    void theEstimateCoversPathsWithOneWatcher() {
        watchAll(1, 10_000);

        assertThat(WatchBytes.estimate(10_000, 10_000, 100, 1)).isBetween(table.bytes(), table.bytes() * 11 / 10);
    }

    @Test
    void aWriteWithTooManyEventsEndsTheStreamsInsteadOfFillingTheHeap() {
        watchAll(10, 20);

        Map<WatchSink, List<WatchEvent>> events =
                new WatchMatcher(table, Long.MAX_VALUE, 19).match(MachineState.EMPTY, changes(20));

        assertThat(events.values())
                .isNotEmpty()
                .allMatch(ofSink -> ofSink.size() == 1 && ofSink.get(0).type() == WatchEventType.RESYNC);
    }

    @Test
    void theEventsOfSinksWithTheSameWatchesCountOnce() {
        watchAll(10, 20);

        Map<WatchSink, List<WatchEvent>> events =
                new WatchMatcher(table, Long.MAX_VALUE, 20).match(MachineState.EMPTY, changes(20));

        assertThat(events.values()).hasSize(10).allMatch(ofSink -> ofSink.size() == 20);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.5, 0.98})
    void sinksWithOverlappingWatchesGetExactlyTheirOwnEvents(double density) {
        Random random = new Random(1);
        Map<WatchSink, List<ZnodePath>> watched = new LinkedHashMap<>();
        for (int i = 0; i < 50; i++) {
            TestSink sink = TestSink.withoutIds();
            watched.put(
                    sink,
                    IntStream.range(0, 30)
                            .filter(_ -> random.nextDouble() < density)
                            .mapToObj(UnnumberedWatchesTest::path)
                            .toList());
            watched.get(sink).forEach(path -> table.add(sink, new Watch(1, path, WatchMode.ONE_SHOT_DATA)));
        }

        Map<WatchSink, List<WatchEvent>> events =
                new WatchMatcher(table, Long.MAX_VALUE).match(MachineState.EMPTY, changes(30));

        watched.forEach((sink, paths) -> assertThat(events.getOrDefault(sink, List.of()))
                .map(WatchEvent::path)
                .isEqualTo(paths));
    }

    private static List<Change> changes(int paths) {
        return IntStream.range(0, paths)
                .<Change>mapToObj(i -> new Change.DataChanged(path(i), Acl.OPEN))
                .toList();
    }

    @Test
    void aSearchTestsASharedPathOnceAndFindsOnlyTheSinksWithAMatch() {
        List<TestSink> sinks = watchAll(10, 100);
        table.add(sinks.get(3), new Watch(1, path(5), WatchMode.PERSISTENT));
        AtomicInteger tests = new AtomicInteger();
        WatchSearch search = table.search(watch -> {
            tests.incrementAndGet();
            return watch.mode() == WatchMode.PERSISTENT;
        });

        assertThat(sinks.stream().filter(search::matchesIn).toList()).containsExactly(sinks.get(3));
        assertThat(tests).hasValueLessThan(150);
    }

    /** Sinks with watch IDs watch the same paths, so the memory charge for a path moves between both kinds of sink. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theTableAgreesWithAModelWhileSinksComeAndGo(long seed) {
        Random random = new Random(seed);
        Map<TestSink, Set<Watch>> model = new LinkedHashMap<>();
        for (int i = 0; i < 70; i++) {
            model.put(i % 10 == 0 ? new TestSink() : TestSink.withoutIds(), new HashSet<>());
        }
        List<TestSink> sinks = List.copyOf(model.keySet());
        for (int step = 1; step <= 4_000; step++) {
            TestSink sink = any(sinks, random);
            ZnodePath path = path(random.nextInt(40));
            WatchMode mode = any(WatchedPath.SET_MODES, random);
            int action = random.nextInt(100);
            if (action < 85) {
                Watch watch = new Watch(sink.numbersWatches ? step : Watch.NO_ID, path, mode);
                assertThat(table.add(sink, watch)).isEqualTo(model.get(sink).add(watch));
            } else if (action < 93) {
                WatchSelection which = new WatchSelection.OfPath(path, Set.of(mode));
                assertThat(table.remove(sink, which).isEmpty())
                        .isNotEqualTo(model.get(sink).removeIf(which::has));
            } else if (action < 99) {
                fire(new WatchableChange(any(TYPES, random), path, Acl.OPEN), model);
            } else {
                table.removeAll(sink);
                model.get(sink).clear();
            }
            assertThat(Set.copyOf(table.of(sink))).isEqualTo(model.get(sink));
            assertThat(table.count())
                    .isEqualTo(model.values().stream().mapToInt(Set::size).sum());
            assertThat(table.bytes())
                    .isEqualTo(sinks.stream().mapToLong(table::bytes).sum());
            assertThat(table.bytes(sink)).isNotNegative();
        }

        sinks.forEach(table::removeAll);

        assertThat(table.bytes()).isZero();
        assertThat(table.pathCount()).isZero();
        assertThat(table.sinks()).isEmpty();
    }

    private void fire(WatchableChange event, Map<TestSink, Set<Watch>> model) {
        Predicate<Watch> matches = watch -> watch.path().equals(event.path()) && watch.awaits(event);
        List<TestSink> expected = model.keySet().stream()
                .filter(sink -> model.get(sink).stream().anyMatch(matches))
                .toList();

        assertThat(table.fire(event.path(), event).keySet()).containsExactlyInAnyOrderElementsOf(expected);

        model.values().forEach(watches -> watches.removeIf(watch -> watch.mode().isOneShot() && matches.test(watch)));
    }

    private List<TestSink> watchAll(int sinkCount, int pathCount) {
        List<TestSink> sinks =
                Stream.generate(TestSink::withoutIds).limit(sinkCount).toList();
        for (int i = 0; i < pathCount; i++) {
            Watch watch = new Watch(1, path(i), WatchMode.ONE_SHOT_DATA);
            sinks.forEach(sink -> table.add(sink, watch));
        }
        return sinks;
    }

    private static ZnodePath path(int number) {
        return new ZnodePath("/" + "x".repeat(93) + (100_000 + number));
    }

    private static <T> T any(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }
}
