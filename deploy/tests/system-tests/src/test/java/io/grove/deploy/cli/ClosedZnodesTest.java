package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No command presents the readable part of a subtree as if it were complete. */
@Tag("ensemble")
@Timeout(300)
class ClosedZnodesTest {
    private static final String CLOSED = "--acl=auth::rwcda";

    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static Commands stranger;
    private static Commands owner;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1);
        stranger = Commands.at(ensemble.channel("m1").authority());
        owner = stranger.with("--auth=digest:ann:secret");
        for (String top : List.of("/a", "/b")) {
            owner.ok("create", "-p", top + "/in/open", top);
            owner.ok("create", top + "/last");
        }
        owner.ok("create", "/a/in/secret", "1", CLOSED);
        owner.ok("create", "/a/in/secret/below");
        owner.ok("create", "-p", "/b/in/secret/below");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private String described(String text) throws Exception {
        return "--file=" + Files.writeString(directory.resolve("description"), text);
    }

    @Test
    void eachCommandReportsUnreadableZnodesInEveryFormat() throws Exception {
        List<String[]> commands = List.of(
                new String[] {"scan", "/a"},
                new String[] {"tree", "/a"},
                new String[] {"diff", "/a", "/a"},
                new String[] {"locks", "/a"},
                new String[] {"quota", "ls", "/a"},
                new String[] {"ls", "-l", "/a/in"},
                new String[] {"cp", "-r", "/a", "/copy"},
                new String[] {"cp", "-r", "/a", "file:" + directory.resolve("copy")},
                new String[] {"mv", "/a", "/moved"},
                new String[] {"apply", "--prune", described("/a: {in: {}}")});
        String before = owner.ok("scan", "/", "--data");

        for (String format : List.of("text", "json", "yaml", "value")) {
            for (String[] command : commands) {
                Outcome outcome = stranger.with("--output=" + format).run(command);
                assertThat(outcome.exitCode()).as("%s: %s", command[0], outcome).isEqualTo(1);
                assertThat(outcome.err()).as(command[0]).contains("NO_AUTH", "/a/in/secret");
            }
        }
        assertThat(owner.ok("scan", "/", "--data")).isEqualTo(before);
        assertThat(directory.resolve("copy")).doesNotExist();
    }

    @Test
    void scanPrintsReadableZnodesButTreePrintsNoPartialDescription() {
        assertThat(stranger.run("scan", "/a").out().lines()).containsExactly("/a", "/a/in", "/a/in/open", "/a/last");
        assertThat(stranger.run("tree", "/a", "-o", "yaml").out()).isEmpty();
    }

    @Test
    void unreadableZnodeBeyondRequestedDepthIsNoError() {
        for (String command : List.of("scan", "tree")) {
            assertThat(stranger.ok(command, "/a", "--depth=1")).hasLineCount(3);
            assertThat(stranger.run(command, "/a", "--depth=2").exitCode()).isEqualTo(1);
        }
    }

    @Test
    void aClosedZnodeIsNotShownAsNewOrMissing() {
        assertThat(stranger.run("diff", "/a", "/b", "-o", "value").out().lines())
                .containsExactly("/b/in/open");
        assertThat(stranger.run("diff", "/b", "/a", "-o", "value").out().lines())
                .containsExactly("/a/in/open");
    }

    @Test
    void applyNeedsToReadOnlyWhatIsDescribed() throws Exception {
        assertThat(stranger.ok("apply", "--dry-run", described("/a/in: {new: x}")))
                .startsWith("+ /a/in/new");

        Outcome outcome = stranger.run("apply", "--dry-run", described("/a: {in/secret/below: x}"));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("NO_AUTH", "/a/in/secret");
    }

    @Test
    void moveReportsQuotasThatAreNotMoved() {
        owner.ok("create", "-p", "/limited/x");
        owner.ok("quota", "set", "/limited/x", "--count=9");

        assertThat(owner.run("mv", "/limited", "/free", "--json").err())
                .contains("INCOMPLETE", "/limited/x", "/free/x");
    }

    @Test
    void aCopyThatFailsLeavesNoFiles() {
        owner.ok("create", "-p", "/long/a", "x");
        owner.ok("create", "/long/" + "n".repeat(300), "x");

        assertThat(owner.run("cp", "-r", "/long", "file:" + directory.resolve("copy"))
                        .exitCode())
                .isEqualTo(1);
        assertThat(directory).isEmptyDirectory();
    }
}
