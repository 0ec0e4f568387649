package io.grove.comparison;

import io.grove.ensemble.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * What listeners cost the leader of one ensemble of Grove, under a fixed rate of writes at the voters and while it is
 * idle. {@code deploy/bench/compare --help} explains the options.
 */
@Command(name = "compare --listeners")
final class ListenerCost implements Callable<Integer>, Measurement {
    private static final String SECTION = "listeners";
    private static final Rounds ROUNDS = new Rounds(3, Duration.ofSeconds(1), Duration.ofSeconds(10));
    private static final Duration QUIET = Duration.ofSeconds(10);

    @Mixin
    private final RunOptions options = new RunOptions();

    /**
     * The numbers of listeners to measure, in order. The final 0 shows how much the leader has changed regardless of
     * listeners, because JIT compilation continues for a long time.
     */
    @Option(names = "--counts", split = RunOptions.COMMA)
    private List<Integer> counts = List.of(0, 1, 2, 4, 0);

    /**
     * Writes per second. The rate is low because on busy processors more listeners make the leader batch more writes
     * per log entry, which hides their cost.
     */
    @Option(names = "--rate")
    private int rate = 200;

    /** The leader's cost per write in one run. */
    private record Cost(
            boolean isSustained, double cpuMicros, double allocatedBytes, double sentBytes, double writesInEntry) {}

    /** Measures, prints the table, and writes it into the documentation page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new ListenerCost(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (counts.stream().anyMatch(count -> count < 0)) {
            throw new IllegalArgumentException("--counts must not be negative");
        }
        var _ = schedule(options.rounds(ROUNDS).length()); // Rejects wrong options before the start.
        options.requireSection(SECTION);
        Path directory = Files.createTempDirectory("grove-listeners");
        try (Ensembles ensembles = new Ensembles()) {
            ensembles.start(new GroveSystem(directory, options.launcher(), JvmTerms.DEFAULT));
            WarmUp.run(ensembles.all().get(0), workloads(), options.first());
            options.publish(SECTION, this, ensembles);
        }
        return 0;
    }

    @Override
    public List<ComparedWorkload> workloads() {
        return FixedRates.WORKLOADS;
    }

    @Override
    public String markdown(Ensembles ensembles) throws Exception {
        GroveSystem system = (GroveSystem) ensembles.all().get(0);
        Rounds rounds = options.rounds(ROUNDS);
        MarkdownTable table = new MarkdownTable(
                1,
                List.of(
                        "listeners",
                        "leader's CPU per write, µs",
                        "bytes allocated",
                        "bytes sent",
                        "writes per log entry",
                        "idle leader's CPU, % of a core"));
        try (Listeners listeners = new Listeners(system)) {
            for (int count : counts) {
                listeners.resize(count);
                warm(system);
                List<Cost> costs = Ensembles.alternate(
                                ensembles.all(), rounds, count + " listeners", same -> sample(system, rounds))
                        .get(system.name());
                table.add(row(count, costs, idlePercent(system, rounds)));
            }
        }
        return "%s\n%,d writes/s with three voters; medians of %s. The rows were measured in this order."
                .formatted(table, rate, rounds);
    }

    private Schedule schedule(Duration length) {
        return new Schedule(rate, length);
    }

    /** Warms up until the listeners' JIT compilers are idle too, because they would take CPU time from the leader. */
    private void warm(GroveSystem system) throws Exception {
        List<Long> pids = system.ensemble.layout().ids().stream()
                .map(member -> system.process(member).pid())
                .toList();
        Deadline limit = Deadline.after(options.first());
        boolean isWarm = Clients.connected(system, ComparedWorkload.SET, clients -> {
            while (!limit.isOver()) {
                Compilers before = Compilers.of(pids);
                Deadline slice = limit.within(QUIET);
                new OpenLoop().run(schedule(slice.remaining()), clients.operations(1));
                if (!limit.isOver() && Compilers.of(pids).wereIdleSince(before, slice.elapsed())) {
                    return true;
                }
            }
            return false;
        });
        WarmUp.report(pids.size() + " members", isWarm, limit);
    }

    private Cost sample(GroveSystem system, Rounds rounds) throws Exception {
        String leader = system.leader();
        long pid = system.process(leader).pid();
        Path directory = system.ensemble.layout().directory();
        try (AllocatedBytes allocated = AllocatedBytes.of(pid)) {
            return Clients.connected(system, ComparedWorkload.SET, clients -> {
                new OpenLoop().run(schedule(rounds.warmup()), clients.operations(1));
                long entriesBefore = entries(system, leader);
                SentBytes sentBefore = SentBytes.of(pid, directory);
                long allocatedBefore = allocated.total();
                Duration cpuBefore = system.cpu().get(leader);
                OpenLoop.Outcome outcome = new OpenLoop().run(schedule(rounds.length()), clients.operations(1));
                double writes = outcome.latencies().getTotalCount();
                Cost cost = new Cost(
                        outcome.isSustained(),
                        system.cpu().get(leader).minus(cpuBefore).toNanos() / 1e3 / writes,
                        (allocated.total() - allocatedBefore) / writes,
                        SentBytes.of(pid, directory).since(sentBefore) / writes,
                        writes / (entries(system, leader) - entriesBefore));
                system.requireLeader(leader);
                return cost;
            });
        }
    }

    private static long entries(GroveSystem system, String leader) throws Exception {
        return Deadline.after(Ensembles.TIMEOUT)
                .awaitValue(
                        "the status of " + leader,
                        () -> Optional.ofNullable(system.ensemble.statuses().get(leader)))
                .raft()
                .committedIndex();
    }

    /**
     * Measures for two run lengths, because Linux counts process time in steps of 10 ms, after half a run length to
     * settle.
     */
    private static double idlePercent(GroveSystem system, Rounds rounds) throws Exception {
        String leader = system.leader();
        Deadline.after(rounds.length()).pause(rounds.length().dividedBy(2));
        Duration before = system.cpu().get(leader);
        Deadline idle = Deadline.after(rounds.length().multipliedBy(2));
        idle.pause(idle.remaining());
        return 100.0
                * system.cpu().get(leader).minus(before).toNanos()
                / idle.elapsed().toNanos();
    }

    private static List<String> row(int count, List<Cost> costs, double idlePercent) {
        Function<ToDoubleFunction<Cost>, String> median =
                figure -> MarkdownTable.figure(Spread.of(costs, figure).median());
        return List.of(
                count + (costs.stream().allMatch(Cost::isSustained) ? "" : ", rate not sustained"),
                median.apply(Cost::cpuMicros),
                median.apply(Cost::allocatedBytes),
                median.apply(Cost::sentBytes),
                median.apply(Cost::writesInEntry),
                MarkdownTable.figure(idlePercent));
    }
}
