package io.grove.comparison;

import static io.grove.comparison.MarkdownTable.figure;
import static io.grove.comparison.WriteClock.CLOCK;

import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The time from a write until all its events have arrived. Clients set their watches again before each write. */
final class WatchEvents implements WatchPart {
    /** The default rounds. The warm-up precedes only the first round. */
    static final Rounds ROUNDS = new Rounds(5, Duration.ofSeconds(45), Duration.ofSeconds(2));

    private final Rounds rounds;

    /**
     * The median time until all events have arrived, and all members' CPU time per event, including the read that sets
     * the watch.
     */
    private record Speed(double medianMs, double cpuMicrosPerEvent) {}

    WatchEvents(Rounds rounds) {
        this.rounds = rounds;
    }

    @Override
    public List<WatchLayout> layouts() {
        return List.of(
                new WatchLayout("events-3000", 3_000, 1, true, JvmTerms.DEFAULT.heap()),
                new WatchLayout("events-10", 10, 100, true, JvmTerms.DEFAULT.heap()));
    }

    @Override
    public String markdown(List<WatchLayout> layouts, WatchSystems systems) throws Exception {
        MarkdownTable table = new MarkdownTable(
                2,
                List.of(
                        "clients × paths",
                        "system",
                        "until the last event, ms",
                        "range of the rounds",
                        "members' CPU per event, µs"));
        for (WatchLayout layout : layouts) {
            try (Ensembles ensembles = systems.ensembles()) {
                systems.startAll(layout.groveHeap());
                measure(ensembles.all(), layout).forEach((system, speeds) -> table.add(row(layout, system, speeds)));
            }
        }
        return "%s\nMedians of %s.".formatted(table, rounds);
    }

    private Map<String, List<Speed>> measure(List<ComparedSystem> systems, WatchLayout layout) throws Exception {
        Map<ComparedSystem, Watchers> watchers = new HashMap<>();
        try {
            for (ComparedSystem system : systems) {
                watchers.put(system, new Watchers(system, ComparedSystem.members(), layout));
                sample(system, watchers.get(system), layout, rounds.warmup());
            }
            return Ensembles.alternate(
                    systems,
                    rounds,
                    layout.name(),
                    system -> sample(system, watchers.get(system), layout, rounds.length()));
        } finally {
            watchers.values().forEach(Watchers::close);
        }
    }

    private static Speed sample(ComparedSystem system, Watchers watchers, WatchLayout layout, Duration length)
            throws Exception {
        List<Double> delaysMs = new ArrayList<>();
        Duration cpuBefore = system.totalCpu();
        Deadline end = Deadline.after(length);
        do {
            watchers.watch();
            long start = CLOCK.nanos();
            watchers.change(layout.pathsPerClient());
            delaysMs.add((CLOCK.nanos() - start) / 1e6);
        } while (!end.isOver());
        double cpuMicros = system.totalCpu().minus(cpuBefore).toNanos() / 1e3;
        return new Speed(Spread.of(delaysMs.stream()).median(), cpuMicros / delaysMs.size() / layout.watches());
    }

    private static List<String> row(WatchLayout layout, String system, List<Speed> speeds) {
        Spread delay = Spread.of(speeds, Speed::medianMs);
        return List.of(
                layout.label(),
                system,
                figure(delay.median()),
                figure(delay.lowest()) + " to " + figure(delay.highest()),
                figure(Spread.of(speeds, Speed::cpuMicrosPerEvent).median()));
    }
}
