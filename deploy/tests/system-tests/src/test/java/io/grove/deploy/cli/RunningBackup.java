package io.grove.deploy.cli;

import static org.awaitility.Awaitility.await;

import io.grove.cli.past.ReplayedBackups;
import io.grove.client.ClientConfig;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;

/** A continuous backup in this process. Closing it does what SIGTERM does. */
final class RunningBackup implements AutoCloseable {
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> run;

    RunningBackup(ClientConfig config, Path directory, Duration every, Duration fullEvery, int keep) {
        InetSocketAddress metrics = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ReplayedBackups.Plan plan =
                new ReplayedBackups.Plan(directory, every, fullEvery, keep, metrics, directory.resolve("copied"));
        run = CompletableFuture.runAsync(
                () -> ReplayedBackups.follow(config, plan, stop, lines::add),
                task -> new Thread(task, "follow").start());
    }

    /** Waits for the first log line that contains this text, and returns it. */
    String awaitLine(String text) {
        return eventually()
                .until(() -> lines.stream().filter(line -> line.contains(text)).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    List<String> lines() {
        return lines;
    }

    double metric(String name) throws IOException {
        String port = awaitLine("the metrics are at port").replaceAll(".* port ([0-9]+),.*", "$1");
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            String line = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(one -> one.startsWith("grove_continuous_backup_" + name + " "))
                    .findFirst()
                    .orElseThrow();
            return Double.parseDouble(line.substring(line.indexOf(' ') + 1).replace("Inf", "Infinity"));
        }
    }

    /** Waits until the files can restore this zxid. */
    void awaitZxid(long zxid) {
        eventually().until(() -> metric("zxid") >= zxid);
    }

    static ConditionFactory eventually() {
        return await().atMost(TestEnsemble.LONG).pollInterval(Duration.ofMillis(20));
    }

    @Override
    public void close() {
        stop.complete(null);
        run.join();
    }
}
