package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands with a client root (chroot) in {@code --servers} against a real member. */
@Timeout(120)
class RootedCommandsTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Commands whole;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory.resolve("members"), 1);
        whole = at("");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static Commands at(String root) {
        return Commands.at("127.0.0.1:" + ensemble.clientPort("m1") + root);
    }

    @Test
    void pathsAreRelativeAndDataIsNot() {
        Commands grove = at("/plain");
        assertThat(grove.run("ls", "/").err()).contains("NO_NODE: there is no znode / (under the root /plain)");
        grove.ok("create", "/");
        grove.ok("create", "/a", "/plain/a");
        grove.ok("cp", "/a", "/b");
        grove.ok("mv", "/b", "/c");

        assertThat(whole.ok("ls", "/plain").lines()).containsExactly("a", "c");
        assertThat(grove.ok("get", "/c").strip()).isEqualTo("/plain/a");
        assertThat(grove.ok("scan", "/")).contains("/a", "/c").doesNotContain("/plain");
        assertThat(grove.ok("diff", "/a", "/c")).isEmpty();
        assertThat(grove.run("rm", "-r", "/").exitCode()).isNotZero();
        assertThat(grove.ok("ls", "/").lines()).containsExactly("a", "c");
    }

    @Test
    void aDescriptionMovesToAnotherRootWithAZnodeNamedZookeeper() throws Exception {
        whole.ok("create", "/one");
        whole.ok("create", "/one/zookeeper", "mine");
        Path file = Files.writeString(directory.resolve("one.yaml"), at("/one").ok("tree", "/", "-o", "yaml"));

        at("/two").ok("apply", "-f", file.toString());

        assertThat(whole.ok("get", "/two/zookeeper").strip()).isEqualTo("mine");
    }

    @Test
    void unreadableChildOfClientRootIsNotMistakenForSystemZnode() {
        whole.ok("create", "/gaps");
        whole.ok("create", "/gaps/closed", "--acl=ip:192.0.2.1:r");

        Outcome locks = at("/gaps").run("locks");
        Outcome may = at("/gaps").run("can-i", "read", "/closed");

        assertThat(locks.exitCode()).isOne();
        assertThat(locks.err()).contains("1 child of / (/closed)");
        assertThat(may.out()).startsWith("no").contains(" /closed").doesNotContain("/gaps");
    }

    @Test
    void sessionsAndAuditCommandsUseFullPaths() throws Exception {
        whole.ok("create", "/team");
        try (GroveClient client = Grove.connect(ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1")))) {
            client.blocking().create("/team/in", null, CreateOptions.ephemeral());
            client.blocking().create("/out", null, CreateOptions.ephemeral());
            String id = Long.toString(client.session().orElseThrow().id());

            assertThat(at("/team").ok("sessions", "ephemerals", id).lines()).containsExactly("/out", "/team/in");
        }
        assertThat(at("/team").run("audit", "/in").err()).contains("did you mean /team/in?");
        assertThat(at("/team").run("audit", "/team/in").err()).doesNotContain("did you mean");
    }

    @Test
    void theHistoryIsShownAndRestoredBelowTheRoot() {
        Commands grove = at("/past/app");
        whole.ok("create", "/past");
        grove.ok("create", "/", "top");
        grove.ok("create", "/zookeeper", "old");
        whole.ok("rm", "-r", "/past/app");

        String changes = grove.ok("history", "list", "/");
        String deletion = "--before=" + changes.lines().toList().get(2).split(" +", -1)[1];

        assertThat(changes).contains("+ /zookeeper").doesNotContain("/app");
        assertThat(grove.ok("history", "show", "/", deletion, "-o", "yaml"))
                .contains("zookeeper", "old")
                .doesNotContain("app");
        assertThat(grove.ok("history", "restore", "/", deletion, "--yes"))
                .contains("+ /zookeeper")
                .doesNotContain("/app");
        assertThat(whole.ok("get", "/past/app/zookeeper").strip()).isEqualTo("old");
        assertThat(whole.ok("get", "/past/app").strip()).isEqualTo("top");
    }
}
