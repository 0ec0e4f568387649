package io.grove.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the helpers of a comparison, without running any measurement. */
class ComparisonTest {
    @Test
    void spreadComputesTheMedian() {
        assertThat(Spread.of(Stream.of(3.0, 1.0, 2.0))).isEqualTo(new Spread(1, 2, 3));
        assertThat(Spread.of(Stream.of(4.0, 1.0))).isEqualTo(new Spread(1, 2.5, 4));
    }

    @Test
    void stealTimeIsAShareOfTotalCpuTime() {
        ProcessorTime before = ProcessorTime.parse("cpu  100 0 50 800 0 0 0 50 7 7");

        ProcessorTime between =
                ProcessorTime.parse("cpu  150 0 60 815 5 0 0 70 9 9").since(before);

        assertThat(between.idle()).isEqualTo(20);
        assertThat(between.describeStealTime()).isEqualTo("CPU steal time: 20 %.");
    }

    @Test
    void compilersThatHaveEndedOrBegunAreCounted() {
        Compilers before = new Compilers(Map.of(Path.of("ended"), 500L, Path.of("stays"), 100L));
        Compilers after = new Compilers(Map.of(Path.of("stays"), 130L, Path.of("new"), 5L));

        assertThat(after.since(before)).hasNanos(35);
    }

    @Test
    void onlyTheSectionIsReplaced() {
        String page = "before\n<!-- x: begin -->\nold\n<!-- x: end -->\nafter\n";

        String replaced = GeneratedSection.replace(page, "x", "new\n");

        assertThat(replaced).isEqualTo("before\n<!-- x: begin -->\n\nnew\n\n<!-- x: end -->\nafter\n");
        assertThat(GeneratedSection.replace(replaced, "x", "new")).isEqualTo(replaced);
        assertThatThrownBy(() -> GeneratedSection.replace(page, "y", "new"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void scaleTableLeavesOutWhatASystemDoesNotHave() {
        ScaleTable table = new ScaleTable();
        table.add("heap, MB", "Grove", 12.345);
        table.add("rate", "Grove", 12345);
        table.add("rate", "etcd", 1.2345);

        assertThat(table.markdown()).isEqualTo("""
                |  | Grove | etcd |
                | --- | ---:| ---:|
                | heap, MB | 12.3 |  |
                | rate | 12,345 | 1.23 |
                """);
    }

    @Test
    void aWorkloadHasOneRowInWhichAnOldGroveIsNoPeer() {
        Map<String, List<Figures>> systems = new LinkedHashMap<>();
        systems.put("Grove", List.of(figures(3_000), figures(9_000), figures(2_000)));
        systems.put("ZooKeeper", List.of(figures(1_000)));
        systems.put("etcd", List.of(figures(1_500)));
        systems.put(OldGrove.OLD_NAME, List.of(figures(4_000)));
        ComparisonTable table = new ComparisonTable();
        table.add(ComparedWorkload.SET, systems);

        assertThat(table.compact("CPU", Figures::membersCpuMicros))
                .hasLineCount(3)
                .contains("| set | 8 × 32 | 3,000 | 12.3 | 0.57 | 1,000 |")
                .endsWith("| **2.00** | **0.75** |\n");
    }

    private static Figures figures(double rate) {
        return new Figures(rate, 1, 12.34, 0.567, Double.NaN, 2);
    }

    @Test
    void figuresPassBetweenProcesses() {
        assertThat(Figures.parse("a warning\n" + figures(1e7).line() + "\n")).isEqualTo(figures(1e7));
    }

    @Test
    void secondsMayHaveAFraction() {
        assertThat(Rounds.parseSeconds(" 0.5")).hasMillis(500);
        assertThat(Rounds.seconds(Rounds.parseSeconds("60"))).isEqualTo("60 s");
        assertThatThrownBy(() -> Rounds.parseSeconds("-1")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void onlyPausesAreReadFromTheLogOfACollector() {
        assertThat(Pauses.parse("""
                [1000ms] GC(1)   Evacuate Collection Set: 9.6ms
                [1001ms] GC(1) Pause Young (Normal) 30M->18M(40M) 13.540ms
                [2000ms] GC(2) Concurrent Mark Cycle 80.100ms
                [3000ms] GC(3) Y: Pause Mark Start (Major) 0,012ms
                """)).containsExactly(new Interval(1_001, 13.54), new Interval(3_000, 0.012));
    }

    @Test
    void slowRequestIsAttributedToTheMostSpecificCauseThatCoincidesWithIt() {
        Map<StallCause, List<Interval>> observed = Map.of(
                StallCause.COMPILER, List.of(new Interval(1_100, 100)),
                StallCause.MEMBER_PAUSE, List.of(new Interval(500, 5), new Interval(1_030, 10)));

        assertThat(StallCause.of(new Interval(1_035, 20), observed)).isEqualTo(StallCause.MEMBER_PAUSE);
        assertThat(StallCause.of(new Interval(1_019, 20), observed)).isEqualTo(StallCause.COMPILER);
        assertThat(StallCause.of(new Interval(1_110, 20), observed)).isEqualTo(StallCause.COMPILER);
        assertThat(StallCause.of(new Interval(1_121, 20), observed)).isEqualTo(StallCause.UNKNOWN);
    }

    @Test
    void sentBytesAreThoseOfOneProcess() {
        String socket = "ESTAB 0 0 127.0.0.1:1 127.0.0.1:%d users:((java,pid=%d,fd=9)) bytes_acked:%d segs_out:7\n";
        SentBytes before = SentBytes.parse(socket.formatted(2, 77, 100) + socket.formatted(3, 77, 900), 77);
        SentBytes after = SentBytes.parse(
                socket.formatted(2, 77, 130) + socket.formatted(4, 77, 5) + socket.formatted(5, 777, 1_000), 77);

        assertThat(after.since(before)).isEqualTo(35);
    }

    @Test
    void aLogScaleCoversItsValuesWithFewTicks() {
        assertThat(LogScale.covering(1_000, 40_000).ticks()).containsExactly(1e3, 2e3, 5e3, 1e4, 2e4, 5e4);
        assertThat(LogScale.covering(0.3, 700).ticks()).containsExactly(0.1, 1.0, 10.0, 100.0, 1_000.0);
        assertThat(LogScale.covering(5, 5).ticks()).containsExactly(5.0, 10.0);
        assertThat(LogScale.covering(1, 100).share(10)).isBetween(0.499, 0.501);
    }

    @Test
    void thePlotHasAGapAtARateThatWasNotHeld() {
        LatencyPlot plot = new LatencyPlot();
        plot.add("a<b", new LatencyPlot.Point(1_000, true, 1, 10));
        plot.add("a<b", new LatencyPlot.Point(2_000, false, 0, 9_000));
        plot.add("a<b", new LatencyPlot.Point(5_000, true, 1, 10));
        plot.add("a<b", new LatencyPlot.Point(10_000, true, 10, 100));

        assertThat(plot.svg()).contains("d='M62.0 258.0M250.7 258.0L332.0 160.0'", ">a&lt;b<");
    }

    @Test
    void aSnapshotIsSeenWhileItGrows(@TempDir Path directory) throws IOException {
        GrowingFiles snapshots = new GrowingFiles(List.of(directory), SnapshotFiles.NAME);
        assertThat(snapshots.haveGrown()).isFalse();

        Path snapshot = Files.createDirectories(directory.resolve("sm")).resolve("snapshot.1_5.tmp");
        Files.writeString(snapshot, "some");
        Files.writeString(directory.resolve("log_0-5"), "is no snapshot");

        assertThat(snapshots.haveGrown()).isTrue();
        assertThat(snapshots.haveGrown()).isFalse();
        assertThat(SnapshotFiles.largest(directory)).isEqualTo(4);
    }

    @Test
    void systemThatDoesNotFsyncIsRejected() {
        EqualTerms.requireDurable("m1", "etcd\0--name=m1\0");

        for (String setting : new String[] {
            "--unsafe-no-fsync",
            "ETCD_UNSAFE_NO_FSYNC=true",
            "-Dzookeeper.forceSync=no",
            "forceSync = no",
            "libeatmydata.so"
        }) {
            assertThatThrownBy(() -> EqualTerms.requireDurable("m1", setting))
                    .hasMessageStartingWith("m1 does not force writes to disk");
        }
    }
}
