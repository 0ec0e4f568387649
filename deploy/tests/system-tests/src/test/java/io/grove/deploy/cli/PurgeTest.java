package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.api.v1.CommitOperation;
import io.grove.api.v1.CommitRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.Read;
import io.grove.command.Result;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.machine.MachineState;
import io.grove.server.testing.TestEnsemble;
import io.grove.session.Session;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.TreeWalk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After {@code grove history purge} has succeeded, no member has a deleted or overwritten value. */
@Tag("ensemble")
@Timeout(180)
class PurgeTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Commands grove;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 3, "--request.timeout=5s");
        grove = at(ensemble.awaitFollower());
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void noFileAndNoReadRevealsTheValue() throws Exception {
        String secret = "first-secret";
        grove.ok("create", "/set", secret);
        grove.ok("create", "/deleted", secret);
        long zxid = ensemble.status(ensemble.awaitLeader()).getHeader().getZxid();
        for (String id : ensemble.running()) {
            // Without a session, the result is stored in one of the member's own sessions.
            TreeServiceGrpc.newBlockingStub(ensemble.channel(id))
                    .commit(CommitRequest.newBuilder()
                            .addOperations(CommitOperation.newBuilder()
                                    .setGet(GetRequest.newBuilder().setPath("/set")))
                            .build());
        }
        grove.ok("set", "/set", "harmless");
        grove.ok("rm", "/deleted");
        assertThat(grove.ok("get", "/deleted", "--at-zxid=" + zxid)).contains(secret);

        grove.ok("history", "purge", "--yes");

        assertThat(filesWith(secret)).isEmpty();
        for (String id : ensemble.running()) {
            assertUnreadable(at(id), secret, zxid);
        }
        String restarted = ensemble.awaitFollower();
        ensemble.stopMember(restarted);
        ensemble.startMember(restarted);
        ensemble.awaitReady();
        assertUnreadable(at(restarted), secret, zxid);
        assertThat(at(restarted).ok("get", "/set")).contains("harmless");
    }

    private static void assertUnreadable(Commands member, String secret, long zxid) {
        assertThat(member.run("get", "/deleted", "--at-zxid=" + zxid).err()).contains("COMPACTED");
        assertThat(member.run("history", "show", "/", "--at=" + zxid).err()).contains("NO_HISTORY");
        assertThat(member.run("history", "list", "/").out()).doesNotContain(secret);
    }

    @Test
    void theCommandFailsWhileAClientSessionStoresTheValue() throws Exception {
        String secret = "second-secret";
        grove.ok("create", "/read", secret);
        grove.ok("create", "/unchanged", "value");
        try (GroveClient reader = connect();
                GroveClient bystander = connect()) {
            reader.blocking().commit(List.of(Operation.read(Read.get("/read"))));
            bystander.blocking().commit(List.of(Operation.read(Read.get("/unchanged"))));
            grove.ok("rm", "/read");

            Outcome incomplete = grove.run("history", "purge", "--yes");

            assertThat(incomplete.exitCode()).as("%s", incomplete).isOne();
            assertThat(incomplete.err())
                    .containsOnlyOnce("value: 0x"
                            + Long.toHexString(reader.session().orElseThrow().id()) + ";");

            reader.blocking().set("/unchanged", "value".getBytes(ISO_8859_1));
            grove.ok("history", "purge", "--yes");

            assertThat(filesWith(secret)).isEmpty();
        }
    }

    @Test
    void scheduledBackupsAreReplacedOnlyOnRequest(@TempDir Path data, @TempDir Path backups) throws Exception {
        String secret = "third-secret";
        try (TestEnsemble one = TestEnsemble.start(data, 1, "--backup.folder=" + backups)) {
            Commands member = Commands.at("127.0.0.1:" + one.clientPort(one.awaitLeader()));
            member.ok("create", "/key", secret);
            await().until(() -> backupsIn(backups).size() == 1);
            member.ok("set", "/key", "harmless");

            Outcome incomplete = member.run("history", "purge", "--yes");

            assertThat(incomplete.exitCode()).as("%s", incomplete).isOne();
            assertThat(incomplete.err()).contains("--replace-backups");
            assertThat(backupsIn(backups)).singleElement().asString().contains(secret);

            assertThat(member.run("history", "purge", "--yes", "--replace-backups")
                            .err())
                    .contains("NO_AUTH");
            assertThat(backupsIn(backups)).singleElement().asString().contains(secret);

            member.ok("history", "purge", "--yes", "--replace-backups", "--auth-file=" + one.operatorFile("m1"));

            assertThat(backupsIn(backups))
                    .singleElement()
                    .asString()
                    .contains("harmless")
                    .doesNotContain(secret);
        }
    }

    private static List<String> backupsIn(Path backups) throws IOException {
        List<String> contents = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(backups, "*.grove")) {
            for (Path file : files) {
                contents.add(content(file));
            }
        }
        return contents;
    }

    private static GroveClient connect() throws InterruptedException {
        return Grove.connect(ClientConfig.of("127.0.0.1:" + ensemble.clientPort(ensemble.awaitLeader())));
    }

    private static Commands at(String id) {
        return Commands.at("127.0.0.1:" + ensemble.clientPort(id));
    }

    /** Skips the lock files, whose lock a read would release, and the top level, in which files come and go. */
    private static List<Path> filesWith(String secret) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String id : ensemble.running()) {
            for (Path part : subdirectories(ensemble.directory(id))) {
                try (Stream<Path> files = Files.walk(part)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        if (!file.toString().endsWith(".lock") && content(file).contains(secret)) {
                            found.add(file);
                        }
                    }
                }
            }
        }
        return found;
    }

    private static List<Path> subdirectories(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory).toList();
        }
    }

    /** A snapshot is compressed, so its content is the values in its tree and in its stored results. */
    private static String content(Path file) throws IOException {
        if (!file.getFileName().toString().matches("snapshot\\.\\d+_\\d+|.*\\.grove")) {
            return Files.readString(file, ISO_8859_1);
        }
        List<byte[]> values = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file)) {
            MachineState state = SnapshotReader.read(in);
            for (TreeWalk walk = state.tree().walk(); walk.advance(); ) {
                values.add(walk.znode().data());
            }
            for (Session session : state.sessions()) {
                session.window().recorded().toList().forEach(write -> addValues(write.result(), values));
            }
        }
        return values.stream()
                .filter(Objects::nonNull)
                .map(value -> new String(value, ISO_8859_1))
                .collect(Collectors.joining());
    }

    private static void addValues(Result result, List<byte[]> values) {
        if (result instanceof Result.Committed committed) {
            committed.results().forEach(part -> addValues(part, values));
        } else if (result instanceof Result.DataRead read) {
            values.add(read.data());
        }
    }
}
