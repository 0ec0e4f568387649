package io.grove.comparison;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The latency of writes that arrive at fixed rates, from the clients of {@link ComparedWorkload#SET}.
 *
 * @param schedules one for each rate, ascending
 * @param rounds the rounds at each rate
 * @param plot where the plot is written, if anywhere
 */
record FixedRates(List<Schedule> schedules, Rounds rounds, Optional<Path> plot) implements Measurement {
    static final Rounds ROUNDS = new Rounds(2, Duration.ofSeconds(1), Duration.ofSeconds(10));

    /** The warm-up workloads. They include sequential writes, whose code path most writes take at low rates. */
    static final List<ComparedWorkload> WORKLOADS =
            List.of(ComparedWorkload.SET, ComparedWorkload.SET_1X1, ComparedWorkload.SET_1X1_FOLLOWER);

    /** Creates the measurement for these rates. Its plot is written beside the documentation page, if one is given. */
    static FixedRates of(Collection<Integer> rates, Rounds rounds, Optional<Path> page) {
        return new FixedRates(
                rates.stream()
                        .distinct()
                        .sorted()
                        .map(rate -> new Schedule(rate, rounds.length()))
                        .toList(),
                rounds,
                page.map(file -> file.resolveSibling("latency.svg")));
    }

    @Override
    public List<ComparedWorkload> workloads() {
        return WORKLOADS;
    }

    @Override
    public String markdown(Ensembles ensembles) throws Exception {
        List<String> head = new ArrayList<>(List.of("target writes/s"));
        ensembles.all().forEach(system -> head.addAll(List.of(system.name() + ": p50, p99, p99.9 ms", "CPU µs")));
        MarkdownTable table = new MarkdownTable(0, head);
        MarkdownTable details = new MarkdownTable(
                2,
                List.of("target writes/s", "system", "p99 ms of each round", "longest ms", "pauses of Java members"));
        LatencyPlot picture = new LatencyPlot();
        for (Schedule schedule : schedules) {
            String rate = "%,d".formatted(schedule.rate());
            List<String> row = new ArrayList<>(List.of(rate));
            Ensembles.alternate(ensembles.all(), rounds, rate + " a second", system -> sample(system, schedule))
                    .forEach((system, samples) -> {
                        row.addAll(cells(samples));
                        details.add(details(rate, system, samples));
                        picture.add(system, point(schedule, samples));
                    });
            table.add(row);
        }
        System.out.println(details);
        String text = "%s\nAll requests of %s.".formatted(table, rounds);
        if (plot.isEmpty()) {
            return text;
        }
        Files.writeString(plot.get(), picture.svg());
        return "![Write latency by throughput. The table has the figures.](%s)\n\n%s"
                .formatted(plot.get().getFileName(), text);
    }

    private RateSample sample(ComparedSystem system, Schedule schedule) throws Exception {
        List<Pauses> pauses = Pauses.ofAll(system);
        return Clients.connected(system, ComparedWorkload.SET, clients -> {
            List<Supplier<CompletableFuture<?>>> writes = clients.operations(1);
            new OpenLoop().run(new Schedule(schedule.rate(), rounds.warmup()), writes);
            int earlierPauses = Pauses.count(pauses);
            Duration before = system.totalCpu();
            OpenLoop.Outcome outcome = new OpenLoop().run(schedule, writes);
            return new RateSample(outcome, system.totalCpu().minus(before), Pauses.count(pauses) - earlierPauses);
        });
    }

    /**
     * The table cells for one rate. If the rate was not sustained, latencies are omitted, because they would only
     * reflect the length of the run.
     */
    static List<String> cells(List<RateSample> samples) {
        long missed = RateSample.missed(samples);
        if (missed > 0) {
            long failures = samples.stream()
                    .mapToLong(sample -> sample.outcome().failures())
                    .sum();
            return List.of(
                    "not sustained%s: %,.0f/s%s"
                            .formatted(
                                    missed == samples.size() ? "" : " in " + missed + " of " + samples.size(),
                                    Spread.of(
                                                    samples,
                                                    sample -> sample.outcome().rate())
                                            .lowest(),
                                    failures == 0 ? "" : ", %,d failed".formatted(failures)),
                    "-");
        }
        return List.of(
                list(DoubleStream.of(50, 99, 99.9).map(percentile -> RateSample.latencyMs(samples, percentile))),
                MarkdownTable.figure(RateSample.cpuMicros(samples)));
    }

    private static List<String> details(String rate, String system, List<RateSample> samples) {
        return List.of(
                rate,
                system,
                list(samples.stream().mapToDouble(sample -> RateSample.latencyMs(List.of(sample), 99))),
                MarkdownTable.figure(RateSample.latencyMs(samples, 100)),
                samples.stream()
                        .map(sample -> Integer.toString(sample.pauses()))
                        .collect(Collectors.joining(", ")));
    }

    private static String list(DoubleStream figures) {
        return figures.mapToObj(MarkdownTable::figure).collect(Collectors.joining(", "));
    }

    private static LatencyPlot.Point point(Schedule schedule, List<RateSample> samples) {
        return new LatencyPlot.Point(
                schedule.rate(),
                RateSample.missed(samples) == 0,
                RateSample.latencyMs(samples, 50),
                RateSample.latencyMs(samples, 99));
    }
}
