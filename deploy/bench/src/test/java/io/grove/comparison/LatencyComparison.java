package io.grove.comparison;

import io.grove.comparison.LatencyTrial.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Compares the write latency of Grove and ZooKeeper at ordinary rates, and attributes each slow write to a cause. */
@Command(name = "compare --latency")
final class LatencyComparison implements Callable<Integer> {
    private static final String SECTION = "latency";
    private static final Rounds USUAL = new Rounds(2, Duration.ofMinutes(3), Duration.ofSeconds(15));

    @Mixin
    private final RunOptions options = new RunOptions();

    @Mixin
    private final NewEnsembles systems = new NewEnsembles();

    /** Measures, prints the tables, and writes them into the page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new LatencyComparison(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        Rounds rounds = options.rounds(USUAL);
        options.requireSection(SECTION);
        try (Ensembles ensembles = new Ensembles()) {
            options.publish(SECTION, () -> measure(ensembles, rounds), ensembles);
        }
        return 0;
    }

    private String measure(Ensembles ensembles, Rounds rounds) throws Exception {
        Map<String, List<Map<String, Sample>>> trials = systems.measureInBothOrders(
                options.launcher(),
                ensembles,
                rounds.count(),
                system -> new LatencyTrial(system, rounds.length()).run(rounds.warmup()));
        return "%s\n%s\nAll writes of %s. Loads on the large tree last %s. The order of the systems alternates."
                .formatted(
                        latencies(trials),
                        causes(trials),
                        rounds,
                        Rounds.seconds(rounds.length().multipliedBy(LatencyTrial.LONG_FACTOR)));
    }

    private static MarkdownTable latencies(Map<String, List<Map<String, Sample>>> trials) {
        List<String> head = new ArrayList<>(List.of("load"));
        trials.keySet().forEach(system -> head.addAll(List.of(system + ": p50, p99, p99.9 ms", "CPU µs")));
        head.add("Grove / ZooKeeper");
        MarkdownTable table = new MarkdownTable(1, head);
        for (String row : rows(trials)) {
            List<List<RateSample>> bySystem = trials.values().stream()
                    .map(system -> system.stream()
                            .map(trial -> trial.get(row).requests())
                            .toList())
                    .toList();
            List<String> cells = new ArrayList<>(List.of(row));
            bySystem.forEach(samples -> cells.addAll(FixedRates.cells(samples)));
            cells.add(ratios(bySystem.get(0), bySystem.get(bySystem.size() - 1)));
            table.add(cells);
        }
        return table;
    }

    private static List<String> rows(Map<String, List<Map<String, Sample>>> trials) {
        return List.copyOf(trials.get(GroveSystem.NAME).get(0).keySet());
    }

    /** The ratios of the percentiles; a dash if a system did not sustain the rate. */
    static String ratios(List<RateSample> grove, List<RateSample> zooKeeper) {
        if (RateSample.missed(grove) + RateSample.missed(zooKeeper) > 0) {
            return "-";
        }
        return DoubleStream.of(50, 99, 99.9)
                .map(percentile ->
                        RateSample.latencyMs(grove, percentile) / RateSample.latencyMs(zooKeeper, percentile))
                .mapToObj(MarkdownTable::figure)
                .collect(Collectors.joining(", ", "**", "**"));
    }

    /** The slow writes of each system, by cause: the loads on the small tree together, and then each other load. */
    private static MarkdownTable causes(Map<String, List<Map<String, Sample>>> trials) {
        List<String> head = new ArrayList<>(
                List.of("writes above %d ms, by cause".formatted(StallMonitor.SLOW.toMillis()), "system"));
        Arrays.stream(StallCause.values()).forEach(cause -> head.add(cause.label()));
        MarkdownTable table = new MarkdownTable(2, head);
        List<String> rows = rows(trials);
        int small = LatencyLoad.ALL.size();
        trials.forEach((system, all) -> table.add(counts("small tree", system, rows.subList(0, small), all)));
        for (String row : rows.subList(small, rows.size())) {
            trials.forEach((system, all) -> table.add(counts(row, system, List.of(row), all)));
        }
        return table;
    }

    private static List<String> counts(
            String label, String system, List<String> rows, List<Map<String, Sample>> trials) {
        List<String> cells = new ArrayList<>(List.of(label, system));
        for (StallCause cause : StallCause.values()) {
            long count = trials.stream()
                    .flatMap(trial -> rows.stream().map(trial::get))
                    .mapToLong(sample -> sample.slowRequests().getOrDefault(cause, 0L))
                    .sum();
            cells.add("%,d".formatted(count));
        }
        return cells;
    }
}
