package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code grove history list}, {@code show} and {@code diff} against a real member. */
@Timeout(120)
class HistoryCommandsTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static GroveClient client;
    private static BlockingGrove tree;
    private static Commands anybody;
    private static Commands grove;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(
                directory.resolve("members"),
                1,
                "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=",
                TestEnsemble.ANYONE_MAY_NAME,
                "--snapshot.entries=100");
        String address = "127.0.0.1:" + ensemble.clientPort("m1");
        anybody = Commands.at(address);
        grove = anybody.with("--auth=digest:super:admin");
        client = Grove.connect(ClientConfig.of(address)
                .withClientName("billing")
                .withCredentials(List.of(Credential.digest("ann", "secret"))));
        tree = client.blocking();
        tree.setAcl("/zookeeper", Acl.callerOnly(), AclOptions.any());
    }

    @AfterAll
    static void stop() {
        client.close();
        ensemble.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static long create(String path, String data) throws InterruptedException {
        return tree.create(path, bytes(data), CreateOptions.persistent()).stat().czxid();
    }

    @Test
    void listsWhatChangedWhenAndByWhom() throws Exception {
        long first = create("/list", "one");
        create("/list/a", "x");
        create("/listed", "a neighbour");
        long set = tree.set("/list", bytes("two\nlines")).stat().mzxid();
        assertThat(grove.run("create", "/list/a", "refused").exitCode()).isOne();
        tree.commit(List.of(
                Operation.delete("/list/a", DeleteOptions.any()),
                Operation.create("/list/a", bytes("y"), CreateOptions.persistent())));
        tree.setAcl("/list/a", Acl.callerOnly(), AclOptions.any());
        grove.ok("rm", "-r", "/list");

        List<String> lines = grove.ok("history", "list", "/list").lines().toList();

        assertThat(lines.get(0))
                .matches("\\S+Z +" + first + "  digest:ann 127.0.0.1 \\(billing\\)  \\+ /list  \"one\"");
        assertThat(lines)
                .map(line -> line.replaceFirst(".*\\)  (\\S \\S+).*", "$1"))
                .containsExactly(
                        "+ /list",
                        "+ /list/a",
                        "~ /list",
                        "- /list/a",
                        "+ /list/a",
                        "~ /list/a",
                        "- /list/a",
                        "- /list");
        assertThat(lines.get(2)).contains("\"one\" -> \"two\\n");
        assertThat(lines.get(7)).contains("(grove cli)");
        assertThat(grove.ok("history", "ls", "/list", "--depth=0", "--since=" + first, "--until=" + set, "-o", "value")
                        .lines())
                .containsExactly("" + first, "" + set);
        assertThat(grove.ok(
                        "history", "list", "/list", "--since=" + set, "--until=0x" + Long.toHexString(set), "--json"))
                .contains("\"change\":\"set\"", "\"before\":{\"data\":\"one\"}", "\"users\":[\"digest:ann\"]");
    }

    @Test
    void showAndDiffWorkForCompactedZxids() throws Exception {
        create("/app", "top");
        create("/app/config", "old");
        tree.create("/app/member", null, CreateOptions.ephemeral());
        long wrong = tree.set("/app/config", bytes("wrong")).stat().mzxid();
        grove.ok("rm", "-r", "/app");
        create("/busy", "");
        for (int i = 0; i < 1_100; i++) {
            tree.set("/busy", null);
        }
        assertThat(grove.run("get", "/app/config", "--at-zxid=" + wrong).err()).contains("COMPACTED");

        assertThat(grove.ok("history", "show", "/app", "--before=" + wrong).lines())
                .containsExactly("/app  top", "├── config  old", "└── member  (ephemeral)");
        assertThat(grove.ok("history", "show", "/app", "--at=" + wrong, "--depth=0"))
                .isEqualTo("/app  top\n");
        assertThat(grove.run("history", "diff", "/app", "--before=" + wrong, "--to=" + wrong))
                .extracting(Outcome::exitCode, Outcome::out)
                .containsExactly(8, "~ /app/config  \"old\" -> \"wrong\"\n");
        assertThat(grove.run("history", "diff", "/app", "--at=" + wrong).out().lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("- /app"));
        assertThat(grove.run("history", "diff", "/app", "--at=1h", "--to=" + wrong)
                        .out()
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("+ /app"));

        Outcome described = grove.run("history", "show", "/app", "--before=" + wrong, "-o", "yaml");
        assertThat(described.err()).contains("omits ephemerals");
        grove.ok(
                "apply",
                "-f",
                Files.writeString(directory.resolve("app.yaml"), described.out())
                        .toString());
        assertThat(tree.get("/app/config").data()).isEqualTo(bytes("old"));
    }

    @Test
    void aTimeMeansTheLastWriteAtOrBeforeIt() throws Exception {
        Instant time = Instant.ofEpochMilli(
                tree.create("/timed", null, CreateOptions.persistent()).stat().ctimeMs());

        assertThat(grove.ok("history", "show", "/timed", "--at=" + time)).contains("/timed");
        assertThat(grove.run("history", "show", "/timed", "--before=" + time).err())
                .contains("NO_NODE", "did not exist at zxid");
        assertThat(grove.run("history", "show", "/", "--at=1d").err()).contains("before the first write");
    }

    @Test
    void invalidArgumentsGetOneLineError() {
        assertRejected(1, "NO_HISTORY: there is no zxid 999999: the history ends at", "show", "/", "--at=999999");
        assertRejected(1, "there is no zxid 1767000000: the history ends at", "list", "/x", "--since=1767000000");
        assertRejected(1, "there is no zxid 999999: the history ends at", "list", "/x", "--until=999999");
        assertRejected(2, "neither a zxid nor a time", "show", "/", "--at=0900");
        String afterTheLastWrite = "--at=" + Instant.now().plusMillis(900);
        assertRejected(1, "does not cover", "show", "/", afterTheLastWrite, "--stale");
        assertRejected(2, "in the future", "show", "/", "--at=tomorrow");
        assertRejected(2, "is not a time", "show", "/", "--at=soon");
        assertRejected(2, "--at", "show", "/");
        assertRejected(2, "mutually exclusive", "show", "/", "--at=1", "--before=2");
        assertRejected(2, "ends with '/'", "list", "/app/");
        assertRejected(2, "--since is after --until", "list", "/", "--since=1m", "--until=2m");
        assertRejected(2, "--yes", "purge");
        assertRejected(1, "NO_NODE", "diff", "/never", "--at=1");
    }

    private static void assertRejected(int exitCode, String message, String... arguments) {
        Outcome outcome = grove.run(
                Stream.concat(Stream.of("history"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        assertThat(outcome.err().lines().filter(line -> line.startsWith("grove:")))
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void historyReadsAndPurgesRequireAdministratorAndAreAudited() {
        for (Outcome rejected : List.of(
                anybody.run("history", "list", "/"),
                anybody.run("history", "show", "/", "--at=1", "--stale"),
                anybody.run("history", "purge", "--yes"))) {
            assertThat(rejected.exitCode()).isOne();
            assertThat(rejected.err()).contains("NO_AUTH");
            assertThat(rejected.out()).isEmpty();
        }
        grove.ok("history", "show", "/", "--at=1");

        await().atMost(TestEnsemble.LONG).untilAsserted(() -> {
            assertThat(grove.ok("audit", "--operation=read_history,purge_history"))
                    .containsPattern("super.*read_history.*OK")
                    .containsPattern("purge_history.*NO_AUTH");
            assertThat(grove.ok("status", "--json")).contains("\"history\":{\"zxid\":0,\"time\":");
        });
    }
}
