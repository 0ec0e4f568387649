package io.grove.comparison;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the write outage when the leader is killed, terminated or paused. Three members run on this machine, and
 * four clients that know all members write sequentially. Each round measures two gaps between acknowledged writes: the
 * longest across all clients together (how long the ensemble accepted nothing), and the longest of any single client.
 *
 * <p>Arguments: the launcher script of Grove's distribution; the number of rounds; the systems, out of {@code grove},
 * {@code zookeeper} and {@code etcd} (which must be on the path); and the leader's fault: {@code kill}, {@code term} or
 * {@code pause}.
 */
final class FailoverComparison {
    private static final int CLIENTS = 4;
    private static final int WRITES_AFTER = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CALM = Duration.ofSeconds(2);

    private FailoverComparison() {}

    /** The fault of the leader. */
    private enum LeaderFault {
        /** SIGKILL, then a restart. */
        KILL,
        /** SIGTERM, then a restart, as in a planned restart. */
        TERM,
        /** SIGSTOP, then SIGCONT once the other members accept writes again. */
        PAUSE;

        void disturb(ComparedSystem system, String member) throws Exception {
            switch (this) {
                case KILL -> system.process(member).kill();
                case TERM -> {
                    var _ = system.process(member).stop();
                }
                case PAUSE -> system.process(member).pause();
            }
        }

        void repair(ComparedSystem system, String member) throws Exception {
            if (this == PAUSE) {
                system.process(member).resume();
            } else {
                system.restart(member);
            }
        }
    }

    /** The gaps of one round, in milliseconds. */
    private record Gaps(double ensemble, double client) {}

    /** Runs the comparison and prints a table. */
    public static void main(String[] arguments) throws Exception {
        Launcher launcher = new Launcher(Path.of(arguments[0]));
        int rounds = Integer.parseInt(arguments[1]);
        LeaderFault how = LeaderFault.valueOf(arguments[3].toUpperCase(Locale.ROOT));
        List<String> rows = new ArrayList<>();
        for (String name : arguments[2].split(",", -1)) {
            Path directory = Files.createTempDirectory("grove-comparison");
            try (ComparedSystem system = ComparedSystem.named(name, directory, launcher)) {
                rows.add(row(system.name(), measure(system, rounds, how)));
            }
        }
        System.out.println("| system | ensemble: median ms | worst | slowest client: median ms | worst |");
        System.out.println("|---|---|---|---|---|");
        rows.forEach(System.out::println);
    }

    private static List<Gaps> measure(ComparedSystem system, int rounds, LeaderFault how) throws Exception {
        system.start();
        system.awaitReady(Deadline.after(TIMEOUT));
        List<WriteClock> clocks = new ArrayList<>();
        List<Gaps> gaps = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS; i++) {
                clocks.add(new WriteClock(system.writer(i), i));
            }
            Deadline.after(CALM).pause(CALM);
            for (int round = 1; round <= rounds; round++) {
                gaps.add(round(system, clocks, how));
                System.out.printf(Locale.ROOT, "%s round %d: %s%n", system.name(), round, gaps.get(round - 1));
            }
        } finally {
            for (WriteClock clock : clocks) {
                clock.close();
            }
        }
        return gaps;
    }

    private static Gaps round(ComparedSystem system, List<WriteClock> clocks, LeaderFault how) throws Exception {
        String leader = system.leader();
        clocks.forEach(WriteClock::clear);
        Deadline deadline = Deadline.after(TIMEOUT);
        deadline.await("writes before", () -> clocks.stream().allMatch(clock -> clock.since(0) >= 5));
        how.disturb(system, leader);
        long killed = WriteClock.CLOCK.nanos();
        deadline.await("writes after", () -> clocks.stream().allMatch(clock -> clock.since(killed) >= WRITES_AFTER));
        double client = clocks.stream()
                .mapToDouble(clock -> WriteClock.longestGapMs(clock.times()))
                .max()
                .orElseThrow();
        double ensemble = WriteClock.longestGapMs(
                clocks.stream().flatMap(clock -> clock.times().stream()).toList());
        how.repair(system, leader);
        system.awaitReady(deadline);
        Deadline.after(CALM).pause(CALM);
        return new Gaps(ensemble, client);
    }

    private static String row(String name, List<Gaps> gaps) {
        Spread ensemble = Spread.of(gaps.stream().map(Gaps::ensemble));
        Spread client = Spread.of(gaps.stream().map(Gaps::client));
        return String.format(
                Locale.ROOT,
                "| %s | %.0f | %.0f | %.0f | %.0f |",
                name,
                ensemble.median(),
                ensemble.highest(),
                client.median(),
                client.highest());
    }
}
