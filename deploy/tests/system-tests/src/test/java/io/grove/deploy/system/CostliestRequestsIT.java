package io.grove.deploy.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.v1.Consistency;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One member with the default heap gets the requests of {@link CostlySenders}. The member survives, its rejections
 * carry error reasons, and an ordinary client gets responses. That client's latencies are printed but not checked.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class CostliestRequestsIT {
    /** A regular expression that selects cases by name. */
    private static final String CASES = System.getProperty("costliest.cases", ".*");

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Test
    void theMemberSurvivesAndServesOthers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory, 1);
        MemberPorts member = layout.member("m1");
        // These flags keep a pause of a busy test machine from making the leader step down.
        List<String> flags =
                List.of("--console.port=" + member.console(), "--election.timeout.min=2s", "--election.timeout.max=4s");
        try (LocalEnsemble ensemble = LocalEnsemble.at(layout, Distribution.lastingLauncher(), flags)) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            CostlySenders.prepare(member);
            runCases(member, directory.resolve("senders.err"));
            assertThat(ensemble.process("m1").isAlive()).isTrue();
            try (RawCalls calls = new RawCalls(member)) {
                Distribution.longDeadline().await("room for a write", () -> CostlySenders.writesMegabyte(calls));
            }
            assertThat(Files.readString(layout.directory("m1").resolve("m1.log")))
                    .doesNotContain("OutOfMemory", "OutOfDirectMemory", "event=defect", "\tat ");
        } finally {
            threads.shutdownNow();
        }
    }

    private void runCases(MemberPorts member, Path errors) throws Exception {
        Process senders = CostlySenders.process(member, CASES)
                .redirectError(errors.toFile())
                .start();
        try (Bystander bystander = new Bystander(member);
                BufferedReader lines = senders.inputReader(UTF_8);
                PrintWriter go = new PrintWriter(senders.outputWriter(UTF_8), true)) {
            for (String name = CostlySenders.next(lines); name != null; name = CostlySenders.next(lines)) {
                go.println();
                measure(name, threads.submit(() -> CostlySenders.next(lines)), bystander);
            }
            assertThat(senders.waitFor()).as("%s", Files.readString(errors)).isZero();
        } finally {
            senders.destroyForcibly();
        }
    }

    private void measure(String name, Future<String> outcomes, Bystander bystander) throws Exception {
        long start = System.nanoTime();
        Future<Long> zookeeperMs = threads.submit(() -> Bystander.worstMs(bystander::readWithZooKeeper, outcomes));
        Future<Long> linearizableMs = threads.submit(
                () -> Bystander.worstMs(() -> bystander.read(Consistency.CONSISTENCY_LINEARIZABLE), outcomes));
        long grpcMs = Bystander.worstMs(() -> bystander.read(Consistency.CONSISTENCY_SESSION), outcomes);
        System.out.printf(
                "%-38s worst read: gRPC %,5d, linearizable %,5d, ZooKeeper %,5d ms; took %,6d ms: %s%n",
                name,
                grpcMs,
                linearizableMs.get(),
                zookeeperMs.get(),
                (System.nanoTime() - start) / 1_000_000,
                outcomes.get());
    }
}
