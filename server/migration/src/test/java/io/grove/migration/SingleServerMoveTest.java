package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.api.internal.net.FreePorts;
import io.grove.cli.GroveCli;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.stop.Fence;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a single-server ZooKeeper to Grove. To its client, the move looks like a restart. */
@Tag("ensemble")
final class SingleServerMoveTest {
    @TempDir
    private Path directory;

    private final StringWriter output = new StringWriter();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private int move(TestEnsemble grove, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("move", directory.resolve("zoo.cfg").toString()));
        arguments.addAll(List.of("--timeout=60s", "--servers=127.0.0.1:" + grove.clientPort("m1")));
        arguments.addAll(List.of(options));
        PrintWriter writer = new PrintWriter(output, true);
        return GroveCli.commandLine(new MoveCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(arguments.toArray(String[]::new));
    }

    @Test
    void sessionsWatchesAndSequenceNumbersSurviveTheMove() throws Exception {
        LeadingZooKeeper old = LeadingZooKeeper.start(directory);
        try (TestEnsemble grove =
                        TestEnsemble.start(directory.resolve("grove"), 1, "--zookeeper.quota.enforced=false");
                Client client = new Client("127.0.0.1:" + old.clientPort())) {
            ZooKeeper zk = client.zk;
            CompletableFuture<Integer> moved;
            try (old) {
                await().atMost(TestEnsemble.LONG).until(() -> zk.getState().isConnected());
                fill(zk);
                moved = CompletableFuture.supplyAsync(() -> move(grove));
                await().atMost(TestEnsemble.LONG)
                        .until(() -> moved.isDone() || output.toString().contains("next: stop"));
                zk.setData("/app", new byte[2], 0);
                zk.delete("/box/last", -1);
                assertThat(grove.status("m1").getMoving()).isTrue();
                abandonSession(old.clientPort());
                assertThat(moved).as(output.toString()).isNotDone();
                assertThat(zk.exists("/app", true).getVersion()).isOne();
            }
            assertThat(moved.get(1, TimeUnit.MINUTES)).as(output.toString()).isZero();
            long session = zk.getSessionId();
            byte[] derived = zk.getSessionPasswd().clone();
            client.readAt(grove.zookeeperPort("m1"));

            assertThat(zk.getSessionPasswd()).hasSameSizeAs(derived).isNotEqualTo(derived);
            assertThat(zk.exists("/app/lock", false).getEphemeralOwner()).isEqualTo(session);
            assertThat(zk.create("/app/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .endsWith("02");
            assertThat(events).as("a watch fires for changes only").isEmpty();
            zk.setData("/app", null, 1);
            assertThat(events.poll(1, TimeUnit.MINUTES)).isEqualTo("NodeDataChanged /app");
            await().atMost(TestEnsemble.LONG)
                    .until(() -> zk.exists("/box", false) == null && zk.exists("/abandoned", false) == null);
            assertThat(move(grove)).isZero();
            assertThat(output.toString()).contains("has already finished");
            assertThatThrownBy(() -> EmbeddedZooKeeper.start(directory).close())
                    .hasStackTraceContaining("log.7fffffffffffffff");
        }
    }

    @Test
    void aClientThatHasSeenOnlyTheBeginningOfAnEpochIsServed() throws Exception {
        LeadingZooKeeper first = LeadingZooKeeper.start(directory);
        try (TestEnsemble grove = TestEnsemble.start(directory.resolve("grove"), 1);
                Client client = new Client("127.0.0.1:" + first.clientPort())) {
            try (first) {
                client.readAt(first.clientPort());
            }
            try (LeadingZooKeeper second = LeadingZooKeeper.start(directory)) {
                client.readAt(second.clientPort());
            }

            assertThat(move(grove)).as("it was not seen to stop").isOne();
            assertThat(output.toString()).contains("--stopped", "to restore service");
            assertThat(move(grove, "--stopped")).as(output.toString()).isZero();

            assertThat(output.toString()).contains("zxid 0x200000000.");
            client.readAt(grove.zookeeperPort("m1"));
            fence(directory).remove();
            try (LeadingZooKeeper third = LeadingZooKeeper.start(directory);
                    Client other = new Client("127.0.0.1:" + third.clientPort())) {
                other.readAt(third.clientPort());
                assertThat(move(grove)).isOne();
                assertThat(output.toString()).contains("or it was restarted");
            }
        }
    }

    @Test
    void aRepeatedRunComparesGroveWithTheGivenData() throws Exception {
        for (String name : List.of("moved", "other")) {
            try (EmbeddedZooKeeper old = EmbeddedZooKeeper.start(directory.resolve(name));
                    Client client = new Client("127.0.0.1:" + old.port())) {
                client.zk.create(
                        "/a", name.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
        try (TestEnsemble grove = TestEnsemble.start(directory.resolve("grove"), 1)) {
            String port = "\nclientPort=" + FreePorts.next();
            // An embedded server's configuration may name no dataDir.
            Files.writeString(directory.resolve("zoo.cfg"), port);
            assertThat(move(grove, directory.resolve("moved").toString(), "--stopped", "--json"))
                    .as("a directory that may be a copy")
                    .isEqualTo(GroveCli.DEGRADED);
            assertThat(output.toString()).contains("\"error\":\"NOT_FENCED\"");

            Files.writeString(directory.resolve("zoo.cfg"), "dataDir=moved" + port);
            assertThat(move(grove)).as(output.toString()).isZero();
            assertThat(fence(directory.resolve("moved")).isPlaced()).isTrue();

            Files.writeString(directory.resolve("zoo.cfg"), "dataDir=other" + port);
            assertThat(move(grove)).as("the same zxid, but other data").isOne();
            assertThat(output.toString()).contains("/a differs");
            assertThat(fence(directory.resolve("other")).isPlaced()).isFalse();

            String line = "server.%d=127.0.0.1:1:%d\n";
            Files.writeString(
                    directory.resolve("zoo.cfg"),
                    line.formatted(1, FreePorts.next()) + line.formatted(2, FreePorts.next()));
            assertThat(move(grove, "--json"))
                    .as("an ensemble of which nothing is known")
                    .isEqualTo(GroveCli.DEGRADED);
            assertThat(output.toString()).contains("data directories of a majority", "\"error\":\"NOT_COMPARED\"");

            Files.writeString(directory.resolve("zoo.cfg"), "dataDir=moved" + port);
            try (Client client = new Client("127.0.0.1:" + grove.zookeeperPort("m1"))) {
                client.zk.setACL("/a", Arrays.asList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)), -1);
            }
            assertThat(move(grove)).as("an unreadable znode").isEqualTo(GroveCli.DEGRADED);
        }
    }

    @Test
    void aDirectoryWithAGapOrWithoutLogsDoesNotMove() throws Exception {
        ZooKeeperHistory history = new ZooKeeperHistory(new Random(0), 3, true, directory);
        Path data = directory.resolve("data");
        history.write(data, 1, 0, Map.of("snapshot.0", history.snapshot(0)));
        Files.writeString(directory.resolve("zoo.cfg"), "dataDir=data\nclientPort=" + FreePorts.next());
        try (TestEnsemble grove = TestEnsemble.start(directory.resolve("grove"), 1)) {
            assertThat(move(grove, "--stopped")).isOne();
            assertThat(output.toString()).contains("there are no logs in");

            history.write(data, 1, 0, Map.of("log.100000001", history.log(1, 5), "log.200000001", history.log(15, 20)));
            assertThat(move(grove, "--stopped")).isOne();
            assertThat(output.toString()).contains("differs from ZooKeeper's digest");

            history.write(data, 1, 0, Map.of("log.100000001", history.log(1, 14)));
            assertThat(move(grove, "--stopped")).as(output.toString()).isZero();
        }
    }

    private static Fence fence(Path data) {
        return new Fence(new ServerConfig(data, data));
    }

    private static void fill(ZooKeeper zk) throws Exception {
        zk.create("/app", new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zk.create("/app/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        zk.create("/app/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        zk.create("/zookeeper/quota/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        // This quota only warns, both in Grove here and in ZooKeeper with default settings.
        byte[] limit = "count=-1,bytes=-1=;countHardLimit=1".getBytes(StandardCharsets.UTF_8);
        zk.create("/zookeeper/quota/app/zookeeper_limits", limit, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zk.create("/box", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        zk.create("/box/last", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void abandonSession(int port) throws Exception {
        ZooKeeper gone = new ZooKeeper("127.0.0.1:" + port, 4_000, event -> {});
        gone.create("/abandoned", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        gone.getTestable().injectSessionExpiration();
    }

    @Test
    void anEnsembleWithDataIsRejected() throws Exception {
        try (EmbeddedZooKeeper old = EmbeddedZooKeeper.start(directory.resolve("data"));
                TestEnsemble grove = TestEnsemble.start(directory.resolve("grove"), 1);
                Client client = new Client("127.0.0.1:" + grove.zookeeperPort("m1"))) {
            Files.writeString(directory.resolve("zoo.cfg"), "dataDir=data\nclientPort=" + old.port());
            fill(client.zk);

            assertThat(move(grove)).isOne();

            assertThat(output.toString()).contains("needs an empty ensemble");
            assertThat(fence(directory.resolve("data")).isPlaced()).isFalse();
            assertThat(client.zk.exists("/app/lock", false)).isNotNull();
        }
    }

    @Test
    void watchesThatDoNotFitFailTheMoveBeforeZooKeeperIsStopped() throws Exception {
        try (EmbeddedZooKeeper old = EmbeddedZooKeeper.start(directory.resolve("data"));
                TestEnsemble grove = TestEnsemble.start(directory.resolve("grove"), 1, "--watches.bytes.max=64KiB");
                Client client = new Client("127.0.0.1:" + old.port())) {
            Files.writeString(directory.resolve("zoo.cfg"), "dataDir=data\nclientPort=" + old.port());
            for (int i = 0; i < 500; i++) {
                client.zk.exists("/absent-" + i, true);
            }

            CompletableFuture<Integer> moved = CompletableFuture.supplyAsync(() -> move(grove));
            await().atMost(TestEnsemble.LONG)
                    .until(() -> moved.isDone() || output.toString().contains("next: stop"));

            assertThat(output.toString())
                    .contains("500 watches and 1 connections do not fit", "watches.bytes.max of 64 KiB", "GROVE_HEAP=")
                    .doesNotContain("next: stop");
            assertThat(moved.get()).isOne();
            assertThat(grove.status("m1").getMoving()).isFalse();
        }
    }

    private final class Client implements AutoCloseable {
        private final ZooKeeper zk;

        Client(String servers) throws IOException {
            zk = new ZooKeeper(servers, 30_000, event -> {
                if (event.getPath() != null) {
                    events.add(event.getType() + " " + event.getPath());
                }
            });
        }

        void readAt(int port) throws IOException {
            zk.updateServerList("127.0.0.1:" + port);
            await().atMost(TestEnsemble.LONG).ignoreExceptions().until(() -> zk.exists("/", false) != null);
        }

        @Override
        public void close() {
            try {
                zk.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
