package io.grove.comparison;

import io.grove.ensemble.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Measures a new ensemble of each system in each round: Grove, optionally another build of Grove, and ZooKeeper.
 * ZooKeeper's Java client loads all of them. Only one ensemble runs at a time, and each round reverses their order.
 */
final class NewEnsembles {
    private static final String GROVE = "grove-zookeeper";

    @Option(names = "--old")
    private @Nullable Path oldLauncher;

    /** A system's name in tables, its name for {@link ComparedSystem#named}, and the launcher of a Grove build. */
    private record Candidate(String label, String kind, Launcher launcher) {}

    boolean hasOldBuild() {
        return oldLauncher != null;
    }

    /** Returns the results of each round by system, with Grove first and ZooKeeper last. */
    <T> Map<String, List<T>> measureInBothOrders(
            Launcher launcher, Ensembles ensembles, int rounds, Ensembles.Sampler<T> sampler) throws Exception {
        List<Candidate> order = new ArrayList<>(List.of(new Candidate(GroveSystem.NAME, GROVE, launcher)));
        if (oldLauncher != null) {
            order.add(new Candidate(OldGrove.OLD_NAME, GROVE, new Launcher(oldLauncher)));
        }
        order.add(new Candidate("ZooKeeper", "zookeeper", launcher));
        Map<String, List<T>> results = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (Candidate candidate : order) {
                Ensembles.report("round %d of %d: %s".formatted(round, rounds, candidate.label()));
                T result = sampler.measure(start(candidate.kind(), candidate.launcher(), ensembles));
                if (ensembles.lostAuditRecords() > 0) {
                    throw new IllegalStateException(candidate.label() + " has saved work by losing audit records");
                }
                ensembles.close();
                results.computeIfAbsent(candidate.label(), label -> new ArrayList<>())
                        .add(result);
            }
            Collections.reverse(order);
        }
        return results;
    }

    /** Starts a system of this kind in a new directory. */
    static ComparedSystem start(String kind, Launcher launcher, Ensembles ensembles) throws Exception {
        ComparedSystem system = ComparedSystem.named(kind, Files.createTempDirectory("grove-new"), launcher);
        ensembles.start(system);
        return system;
    }
}
