package io.grove.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.cli.GroveCli;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.machine.MachineState;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.NodeKind;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Migrates from a real ZooKeeper to Grove, and back to another real ZooKeeper. */
@Tag("ensemble")
final class MigrationTest {
    private static final int TIMEOUT_MS = 30_000;

    @TempDir
    private Path directory;

    private Path data;
    private Path backup;
    private final StringWriter output = new StringWriter();

    @BeforeEach
    void paths() {
        data = directory.resolve("zookeeper");
        backup = directory.resolve("imported.grove");
    }

    private int run(String... arguments) {
        CommandLine line = GroveCli.commandLine(new ImportCommand(), new ExportCommand());
        PrintWriter writer = new PrintWriter(output, true);
        return line.setOut(writer).setErr(writer).execute(arguments);
    }

    private interface Use {
        void with(ZooKeeper client) throws Exception;
    }

    private static void connect(int port, Use use) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, TIMEOUT_MS, event -> connected.countDown());
        try {
            assertThat(connected.await(30, TimeUnit.SECONDS)).isTrue();
            use.with(client);
        } finally {
            client.close();
        }
    }

    /** Writes test data that ends up partly in a snapshot, partly in the logs, and partly in both. */
    private void fillZooKeeper() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data)) {
            connect(server.port(), client -> {
                client.addAuthInfo("digest", "joe:secret".getBytes(UTF_8));
                create(client, "/app", CreateMode.PERSISTENT);
                create(client, "/app/gone", CreateMode.PERSISTENT);
                create(client, "/app/container", CreateMode.CONTAINER);
                client.create("/app/joe", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                client.setData("/app", "v1".getBytes(UTF_8), 0);
            });
        }
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data)) {
            connect(server.port(), client -> {
                client.setData("/app", "v2".getBytes(UTF_8), 1);
                client.delete("/app/gone", -1);
                create(client, "/app/seq-", CreateMode.PERSISTENT_SEQUENTIAL);
                create(client, "/app/mine", CreateMode.EPHEMERAL);
                client.setACL("/app/container", Ids.READ_ACL_UNSAFE, 0);
                client.create(
                        "/app/ttl",
                        new byte[3],
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_WITH_TTL,
                        new Stat(),
                        86_400_000);
                client.multi(List.of(
                        Op.create("/app/m", new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.setData("/app/m", new byte[2], 0),
                        Op.create("/app/m/x", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
                create(client, "/zookeeper/quota/app", CreateMode.PERSISTENT);
                client.create(
                        "/zookeeper/quota/app/zookeeper_limits",
                        "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=100".getBytes(UTF_8),
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT);
                client.create(
                        "/zookeeper/quota/app/zookeeper_stats",
                        "count=0,bytes=0".getBytes(UTF_8),
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT);
            });
        }
    }

    private static void create(ZooKeeper client, String path, CreateMode mode) throws Exception {
        client.create(path, path.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
    }

    /**
     * Returns everything that a client sees, as text, except /zookeeper/config and its parent, which ZooKeeper
     * rewrites.
     */
    private static Map<String, String> contents(int port) throws Exception {
        Map<String, String> contents = new TreeMap<>();
        connect(port, client -> {
            client.addAuthInfo("digest", EmbeddedZooKeeper.SUPER_CREDENTIAL.getBytes(UTF_8));
            add(client, "/", contents);
        });
        contents.remove("/zookeeper/config");
        contents.remove("/zookeeper");
        return contents;
    }

    private static void add(ZooKeeper client, String path, Map<String, String> contents) throws Exception {
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        contents.put(
                path,
                (data == null ? null : new String(data, UTF_8)) + " " + client.getACL(path, new Stat()) + " "
                        + stat.toString().strip());
        for (String child : client.getChildren(path, false)) {
            add(client, path.equals("/") ? "/" + child : path + "/" + child, contents);
        }
    }

    @Test
    void everythingButSessionsSurvivesImportAndExport() throws Exception {
        fillZooKeeper();
        Map<String, String> original;
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data)) {
            original = contents(server.port());
        }

        assertThat(run("import", data.toString(), backup.toString()))
                .as(output.toString())
                .isZero();
        assertThat(output.toString()).contains("1 quotas", "--set restore.file=");
        try (TestEnsemble ensemble = TestEnsemble.start(
                directory.resolve("grove"),
                1,
                "--restore.file=" + backup,
                "--super.digest=" + EmbeddedZooKeeper.SUPER_DIGEST)) {
            assertThat(contents(ensemble.zookeeperPort("m1"))).isEqualTo(original);
        }

        Path exported = directory.resolve("exported");
        assertThat(run("export", backup.toString(), "--zookeeper=" + exported, "--allow-incomplete"))
                .as(output.toString())
                .isZero();
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(exported)) {
            assertThat(contents(server.port())).isEqualTo(original);
        }
    }

    /**
     * Each write changes two znodes atomically, so a copy that is not from one point in time would show different
     * values.
     */
    private static void writePairs(ZooKeeper client, AtomicBoolean isEnding) throws Exception {
        create(client, "/left", CreateMode.PERSISTENT);
        create(client, "/right", CreateMode.PERSISTENT);
        for (int i = 0; !isEnding.get(); i++) {
            byte[] data = Integer.toString(i).getBytes(UTF_8);
            client.multi(List.of(
                    Op.setData("/left", data, i),
                    Op.create("/left/" + i, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.setData("/right", data, i)));
        }
    }

    @Test
    void importDuringWritesIsConsistentAtOnePointInTime() throws Exception {
        AtomicBoolean isEnding = new AtomicBoolean();
        try (LeadingZooKeeper server = LeadingZooKeeper.start(data)) {
            connect(server.clientPort(), client -> create(client, "/container", CreateMode.CONTAINER));
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                try {
                    connect(server.clientPort(), client -> writePairs(client, isEnding));
                } catch (Exception e) {
                    throw new CompletionException(e);
                }
            });
            connect(
                    server.clientPort(),
                    client -> await().atMost(TestEnsemble.LONG)
                            .ignoreExceptions()
                            .until(() -> client.exists("/left/500", false) != null));

            String servers = "127.0.0.1:1,127.0.0.1:" + server.quorumPort();
            assertThat(run("import", servers, backup.toString()))
                    .as(output.toString())
                    .isZero();
            isEnding.set(true);
            writer.get(30, TimeUnit.SECONDS);
        }

        MachineState state;
        try (InputStream bytes = Files.newInputStream(backup)) {
            state = SnapshotReader.read(bytes);
        }
        Znode left = state.tree().find(new ZnodePath("/left"));
        assertThat(left.data())
                .isEqualTo(state.tree().find(new ZnodePath("/right")).data());
        assertThat(left.children()).hasSize(Integer.parseInt(new String(left.data(), UTF_8)) + 1);
        assertThat(state.tree().find(new ZnodePath("/container")).kind()).isEqualTo(NodeKind.CONTAINER);
    }

    @Test
    void importFallsBackToThePreviousSnapshotIfTheNewestIsDamaged() throws Exception {
        fillZooKeeper();
        List<Path> snapshots = files("snapshot.");
        Path newest = snapshots.get(snapshots.size() - 1);
        byte[] bytes = Files.readAllBytes(newest);
        bytes[bytes.length / 2] ^= 1;
        Files.write(newest, bytes);

        assertThat(run("import", data.toString(), backup.toString()))
                .as(output.toString())
                .isZero();

        assertThat(output.toString()).contains("skipped " + newest, " znodes, ");
    }

    /** ZooKeeper 3.4 writes its first snapshot only after many transactions, and may crash while writing it. */
    @Test
    void completeLogsNeedNoSnapshot() throws Exception {
        fillZooKeeper();
        run("import", data.toString(), backup.toString());
        byte[] withSnapshot = Files.readAllBytes(backup);
        Files.delete(backup);
        for (Path snapshot : files("snapshot.")) {
            Files.delete(snapshot);
        }

        assertThat(run("import", data.toString(), backup.toString()))
                .as(output.toString())
                .isZero();

        assertThat(backup).hasBinaryContent(withSnapshot);
        Files.delete(backup);
        Path begun = Files.createFile(data.resolve("version-2/snapshot.5"));
        assertThat(run("import", data.toString(), backup.toString())).isZero();
        assertThat(output.toString()).contains(begun + " is truncated");
        Files.delete(backup);
        Files.delete(begun);
        Files.delete(files("log.").get(0));
        rejected("there is no ZooKeeper snapshot", data.toString());
    }

    private List<Path> files(String prefix) throws IOException {
        try (var files = Files.list(data.resolve("version-2"))) {
            // Oldest first: a file name ends in the file's first zxid, in hexadecimal without leading zeros.
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted(Comparator.comparingInt(
                                    (Path file) -> file.toString().length())
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }

    /**
     * A wrong directory, logs that are kept elsewhere, or an unreadable snapshot must not produce an incomplete backup.
     */
    @Test
    void missingOrUnreadableFilesAreNotMistakenForAnEmptyTree() throws Exception {
        fillZooKeeper();
        Path inner = data.resolve("version-2");
        Path logs = Files.createDirectory(directory.resolve("logs"));
        for (Path log : files("log.")) {
            Files.move(log, logs.resolve(log.getFileName()));
        }

        rejected("no logs in", data.toString());
        rejected("there is no ZooKeeper snapshot", directory.toString());
        rejected("there is no ZooKeeper snapshot", logs.toString());
        assertThat(run("import", data.toString(), backup.toString(), "--snapshot-only"))
                .isZero();
        Files.delete(backup);
        assertThat(run("import", data.toString(), backup.toString(), "--logs", logs.toString()))
                .isZero();
        Files.delete(backup);
        for (Path snapshot : files("snapshot.")) {
            Files.move(snapshot, inner.resolve(snapshot.getFileName() + ".snappy"));
        }
        rejected("it is not compressed with Snappy", data.toString());
    }

    private void rejected(String reason, String from) {
        output.getBuffer().setLength(0);
        assertThat(run("import", from, backup.toString())).as(output.toString()).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains(reason);
        assertThat(backup).doesNotExist();
    }

    @Test
    void aMissingLogIsNoticed() throws Exception {
        fillZooKeeper();
        fillMore();
        List<Path> logs = files("log.");
        List<Path> snapshots = files("snapshot.");
        for (Path later : snapshots.subList(1, snapshots.size())) {
            Files.delete(later);
        }
        Files.delete(logs.get(1));

        assertThat(run("import", data.toString(), backup.toString()))
                .as(logs + output.toString())
                .isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("the transactions between zxid 0x", "are missing");
        assertThat(directory)
                .isDirectoryNotContaining(file -> file.getFileName().toString().endsWith(".part"));
    }

    private void fillMore() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data)) {
            connect(server.port(), client -> create(client, "/more", CreateMode.PERSISTENT));
        }
    }

    /** Corruption of any byte must not exhaust memory or cause an unexpected exception. */
    @Test
    void damagedFilesAreRejectedOrSkipped() throws Exception {
        fillZooKeeper();
        Path newest = files("snapshot.").get(files("snapshot.").size() - 1);
        Path log = files("log.").get(files("log.").size() - 1);
        for (Path file : List.of(newest, log)) {
            byte[] whole = Files.readAllBytes(file);
            int length = Math.min(whole.length, 2_000);
            for (int i = 0; i < length; i += 7) {
                byte[] damaged = whole.clone();
                damaged[i] ^= (byte) 0x7f;
                Files.write(file, damaged);

                int result = run("import", data.toString(), backup.toString());

                assertThat(result).as("%s byte %d", file, i).isIn(0, GroveCli.REFUSED);
                Files.deleteIfExists(backup);
            }
            Files.write(file, whole);
        }
    }

    @Test
    void invalidImportSourcesAreRejected() throws IOException {
        Files.createDirectories(data);
        Files.write(data.resolve("snapshot.5"), new byte[100]);

        assertThat(run("import", data.toString(), backup.toString())).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("no snapshot in");
        assertThat(backup).doesNotExist();
        assertThat(run("import", directory.resolve("nowhere").toString(), backup.toString()))
                .isEqualTo(2);
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), 0)); // The socket does not listen, so connections are refused.
            String port = ":" + silent.getLocalPort();
            assertThat(run("import", "127.0.0.1" + port, backup.toString())).isEqualTo(GroveCli.REFUSED);
            assertThat(run("import", "[::ffff:127.0.0.1]" + port + ",127.0.0.1" + port, backup.toString()))
                    .isEqualTo(GroveCli.REFUSED);
        }
    }

    /** The file has a byte order mark, CRLF line ends and extra spaces, as editors may save it. */
    @Test
    void importFindsTheDataDirectoryInZooCfg() throws Exception {
        fillZooKeeper();
        Path config = directory.resolve("zoo.cfg");
        Files.writeString(config, "\uFEFFtickTime=2000\r\n# Ours\r\ndataDir = " + data + " \r\nclientPort=2181\r\n");

        assertThat(run("import", config.toString(), backup.toString()))
                .as(output.toString())
                .isZero();

        assertThat(backup).isNotEmptyFile();
        Files.delete(backup);
        rejected("it is binary", files("snapshot.").getFirst().toString());
        Files.writeString(config, "tickTime=2000\n");
        rejected("names no dataDir", config.toString());
    }

    @Test
    void aBackupIsWrittenAsJson() throws Exception {
        fillZooKeeper();
        run("import", data.toString(), backup.toString());

        assertThat(run("export", backup.toString())).isZero();

        assertThat(output.toString())
                .contains("{\"path\":\"/app\",\"kind\":\"persistent\",\"data\":\"djI=\"", "\"version\":2");
    }
}
