package io.grove.comparison;

import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The running systems of a comparison. While one system is measured, the others are idle but not paused: a pause would
 * cause an election, after which Java members recompile their code for their new roles.
 */
final class Ensembles implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<ComparedSystem> started = new CopyOnWriteArrayList<>();

    Ensembles() {
        // Members must not outlive this process when it is asked to terminate.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Measures one system in one round. */
    interface Sampler<T> {
        T measure(ComparedSystem system) throws Exception;
    }

    void start(ComparedSystem system) throws Exception {
        system.start();
        started.add(system);
        system.awaitReady(Deadline.after(TIMEOUT));
        EqualTerms.require(system);
        report(system.name() + " is ready");
    }

    List<ComparedSystem> all() {
        return List.copyOf(started);
    }

    /**
     * Measures the systems alternately, starting with a different system in each round. Returns the results by system
     * name, in list order.
     */
    static <T> Map<String, List<T>> alternate(
            List<ComparedSystem> systems, Rounds rounds, String what, Sampler<T> sampler) throws Exception {
        Map<String, List<T>> results = new LinkedHashMap<>();
        systems.forEach(system -> results.put(system.name(), new ArrayList<>()));
        for (int round = 1; round <= rounds.count(); round++) {
            for (int i = 0; i < systems.size(); i++) {
                ComparedSystem system = systems.get((round + i) % systems.size());
                T result = sampler.measure(system);
                results.get(system.name()).add(result);
                report("%s, round %d of %d, %s: %s".formatted(what, round, rounds.count(), system.name(), result));
            }
        }
        return results;
    }

    /**
     * Returns how many audit records Grove's members have dropped so far. Each dropped record is work that the members
     * avoided.
     */
    long lostAuditRecords() throws IOException {
        long lost = 0;
        for (ComparedSystem system : started) {
            if (system instanceof GroveSystem grove && !(system instanceof OldGrove)) {
                lost += grove.lostAuditRecords();
            }
        }
        return lost;
    }

    /** Reports progress. */
    static void report(String line) {
        System.err.println(line);
    }

    @Override
    public synchronized void close() {
        for (ComparedSystem system : started) {
            system.memberIds().forEach(member -> kill(system.process(member)));
            system.close();
        }
        started.clear();
    }

    private static void kill(ChildProcess process) {
        try {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
