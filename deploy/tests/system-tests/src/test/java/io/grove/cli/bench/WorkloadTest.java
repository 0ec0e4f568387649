package io.grove.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.client.ClientConfig;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Smoke test: runs a few operations of every {@code grove bench} workload against a real member. Measures nothing. */
@Timeout(120)
class WorkloadTest {
    private static final int OPERATIONS = 5;

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyOperationSucceeds(Workload workload) throws Exception {
        BenchPlan plan = new BenchPlan(workload, 3, 2, 10, Duration.ZERO, Duration.ofSeconds(1));
        BenchRun run = new BenchRun(ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1")), plan);
        try {
            List<CompletableFuture<Void>> workers = run.operations().stream()
                    .map(operation -> repeat(operation, OPERATIONS))
                    .toList();

            assertThat(workers).hasSize(6);
            for (CompletableFuture<Void> worker : workers) {
                worker.get(60, TimeUnit.SECONDS);
            }
        } finally {
            run.close();
        }
    }

    private static CompletableFuture<Void> repeat(Supplier<CompletableFuture<?>> operation, int times) {
        return operation
                .get()
                .thenCompose(
                        done -> times == 1 ? CompletableFuture.completedFuture(null) : repeat(operation, times - 1));
    }

    @Test
    void usageDescribesEveryWorkload() {
        String usage = GroveCli.commandLine().getSubcommands().get("bench").getUsageMessage();

        for (Workload workload : Workload.values()) {
            assertThat(usage).containsPattern("(?m)^  " + workload + " {2,}\\w");
        }
    }
}
