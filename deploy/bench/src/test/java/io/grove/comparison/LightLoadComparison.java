package io.grove.comparison;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures newly started ensembles under one sequential writer, and then without load. ZooKeeper's Java client writes
 * to all systems. Only one ensemble runs at a time, and each round reverses their order.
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

    @Option(names = "--old")
    private @Nullable Path oldLauncher;

    /** The results of one ensemble; {@code idleMs} is the CPU time per member and second. */
    private record Run(Figures cold, Figures warm, double idleMs) {}

    /** Creates a system that keeps its data in a directory. */
    private interface SystemFactory {
        ComparedSystem create(Path directory) throws Exception;
    }

    /** Measures, prints the table, and writes it into the page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new LightLoadComparison(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (options.first().compareTo(endOfColdWindow()) < 0) {
            throw new IllegalArgumentException("--first must be at least " + Rounds.seconds(endOfColdWindow()));
        }
        if (oldLauncher != null) {
            options.printOnly();
        }
        options.requireSection(SECTION);
        try (Ensembles ensembles = new Ensembles()) {
            warmUpClient(ensembles);
            options.publish(SECTION, () -> markdown(measureInBothOrders(ensembles)), ensembles);
        }
        return 0;
    }

    private Rounds rounds() {
        return options.rounds(USUAL);
    }

    private Duration endOfColdWindow() {
        return rounds().warmup().plus(rounds().length());
    }

    private Map<String, SystemFactory> systems() {
        Map<String, SystemFactory> systems = new LinkedHashMap<>();
        systems.put(
                GroveSystem.NAME, directory -> ComparedSystem.named("grove-zookeeper", directory, options.launcher()));
        if (oldLauncher != null) {
            Launcher old = new Launcher(oldLauncher);
            systems.put(OldGrove.OLD_NAME, directory -> ComparedSystem.named("grove-zookeeper", directory, old));
        }
        systems.put("ZooKeeper", this::zooKeeper);
        return systems;
    }

    private ComparedSystem zooKeeper(Path directory) throws Exception {
        return ComparedSystem.named("zookeeper", directory, options.launcher());
    }

    /** Otherwise the first system would share the processors with the client's JIT compiler. */
    private void warmUpClient(Ensembles ensembles) throws Exception {
        ComparedSystem system = start(this::zooKeeper, ensembles);
        Clients.loaded(system, ComparedWorkload.SET_1X1, loop -> Clients.pass(loop, USUAL.length()));
        ensembles.close();
    }

    private static ComparedSystem start(SystemFactory factory, Ensembles ensembles) throws Exception {
        ComparedSystem system = factory.create(Files.createTempDirectory("grove-light"));
        ensembles.start(system);
        return system;
    }

    private Map<String, List<Run>> measureInBothOrders(Ensembles ensembles) throws Exception {
        List<Map.Entry<String, SystemFactory>> order = new ArrayList<>(systems().entrySet());
        Map<String, List<Run>> runs = new LinkedHashMap<>();
        for (int pass = 0; pass < rounds().count(); pass++) {
            for (Map.Entry<String, SystemFactory> system : order) {
                Run run = measure(start(system.getValue(), ensembles));
                if (ensembles.lostAuditRecords() > 0) {
                    throw new IllegalStateException(system.getKey() + " has saved work by losing audit records");
                }
                ensembles.close();
                Ensembles.report(system.getKey() + ": " + run);
                runs.computeIfAbsent(system.getKey(), name -> new ArrayList<>()).add(run);
            }
            Collections.reverse(order);
        }
        return runs;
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
        Duration before = totalCpu(system);
        Deadline.after(IDLE).pause(IDLE);
        double idleMs = (double) totalCpu(system).minus(before).toMillis() / IDLE.toSeconds();
        system.requireLeader(leader);
        return new Run(
                windows.get(0),
                windows.get(1),
                idleMs / ComparedSystem.members().size());
    }

    private static Duration totalCpu(ComparedSystem system) {
        return system.cpu().values().stream().reduce(Duration.ZERO, Duration::plus);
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
