package io.grove.comparison;

import io.grove.api.v1.LockRequest;
import io.grove.ensemble.Deadline;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * What it costs to pass a lock or a permit to the next waiter, in a short and in a long queue. Every waiter has its own
 * session and a waiting {@code Lock} call. Both queues exist throughout, so both bear the load of all heartbeats.
 * {@code deploy/bench/compare --help} explains the options.
 */
@Command(name = "compare --handovers")
final class HandoverCost implements Callable<Integer> {
    private static final String SECTION = "handovers";
    private static final Rounds ROUNDS = new Rounds(5, Duration.ofSeconds(1), Duration.ofSeconds(3));
    private static final Ticker CLOCK = new SystemTicker();
    private static final int FEW_WAITERS = 10;
    private static final int SEMAPHORE_PERMITS = 3;
    private static final int SESSION_SECONDS = 60;
    private static final int SET_UP_TOGETHER = 200;

    @Mixin
    private final RunOptions options = new RunOptions();

    @Option(names = "--waiters")
    private int manyWaiters = 10_000;

    /** The median latency of a handover, and the CPU time of all members per handover and new contender. */
    private record Cost(double latencyMicros, double cpuMicros) {}

    /** Measures, prints the table, and writes it into the documentation page. */
    public static void main(String[] arguments) {
        System.exit(RunOptions.execute(new HandoverCost(), arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (manyWaiters < FEW_WAITERS) {
            throw new IllegalArgumentException("--waiters must be at least " + FEW_WAITERS);
        }
        options.requireSection(SECTION);
        try (Ensembles ensembles = new Ensembles()) {
            GroveSystem system =
                    new GroveSystem(Files.createTempDirectory("grove-handovers"), options.launcher(), JvmTerms.DEFAULT);
            ensembles.start(system);
            WarmUp.run(system, List.of(ComparedWorkload.UNARY_LOCK_8), options.first());
            options.publish(SECTION, () -> markdown(system), ensembles);
        }
        return 0;
    }

    private String markdown(GroveSystem system) throws Exception {
        Rounds rounds = options.rounds(ROUNDS);
        MarkdownTable table = new MarkdownTable(2, List.of("queue", "waiters", "handover, µs", "members' CPU, µs"));
        for (int permits : List.of(1, SEMAPHORE_PERMITS)) {
            List<ManagedChannel> channels = system.memberIds().stream()
                    .map(member -> UnarySession.channel(system.address(member)))
                    .toList();
            try {
                List<UnarySession> sessions = forAll(
                        manyWaiters + permits,
                        number -> UnarySession.open(channels.get(number % channels.size()), SESSION_SECONDS));
                compare(system, sessions, permits, rounds, table);
                forAll(sessions.size(), number -> sessions.get(number).close());
            } finally {
                channels.forEach(ManagedChannel::shutdownNow);
            }
        }
        return "%s\nThree members; medians of %s.".formatted(table, rounds);
    }

    private void compare(
            GroveSystem system, List<UnarySession> sessions, int permits, Rounds rounds, MarkdownTable table)
            throws Exception {
        List<Contenders> queues = List.of(
                new Contenders("/short-" + permits, permits, sessions.subList(0, FEW_WAITERS + permits)),
                new Contenders("/long-" + permits, permits, sessions));
        List<List<Cost>> costs = List.of(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < rounds.count(); round++) {
            for (int turn = 0; turn < queues.size(); turn++) {
                int which = (round + turn) % queues.size();
                sample(system, queues.get(which), rounds.warmup());
                costs.get(which).add(sample(system, queues.get(which), rounds.length()));
            }
        }
        for (int which = 0; which < queues.size(); which++) {
            table.add(List.of(
                    permits == 1 ? "lock" : "semaphore with " + permits + " permits",
                    "%,d".formatted(queues.get(which).waiters.size()),
                    MarkdownTable.figure(
                            Spread.of(costs.get(which), Cost::latencyMicros).median()),
                    MarkdownTable.figure(
                            Spread.of(costs.get(which), Cost::cpuMicros).median())));
        }
    }

    private static Cost sample(GroveSystem system, Contenders queue, Duration length) throws Exception {
        Duration cpuBefore = system.totalCpu();
        List<Double> latencies = new ArrayList<>();
        Deadline end = Deadline.after(length);
        do {
            latencies.add(queue.handOver() / 1e3);
        } while (!end.isOver());
        double cpuMicros = system.totalCpu().minus(cpuBefore).toNanos() / 1e3;
        return new Cost(Spread.of(latencies.stream()).median(), cpuMicros / latencies.size());
    }

    /** Runs a call for each number, a limited number at a time. */
    private static <T> List<T> forAll(int count, IntFunction<CompletableFuture<T>> call) {
        List<T> results = new ArrayList<>();
        for (int first = 0; first < count; first += SET_UP_TOGETHER) {
            IntStream.range(first, Math.min(count, first + SET_UP_TOGETHER))
                    .mapToObj(call)
                    .toList()
                    .forEach(result -> results.add(result.join()));
        }
        return results;
    }

    private record Contender(UnarySession session, long token, CompletableFuture<Long> acquired) {}

    /** One queue, whose length stays the same because each holder returns to its end. */
    private static final class Contenders {
        private final String path;
        private final int permits;
        private final Queue<Contender> holders = new ArrayDeque<>();
        private final Queue<Contender> waiters = new ArrayDeque<>();

        Contenders(String path, int permits, List<UnarySession> sessions) {
            this.path = path;
            this.permits = permits;
            forAll(sessions.size(), number -> enqueue(sessions.get(number))).stream()
                    .sorted(Comparator.comparingLong(Contender::token))
                    .forEachOrdered(contender -> (holders.size() < permits ? holders : waiters).add(contender));
        }

        private CompletableFuture<Contender> enqueue(UnarySession session) {
            LockRequest request = session.request(path, permits);
            return session.enqueue(request)
                    .thenApply(token -> new Contender(session, token, session.awaitLock(request)));
        }

        /** Returns the nanoseconds from sending {@code Unlock} until the next waiter has its fencing token. */
        long handOver() {
            Contender holder = holders.remove();
            Contender next = waiters.remove();
            long beginNanos = CLOCK.nanos();
            CompletableFuture<?> released = holder.session().unlock(path, holder.token());
            next.acquired().join();
            long nanos = CLOCK.nanos() - beginNanos;
            holders.add(next);
            waiters.add(released.thenCompose(done -> enqueue(holder.session())).join());
            return nanos;
        }
    }
}
