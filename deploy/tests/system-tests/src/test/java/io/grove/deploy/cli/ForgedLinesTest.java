package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import io.grove.tools.GroveMain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import picocli.CommandLine;

/** Names, identities and values cannot forge or hide a line in the output of any command. */
@Tag("ensemble")
@Timeout(300)
class ForgedLinesTest {
    /** A valid znode name with characters that reorder, break or hide text in a terminal. */
    private static final String NAME = "n" + characters(0x202e, 0x2028, 0x2066, 0x200f, 0x61c, 0x200b) + "FORGED";

    private static final String PATH = "/top/" + NAME;
    private static final String WORST = "w\u001b[2K\r\u009b\nFORGED" + NAME;

    /** Hostile znode data. It has no escape character, because such data would be printed as hexadecimal digits. */
    private static final String DATA = "d\rFORGED\f\u001c" + NAME;

    private static final String UNSAFE = "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n]]";

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static GroveClient client;
    private static Commands user;

    private static String characters(int... codePoints) {
        return new String(codePoints, 0, codePoints.length);
    }

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
        String address = ensemble.channel("m1").authority();
        user = Commands.at(address).with("--auth=digest:" + WORST + ":secret");
        client = Grove.connect(ClientConfig.of(address).withClientName(NAME).withLabels(Map.of("zone", NAME)));
        user.ok("create", "-p", PATH, DATA, "--acl=auth::rwcda,world:anyone:rwcda");
        user.ok("create", "/other");
        user.ok("quota", "set", PATH, "--count=9");
        user.ok("create", "-p", "/locks/" + NAME);
        client.blocking()
                .create("/locks/" + NAME + "/lock-", WORST.getBytes(UTF_8), CreateOptions.ephemeralSequential());
        user.ok("backup", directory.resolve("backup").toString());
    }

    @AfterAll
    static void stop() {
        client.close();
        ensemble.close();
    }

    private static List<List<String>> commandsThatShowUntrustedText() throws Exception {
        Path description = Files.writeString(directory.resolve("description"), "/top: {}");
        return List.of(
                List.of("ls", "/top"),
                List.of("ls", "-l", "/top"),
                List.of("get", PATH),
                List.of("get", "--stat", PATH),
                List.of("stat", PATH + "/none"),
                List.of("create", "-s", PATH),
                List.of("scan", "--data", "/top"),
                List.of("tree", "--data", "/top"),
                List.of("diff", "/other", "/top"),
                List.of("apply", "--prune", "--dry-run", "--file=" + description),
                List.of("acl", "get", PATH),
                List.of("quota", "ls"),
                List.of("watch", "/top", "--recursive", "--data", "--from-zxid=1", "--count=2"),
                List.of("locks"),
                List.of("whoami"),
                List.of("sessions", "list"),
                List.of(
                        "sessions",
                        "ephemerals",
                        Long.toString(client.session().orElseThrow().id())),
                List.of("top", "--once"),
                List.of("audit"));
    }

    private static void assertHarmless(Object command, Outcome outcome) {
        assertThat(outcome.out() + outcome.err())
                .as("%s", command)
                .doesNotContainPattern(UNSAFE)
                .doesNotContainPattern("(?m)^\\s*FORGED");
    }

    @Test
    void untrustedTextIsEscaped() throws Exception {
        String backup = directory.resolve("backup").toString();
        for (String format : List.of("text", "json", "yaml")) {
            Commands local = new Commands(List.of("--output=" + format));
            List<Outcome> outcomes = new ArrayList<>(
                    List.of(local.run("snapshot", "inspect", backup, "--path=/"), local.run("export", backup)));
            for (List<String> command : commandsThatShowUntrustedText()) {
                outcomes.add(user.with("--output=" + format).run(command.toArray(String[]::new)));
            }
            for (Outcome outcome : outcomes) {
                assertThat(outcome.out() + outcome.err()).as("%s", outcome).contains("\\u202e");
                assertHarmless(format, outcome);
            }
        }
    }

    /** Iterates over all commands, so new commands are covered automatically. */
    @Test
    void everyCommandEscapesAnArgumentThatItRejects() {
        List<List<String>> all = names(GroveMain.commandLine(), List.of())
                // These commands pass their arguments to the server, or print help.
                .filter(name -> !name.contains("server") && !name.contains("help"))
                .toList();

        assertThat(all).hasSizeGreaterThan(50);
        for (List<String> name : all) {
            Outcome outcome = new Commands(List.of("--" + WORST)).run(name.toArray(String[]::new));
            assertThat(outcome.exitCode()).as("%s", name).isEqualTo(2);
            assertHarmless(name, outcome);
        }
    }

    private static Stream<List<String>> names(CommandLine command, List<String> name) {
        return command.getSubcommands().entrySet().stream().flatMap(sub -> {
            List<String> longer =
                    Stream.concat(name.stream(), Stream.of(sub.getKey())).toList();
            return Stream.concat(Stream.of(longer), names(sub.getValue(), longer));
        });
    }

    @Test
    void machineReadableOutputHasExactValues() throws Exception {
        for (String format : List.of("json", "yaml")) {
            Object parsed = new Load(LoadSettings.builder().build()).loadFromString(user.ok("get", PATH, "-o", format));
            assertThat(parsed).isInstanceOfSatisfying(Map.class, fields -> {
                assertThat(fields.get("path")).isEqualTo(PATH);
                assertThat(fields.get("data")).isEqualTo(DATA);
            });
        }
        assertThat(user.ok("ls", "/locks", "-o", "value")).isEqualTo(NAME + "\n");
        user.ok("get", PATH, "--file=" + directory.resolve("data"));
        assertThat(directory.resolve("data")).hasBinaryContent(DATA.getBytes(UTF_8));
    }

    @Test
    void dataKeepsLineBreaksButCannotBeMistakenForMetadata() {
        user.ok("create", "/lines", "a\tb\r\nversion  7");

        assertThat(user.ok("get", "/lines")).isEqualTo("a\tb\r\nversion  7\n");
        assertThat(user.ok("get", "/lines", "--stat")).startsWith("| a\tb\r\n| version  7\nkind");
    }
}
