package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.server.testing.TestEnsemble;
import io.grove.tools.GroveMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the subtree commands: tree, cp, mv, diff and apply. */
@Tag("ensemble")
@Timeout(300)
class TreeCommandsTest {
    @TempDir
    static Path members;

    private static TestEnsemble ensemble;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static String address() {
        return ensemble.channel("m1").authority();
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine line = GroveMain.commandLine();
        line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return line.execute(Stream.concat(Arrays.stream(arguments), Stream.of("--timeout=1m", "--servers=" + address()))
                .toArray(String[]::new));
    }

    private String ok(String... arguments) {
        assertThat(run(arguments)).as(err.toString()).isZero();
        return out.toString();
    }

    private Path described(String text) throws Exception {
        return Files.writeString(directory.resolve("description"), text);
    }

    @Test
    void aTreeIsDescribedAndAppliedElsewhere() throws Exception {
        String names = "/from/'a' \"b\": {c}";
        ok("create", "-p", names, "no");
        ok("create", names + "/한국어", "two\nlines\n");
        ok("create", names + "/# x", "-5");
        ok("create", names + "/-e", "");
        Files.write(directory.resolve("binary"), new byte[] {0, (byte) 0xff, 27});
        ok("create", "/from/bin", "--file", directory.resolve("binary").toString());

        for (String format : new String[] {"yaml", "json"}) {
            String description = ok("tree", "/from", "-o", format);
            ok("rm", "-r", "/from");
            assertThat(ok("apply", "-f", described(description).toString()))
                    .contains("+ /from/bin  0x00ff1b", "+ " + names + "/한국어  \"two\\nlines\\n\"");
            assertThat(ok("tree", "/from", "-o", format)).isEqualTo(description);
            assertThat(ok("apply", "--prune", "-f", described(description).toString()))
                    .isEmpty();
        }
        assertThat(ok("tree", "/from")).isEqualTo("""
            /from
            ├── 'a' "b": {c}
            │   ├── # x
            │   ├── -e
            │   └── 한국어
            └── bin
            """);
    }

    @Test
    void onlyWhatDiffersIsChangedAndNothingInADryRun() throws Exception {
        ok("create", "-p", "/app/db/host", "a");
        ok("create", "/app/old", "x");
        ok("create", "/app/old/child");
        ok("create", "/app/brief", "--ttl", "10m");
        String file = described("""
                /app:
                  db:
                    host: a
                    port: 05432
                  on: yes
                  nothing:
                """).toString();
        String changes = """
                + /app/db/port  "05432"
                + /app/on  "yes"
                + /app/nothing  none
                - /app/old/child  none
                - /app/old  "x"
                """;

        assertThat(ok("apply", "-f", file, "--dry-run", "--prune")).isEqualTo(changes);
        assertThat(run("get", "/app/on")).isEqualTo(1);
        assertThat(ok("apply", "-f", file, "--prune")).isEqualTo(changes);

        assertThat(ok("get", "/app/db/port")).isEqualTo("05432\n");
        assertThat(ok("ls", "/app")).isEqualTo("brief\ndb\nnothing\non\n");
    }

    @Test
    void aWrongDescriptionNamesTheLine() throws Exception {
        String[] wrong = {
            "/a:\n  - list", "line 2: a znode must be a string with its data",
            "a: b", "line 1: 'a' is not the path of a znode",
            "/a:\n  b: 1\n  b: 2", "line 3: /a/b is described twice",
            "/a:\n  b:\u00A0\n    c: 1", "has a no-break space",
            "/a: {..: x}", "'..' is not the name of a znode",
            "/a: 'open", "line 1",
            "", "it is empty",
            "/a: &a {b: *a}", "",
        };
        for (int i = 0; i < wrong.length; i += 2) {
            assertThat(run("apply", "--dry-run", "-f", described(wrong[i]).toString()))
                    .as(wrong[i])
                    .isEqualTo(2);
            assertThat(err.toString()).as(wrong[i]).hasLineCount(1).contains(wrong[i + 1]);
        }
        assertThat(run("apply", "-f", directory + "/none")).isEqualTo(2);
    }

    @Test
    void aMoveIsOneStepAndKeepsAccessControlLists() throws Exception {
        ok("create", "-p", "/move/a/b", "1");
        ok("acl", "set", "/move/a/b", "world:anyone:rwcda,ip:10.0.0.0/8:r");
        assertThat(run("mv", "/move/a", "/move/a/c")).isEqualTo(2);
        assertThat(run("mv", "/move/a", "/none/c")).isEqualTo(1);
        assertThat(ok("mv", "/move/a", "/moved/to", "-p")).isEqualTo("moved 2\n");
        assertThat(ok("acl", "get", "/moved/to/b")).contains("ip:10.0.0.0/8:r");
        assertThat(run("stat", "/move/a")).isEqualTo(1);

        try (GroveClient client = Grove.connect(ClientConfig.of(address()))) {
            client.blocking().create("/moved/to/e", null, CreateOptions.ephemeral());
            assertThat(run("mv", "/moved", "/again")).isEqualTo(2);
            assertThat(err.toString()).contains("ephemerals");
            assertThat(ok("cp", "-r", "/moved", "/again")).isEqualTo("copied 3\n");
        }
        assertThat(run("cp", "-r", "/moved", "/again")).isEqualTo(1);
        assertThat(err.toString()).contains("NODE_EXISTS");
        assertThat(run("cp", "/moved", "/more")).isEqualTo(2);
    }

    @Test
    void directoriesAreCopiedToZnodesAndBack() throws Exception {
        Path source =
                Files.createDirectories(directory.resolve("source/sub dir")).getParent();
        Files.writeString(source.resolve("sub dir/한"), "x\n");
        Files.write(source.resolve("bin"), new byte[] {1, -1});

        assertThat(ok("cp", "-r", "file:" + source, "/files")).isEqualTo("copied 4\n");
        ok("cp", "-r", "/files", "file:" + directory.resolve("back"));

        assertThat(directory.resolve("back/sub dir/한")).hasContent("x\n");
        assertThat(directory.resolve("back/bin")).hasBinaryContent(new byte[] {1, -1});
        assertThat(run("cp", "-r", "/files", "file:" + directory.resolve("back")))
                .isEqualTo(1);
        assertThat(err.toString()).contains("back exists").hasLineCount(1);
        assertThat(run("cp", "file:" + directory.resolve("none"), "/x")).isEqualTo(1);
    }

    @Test
    void differencesHaveTheirOwnExitCode() {
        ok("create", "-p", "/diff/a/x", "1");
        ok("create", "-p", "/diff/b/x", "1");
        assertThat(run("diff", "/diff/a", "/diff/b")).isZero();
        ok("set", "/diff/b/x", "2");
        ok("create", "/diff/a/y", "\u001b[2J");

        assertThat(run("diff", "/diff/a", "/diff/b")).isEqualTo(8);
        assertThat(out.toString()).isEqualTo("~ /diff/b/x  \"1\" -> \"2\"\n- /diff/a/y  0x1b5b324a\n");
        assertThat(run("diff", "/diff/a", "/none")).isEqualTo(1);
    }
}
