package io.grove.migration.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.migration.LeadingZooKeeper;
import io.grove.migration.ZooKeeperHistory;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.VoterSurvey;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a standalone server's port and data directory prove that it has stopped. */
final class StandaloneServerTest {
    @TempDir
    private Path directory;

    private static Source source(Path data, int port, boolean isDeclaredStopped) throws IOException {
        return source("dataDir=%s\nclientPort=%d".formatted(data, port), isDeclaredStopped);
    }

    private static Source source(String settings, boolean isDeclaredStopped) throws IOException {
        ZooCfg config = ZooCfg.parse(Path.of("zoo.cfg"), settings);
        return new StandaloneServer(config, VoterSurvey.take(config), isDeclaredStopped, line -> {});
    }

    private static void write(EmbeddedZooKeeper server) throws Exception {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {});
        try {
            byte[] data = "data".getBytes(StandardCharsets.UTF_8);
            client.create("/n-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        } finally {
            client.close();
        }
    }

    @Test
    void aPortThatWasNeverOpenProvesNothing() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory);
                Source unaware = source(directory, FreePorts.next(), false);
                Source misled = source(directory, FreePorts.next(), true)) {
            write(server);
            assertThatIOException().isThrownBy(unaware::next).withMessageContaining("--stopped");

            assertThat(misled.next()).singleElement().isInstanceOf(Source.Tree.class);
            assertThat(misled.instruction().text()).isEmpty();
            write(server);
            assertThatIOException().isThrownBy(misled::next).withMessageContaining("is not stopped");
        }
    }

    @Test
    void aDirectoryThatLacksWritesOfTheServerIsRejected() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("old"))) {
            write(server);
        }
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("live"));
                Source source = source(directory.resolve("old"), server.port(), false)) {
            write(server);
            write(server);

            assertThatIOException().isThrownBy(source::next).withMessageContaining("lacks writes");
        }
    }

    @Test
    void aDirectoryFromBeforeTheRestartOfTheOnlyVoterIsRejected() throws Exception {
        ZooKeeperHistory history = new ZooKeeperHistory(new Random(0), 1, true, directory);
        Map<String, byte[]> files = Map.of("snapshot.0", history.snapshot(0), "log.100000001", history.log(1, 5));
        Path old = history.write(directory.resolve("old"), 1, 5, files);
        Path live = history.write(directory.resolve("live"), 1, 5, files);
        Files.writeString(live.resolve("version-2/acceptedEpoch"), "1");
        try (LeadingZooKeeper server = LeadingZooKeeper.start(live)) {
            await().atMost(TestEnsemble.LONG)
                    .ignoreExceptions()
                    .until(() -> FourLetterWordMain.send4LetterWord("127.0.0.1", server.clientPort(), "srvr")
                            .contains("Zxid: 0x200000000"));
            String lines = Files.readString(live.resolve("members"));
            try (Source right = source(lines + "dataDir=" + live, false);
                    Source wrong = source(lines + "dataDir=" + old, false)) {
                assertThat(right.next()).singleElement().isInstanceOf(Source.Tree.class);
                assertThatIOException().isThrownBy(wrong::next).withMessageContaining("lacks writes");
            }
        }
    }

    @Test
    void withoutAReportedZxidTheLogsHaveToGrow() throws Exception {
        ZooKeeperHistory history = new ZooKeeperHistory(new Random(0), 1, true, directory);
        Map<String, byte[]> files = Map.of("snapshot.0", history.snapshot(0), "log.100000001", history.log(1, 5));
        Path old = history.write(directory.resolve("old"), 1, 0, files);
        Path live = history.write(directory.resolve("live"), 1, 0, files);
        ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Thread server = new Thread(() -> hangUp(port));
        String settings = "secureClientPort=" + port.getLocalPort() + "\ndataDir=";
        try (Source right = source(settings + live, false);
                Source wrong = source(settings + old, false)) {
            try (port) {
                server.start();
                right.next();
                wrong.next();
                assertThat(wrong.instruction().text()).startsWith("do not stop").contains("Write once", "--stopped");

                history.write(live, 1, 0, Map.of("log.100000001", history.log(1, 6)));
                right.next();
                assertThat(right.instruction().text()).isEqualTo("stop ZooKeeper");
            }
            server.join();

            assertThat(right.next()).isEmpty();
            assertThat(right.next()).singleElement().isInstanceOf(Source.End.class);
            assertThat(wrong.next()).isEmpty();
            assertThatIOException().isThrownBy(wrong::next).withMessageContaining("reported no zxid");
        }
    }

    /** Closes every connection, as a TLS port does on a plaintext request. */
    private static void hangUp(ServerSocket port) {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException closed) {
            // The server has stopped.
        }
    }

    @Test
    void ensembleDirectoryIsAcceptedOnlyIfTheServerReportsStandalone() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory);
                Source source = source(directory, server.port(), false)) {
            write(server);
            Files.writeString(directory.resolve("version-2/currentEpoch"), "3");

            assertThat(source.next()).singleElement().isInstanceOf(Source.Tree.class);
            assertThat(source.instruction().text()).isEqualTo("stop ZooKeeper");
        }
        try (Source source = source(directory, FreePorts.next(), true)) {
            assertThatIOException().isThrownBy(source::next).withMessageContaining("is from an ensemble");
        }
    }
}
