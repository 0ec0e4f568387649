package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process of a continuous backup is killed, and then stopped, while a client writes. */
class ContinuousBackupIT {
    @TempDir
    private Path directory;

    private final List<Process> backupProcesses = new ArrayList<>();

    @AfterEach
    void killBackupProcesses() throws InterruptedException {
        for (Process backupProcess : backupProcesses) {
            backupProcess.destroyForcibly().waitFor();
        }
    }

    @Test
    void theFilesHaveEveryAcknowledgedWrite() throws Exception {
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory.resolve("members"), 1);
        long last;
        try (LocalEnsemble ensemble = LocalEnsemble.at(layout, Distribution.launcher(), List.of())) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            try (GroveClient client = Grove.connect(ClientConfig.of(layout.clientAddresses()))) {
                Process killed = follow(layout, "--every=100ms", "--full-every=1ms", "--keep=2");
                writeUntil(client, line -> line.contains("wrote the full backup"), 3);
                killed.destroyForcibly().waitFor();

                Process stopped = follow(layout, "--every=1h", "--timeout=1m");
                last = writeUntil(client, line -> line.contains("the backup continues there"), 1);
                stopped.destroy();
                assertThat(stopped.waitFor(1, TimeUnit.MINUTES)).isTrue();
            }
        }

        Distribution.Outcome outcome =
                Distribution.run("backup", directory + "/then.grove", "--from=" + directory + "/files", "--at=" + last);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
    }

    private Process follow(EnsembleLayout layout, String... options) throws IOException {
        Stream<String> command =
                Stream.of("backup", "--follow=" + directory + "/files", "--servers=" + layout.clientAddresses());
        Process backupProcess = Distribution.start(
                directory.resolve("out"),
                directory.resolve("err"),
                Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        backupProcesses.add(backupProcess);
        return backupProcess;
    }

    /**
     * Writes until the backup process has printed {@code count} matching lines, then once more. Returns the last zxid.
     */
    private long writeUntil(GroveClient client, Predicate<String> line, int count) throws InterruptedException {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    write(client);
                    return Files.readAllLines(directory.resolve("err")).stream()
                                    .filter(line)
                                    .count()
                            >= count;
                });
        return write(client);
    }

    private static long write(GroveClient client) throws InterruptedException {
        String path = "/" + UUID.randomUUID();
        client.blocking().create(path, null, CreateOptions.persistent());
        return client.blocking().get(path).stat().czxid();
    }
}
