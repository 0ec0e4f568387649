package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.GroveCli;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.server.testing.TestEnsemble;
import io.grove.tools.snapshot.SnapshotCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code grove backup} against a real member, and {@code grove snapshot} on the resulting file. */
@Timeout(120)
class BackupCommandsTest {
    private static final String ROOT = "--auth=digest:super:admin";

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static String servers;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(
                directory.resolve("members"), 1, "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        servers = "--servers=127.0.0.1:" + ensemble.clientPort("m1");
        try (GroveClient client = Grove.connect(ClientConfig.of(servers.substring("--servers=".length())))) {
            client.blocking().create("/app", null, CreateOptions.persistent());
            client.blocking().create("/app/x", "data".getBytes(StandardCharsets.UTF_8), CreateOptions.persistent());
            client.blocking().create("/app/e", null, CreateOptions.ephemeral());
            // The leader writes this znode soon after its election. It is the last automatic write.
            await().atMost(TestEnsemble.LONG)
                    .until(() -> client.blocking().get("/zookeeper/config").data() != null
                            && client.blocking().get("/zookeeper/config").data().length > 0);
        }
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private record Outcome(int exitCode, String out, String err) {}

    private static Outcome grove(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line = GroveCli.commandLine(new SnapshotCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err));
        return new Outcome(line.execute(arguments), out.toString(), err.toString());
    }

    private static String ok(String... arguments) {
        Outcome outcome = grove(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.out();
    }

    @Test
    void aBackupIsTakenVerifiedAndInspected() throws Exception {
        String file = directory.resolve("good").toString();

        String taken = ok("backup", file, servers, "--json", ROOT);
        String digest = ensemble.status("m1").getDigest();
        assertThat(taken).contains("\"digest\":\"" + digest + "\"", "\"member\":\"m1\"");
        assertThat(Files.getPosixFilePermissions(Path.of(file)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(ok("snapshot", "verify", file))
                .contains("complete and intact", digest)
                .containsPattern(", ensemble [0-9a-f-]{36}\\R");
        assertThat(ok("snapshot", "inspect", file))
                .containsPattern("format version +1")
                .containsPattern("feature level +3")
                .containsPattern("ensemble +[0-9a-f-]{36}")
                .containsPattern("data bytes +[0-9]+")
                .contains(digest);
        assertThat(ok("snapshot", "inspect", file, "--json")).contains("\"digest\":\"" + digest + "\"");
        assertThat(ok("snapshot", "inspect", file, "--path=/app").lines())
                .hasSize(2)
                .anyMatch(line -> line.endsWith("/app/x"));
        assertThat(ok("snapshot", "inspect", file, "--path=/app/x", "--json"))
                .contains("\"path\":\"/app/x\"", "\"data_length\":4");
        assertThat(grove("snapshot", "inspect", file, "--path=/no").exitCode()).isEqualTo(GroveCli.REFUSED);
        assertThat(grove("snapshot", "inspect", file, "--path=no").exitCode()).isEqualTo(GroveCli.USAGE);
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).noneMatch(left -> left.toString().endsWith(".part"));
        }
    }

    @Test
    void aBackupIsNeverOverwritten() throws Exception {
        Path file = Files.writeString(directory.resolve("mine"), "precious");

        assertThat(grove("backup", file.toString(), servers).exitCode()).isEqualTo(GroveCli.USAGE);
        assertThat(file).hasContent("precious");
        assertThat(grove("backup", directory.resolve("no/folder").toString(), servers)
                        .exitCode())
                .isEqualTo(GroveCli.USAGE);
    }

    @Test
    void verifyReportsDamagedBackup() throws Exception {
        Path good = directory.resolve("to-be-damaged");
        ok("backup", good.toString(), servers, ROOT);
        byte[] bytes = Files.readAllBytes(good);
        byte[] flipped = bytes.clone();
        flipped[bytes.length / 2] ^= 4;
        Path bad = Files.write(directory.resolve("flipped"), flipped);
        Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 1));
        Path other = Files.writeString(directory.resolve("other"), "hello");

        for (Path each : new Path[] {bad, cut, other}) {
            Outcome outcome = grove("snapshot", "verify", each.toString());
            assertThat(outcome.exitCode()).isEqualTo(GroveCli.REFUSED);
            assertThat(outcome.err()).contains("BAD_SNAPSHOT", each.toString()).hasLineCount(1);
        }
        assertThat(grove("snapshot", "verify", directory.resolve("none").toString())
                        .exitCode())
                .isEqualTo(GroveCli.USAGE);
    }

    @Test
    void backupRequiresAdministrator() {
        ok("acl", "set", "/zookeeper", "digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa", ROOT, servers);

        Path file = directory.resolve("secret");
        Outcome rejected = grove("backup", file.toString(), servers);
        assertThat(rejected.exitCode()).isEqualTo(GroveCli.REFUSED);
        assertThat(rejected.err()).contains("NO_AUTH");
        assertThat(file).doesNotExist();
        ok("backup", file.toString(), servers, ROOT);
    }
}
