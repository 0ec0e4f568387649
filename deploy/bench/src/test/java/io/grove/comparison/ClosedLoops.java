package io.grove.comparison;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;

/** Measures the throughput of closed-loop workloads, whose clients start an operation whenever one completes. */
record ClosedLoops(List<ComparedWorkload> workloads, Rounds rounds) implements Measurement {
    static final Rounds ROUNDS = new Rounds(3, Duration.ofMillis(500), Duration.ofMillis(1_500));

    /** All workloads except those that are measured only with network delay, or only against etcd. */
    static final List<ComparedWorkload> WORKLOADS = List.copyOf(EnumSet.complementOf(EnumSet.of(
            ComparedWorkload.SET_9X1,
            ComparedWorkload.SET_20KB,
            ComparedWorkload.UNARY_LOCK_SESSION,
            ComparedWorkload.GET_LINEARIZABLE_9X1,
            ComparedWorkload.UNARY_LOCK_1,
            ComparedWorkload.UNARY_LOCK_8,
            ComparedWorkload.UNARY_LOCK_32)));

    @Override
    public String markdown(Ensembles ensembles) throws Exception {
        ComparisonTable table = measure(ensembles);
        return "%s\nMedians of %s. %d operations failed."
                .formatted(table.compact("CPU", Figures::membersCpuMicros), rounds, table.failures());
    }

    ComparisonTable measure(Ensembles ensembles) throws Exception {
        ComparisonTable table = new ComparisonTable();
        for (ComparedWorkload workload : workloads) {
            table.add(
                    workload,
                    Ensembles.alternate(
                            ensembles.all(), rounds, workload.toString(), system -> sample(system, workload)));
        }
        System.out.println(table.detailed());
        return table;
    }

    Figures sample(ComparedSystem system, ComparedWorkload workload) throws Exception {
        return Figures.of(Clients.loaded(
                system, workload, loop -> loop.measure(rounds.warmup(), rounds.length(), system::cpu, rate -> {})));
    }
}
