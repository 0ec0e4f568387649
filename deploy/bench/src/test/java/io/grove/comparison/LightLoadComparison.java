package io.grove.comparison;

import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Measures newly started ensembles under one sequential writer, and then without load. The systems are those of
 * {@link NewEnsembles}.
 */
@Command(name = "compare --light")
final class LightLoadComparison implements Callable<Integer> {
    private static final String SECTION = "light";
    private static final Rounds USUAL = new Rounds(2, Duration.ofSeconds(15), Duration.ofSeconds(15));

    /** The time in which the JVMs finish compiling, and Grove shrinks its heap. */
    private static final Duration SETTLING = Duration.ofSeconds(45);

    /** Long, because Linux counts a process's CPU time in steps of 10 ms. */
    private static final Duration IDLE = Duration.ofSeconds(25);

    @Mixin
    private final RunOptions options = new RunOptions();

    @Mixin
    private final NewEnsembles systems = new NewEnsembles();

    /** The results of one ensemble; {@code idleMs} is the CPU time per member and second. */
    private record Run(Figures cold, Figures warm, double idleMs) {}

    /** Measures, prints the table, and writes it into the page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new LightLoadComparison(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (options.first().compareTo(endOfColdWindow()) < 0) {
            throw new IllegalArgumentException("--first must be at least " + Rounds.seconds(endOfColdWindow()));
        }
        if (systems.hasOldBuild()) {
            options.printOnly();
        }
        options.requireSection(SECTION);
        try (Ensembles ensembles = new Ensembles()) {
            warmUpClient(ensembles);
            options.publish(
                    SECTION,
                    () -> markdown(systems.measureInBothOrders(
                            options.launcher(), ensembles, rounds().count(), this::measure)),
                    ensembles);
        }
        return 0;
    }

    private Rounds rounds() {
        return options.rounds(USUAL);
    }

    private Duration endOfColdWindow() {
        return rounds().warmup().plus(rounds().length());
    }

    /** Otherwise the first system would share the processors with the client's JIT compiler. */
    private void warmUpClient(Ensembles ensembles) throws Exception {
        ComparedSystem system = NewEnsembles.start("zookeeper", options.launcher(), ensembles);
        Clients.loaded(system, ComparedWorkload.SET_1X1, loop -> Clients.pass(loop, USUAL.length()));
        ensembles.close();
    }

    private Run measure(ComparedSystem system) throws Exception {
        String leader = system.leader();
        Duration untilWarm = options.first().minus(endOfColdWindow());
        Duration window = rounds().length();
        List<Figures> windows = Clients.loaded(
                system,
                ComparedWorkload.SET_1X1,
                loop -> List.of(
                        Figures.of(loop.measure(rounds().warmup(), window, system::cpu, rate -> {})),
                        Figures.of(loop.measure(untilWarm, window, system::cpu, rate -> {}))));
        if (windows.stream().anyMatch(figures -> figures.failures() > 0)) {
            throw new IllegalStateException(system.name() + " has failed writes: " + windows);
        }
        Deadline.after(SETTLING).pause(SETTLING);
        Duration before = system.totalCpu();
        Deadline.after(IDLE).pause(IDLE);
        double idleMs = (double) system.totalCpu().minus(before).toMillis() / IDLE.toSeconds();
        system.requireLeader(leader);
        Run run = new Run(
                windows.get(0),
                windows.get(1),
                idleMs / ComparedSystem.members().size());
        Ensembles.report(run.toString());
        return run;
    }

    private String markdown(Map<String, List<Run>> runs) {
        List<String> head = new ArrayList<>(List.of("one sequential writer"));
        head.addAll(runs.keySet());
        head.add("Grove / ZooKeeper");
        MarkdownTable table = new MarkdownTable(1, head);
        String warm = "after " + Rounds.seconds(options.first());
        table.add(row(
                "writes/s after " + Rounds.seconds(rounds().warmup()),
                runs,
                run -> run.cold().rate()));
        table.add(row("writes/s " + warm, runs, run -> run.warm().rate()));
        table.add(row(
                "members' CPU per write " + warm + ", µs",
                runs,
                run -> run.warm().membersCpuMicros()));
        table.add(row("then idle: CPU per member, ms/s", runs, Run::idleMs));
        return table
                + "\n%d rounds, in alternating order, with windows of %s."
                        .formatted(rounds().count(), Rounds.seconds(rounds().length()));
    }

    private static List<String> row(String label, Map<String, List<Run>> runs, ToDoubleFunction<Run> figure) {
        List<String> cells = new ArrayList<>(List.of(label));
        List<Double> means = new ArrayList<>();
        for (List<Run> system : runs.values()) {
            cells.add(system.stream()
                    .map(run -> MarkdownTable.figure(figure.applyAsDouble(run)))
                    .collect(Collectors.joining("; ")));
            means.add(Spread.of(system, figure).median());
        }
        cells.add("**%.2f**".formatted(means.get(0) / means.get(means.size() - 1)));
        return cells;
    }
}
