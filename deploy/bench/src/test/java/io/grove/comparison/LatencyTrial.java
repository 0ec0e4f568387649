package io.grove.comparison;

import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Measures the latency of one new ensemble: with a small tree, then with a large tree, and then after the restarts of a
 * follower and of the leader.
 */
final class LatencyTrial {
    /** The measurements with the large tree are this many times as long, so that each includes a snapshot. */
    static final int LONG_FACTOR = 4;

    private static final int LARGE_TREE_ZNODES = 200_000;
    private static final int ZNODES_PER_COMMIT = 100;
    private static final String LARGE_TREE = "/large";

    private final ComparedSystem system;
    private final Duration length;
    private final Map<String, Sample> samples = new LinkedHashMap<>();
    private boolean isTreeLarge;

    /**
     * The result of one load.
     *
     * @param requests the latencies and the CPU time
     * @param slowRequests the number of slow requests, by cause
     */
    record Sample(RateSample requests, Map<StallCause, Long> slowRequests) {}

    /** {@code length} is the duration of each load on the small tree. */
    LatencyTrial(ComparedSystem system, Duration length) {
        this.system = system;
        this.length = length;
    }

    /** Runs all loads, after a warm-up with the same loads. Returns the results by the name of their table row. */
    Map<String, Sample> run(Duration warmUp) throws Exception {
        List<Pauses> pauses = Pauses.ofAll(system);
        Clients.connected(system, ComparedWorkload.SET, clients -> {
            for (LatencyLoad load : LatencyLoad.ALL) {
                send(load, warmUp.dividedBy(LatencyLoad.ALL.size()), clients, pauses);
            }
            for (LatencyLoad load : LatencyLoad.ALL) {
                record(load.toString(), send(load, length, clients, pauses));
            }
            createLargeTree(clients.all().get(0));
            return record(
                    "%s, %,d znodes".formatted(LatencyLoad.TYPICAL, LARGE_TREE_ZNODES), sendLong(clients, pauses));
        });
        String leader = system.leader();
        restart("the same, while a follower restarts", othersThan(leader).get(0));
        restart("the same, while the former leader restarts", system.leader());
        return samples;
    }

    private Sample record(String row, Sample sample) {
        Ensembles.report("%s, %s: %s, %s".formatted(system.name(), row, sample.requests(), sample.slowRequests()));
        samples.put(row, sample);
        return sample;
    }

    private void createLargeTree(LoadClient client) {
        client.create(LARGE_TREE, ComparedWorkload.VALUE).join();
        for (int first = 0; first < LARGE_TREE_ZNODES; first += ZNODES_PER_COMMIT) {
            List<String> paths = IntStream.range(first, first + ZNODES_PER_COMMIT)
                    .mapToObj(LatencyTrial::pathInLargeTree)
                    .toList();
            client.createAll(paths, () -> ComparedWorkload.VALUE).join();
        }
        isTreeLarge = true;
    }

    private static String pathInLargeTree(int number) {
        return LARGE_TREE + "/" + number;
    }

    /**
     * Stops a member, and measures the clients of the other members from the moment at which it starts again. The
     * failover is over by then; {@link FailoverComparison} measures it.
     */
    private void restart(String row, String member) throws Exception {
        List<String> others = othersThan(member);
        List<Pauses> pauses = new ArrayList<>();
        for (String other : others) {
            pauses.add(Pauses.of(system, other));
        }
        system.stop(member);
        for (String other : others) {
            Deadline.after(Ensembles.TIMEOUT).await(other + " serving", () -> system.isReady(other));
        }
        List<String> addresses = others.stream().map(system::address).toList();
        Clients.connected(system.library(), addresses, ComparedWorkload.SET, clients -> {
            system.restart(member);
            return record(row, sendLong(clients, pauses));
        });
        system.awaitReady(Deadline.after(Ensembles.TIMEOUT));
    }

    private List<String> othersThan(String member) {
        return system.memberIds().stream().filter(id -> !id.equals(member)).toList();
    }

    private Sample sendLong(Clients clients, List<Pauses> pauses) throws Exception {
        return send(LatencyLoad.TYPICAL, length.multipliedBy(LONG_FACTOR), clients, pauses);
    }

    /** Sends a load, and returns the result of its writes. */
    private Sample send(LatencyLoad load, Duration time, Clients clients, List<Pauses> pauses) throws Exception {
        try (StallMonitor monitor = new StallMonitor(system, pauses)) {
            int earlierPauses = Pauses.count(pauses);
            Duration before = system.totalCpu();
            FutureTask<Boolean> reads = new FutureTask<>(() -> sendReads(load, time, clients));
            new Thread(reads, "reads").start();
            OpenLoop.Outcome writes = new OpenLoop()
                    .run(
                            new Schedule(load.rate(), time, load.arrivals()),
                            requests(clients, (client, path) -> client.set(path, ComparedWorkload.VALUE)),
                            monitor::completed);
            OpenLoop.Outcome outcome = new OpenLoop.Outcome(
                    writes.latencies(), writes.failures(), reads.get() && writes.isSustained(), writes.rate());
            return new Sample(
                    new RateSample(outcome, system.totalCpu().minus(before), Pauses.count(pauses) - earlierPauses),
                    monitor.slowRequestsByCause());
        }
    }

    /** Sends a load's reads, if it has any; returns whether their rate was sustained. */
    private boolean sendReads(LatencyLoad load, Duration time, Clients clients) throws Exception {
        return load.readsPerWrite() == 0
                || new OpenLoop()
                        .run(
                                new Schedule(load.rate() * load.readsPerWrite(), time, load.arrivals()),
                                requests(clients, LoadClient::get))
                        .isSustained();
    }

    /** Each client's requests: to its own znode in the small tree, or to random znodes of the large tree. */
    private List<Supplier<CompletableFuture<?>>> requests(
            Clients clients, BiFunction<LoadClient, String, CompletableFuture<?>> request) {
        List<Supplier<CompletableFuture<?>>> requests = new ArrayList<>();
        for (LoadClient client : clients.all()) {
            String own = Clients.key(requests.size());
            Supplier<String> paths = isTreeLarge
                    ? () -> pathInLargeTree(ThreadLocalRandom.current().nextInt(LARGE_TREE_ZNODES))
                    : () -> own;
            requests.add(() -> request.apply(client, paths.get()));
        }
        return requests;
    }
}
