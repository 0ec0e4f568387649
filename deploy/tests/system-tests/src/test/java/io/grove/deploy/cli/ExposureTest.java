package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code grove history restore} needs a flag to make protected data readable, and needs none otherwise. */
@Timeout(120)
class ExposureTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Commands stranger;
    private static Commands admin;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(
                directory.resolve("members"), 1, "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        stranger = Commands.at("127.0.0.1:" + ensemble.clientPort("m1"));
        admin = stranger.with("--auth=digest:super:admin");
        admin.ok("acl", "set", "/zookeeper", "world:anyone:r");
        admin.ok("user", "add", "ann", "bob", "--folder=" + directory.resolve("secrets"));
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    /** Creates a znode, and returns the {@code --at} option for its zxid. */
    private static String create(String path, String acl) {
        String created = admin.ok("create", "-p", path, "secret", "--acl=" + acl, "--json");
        return "--at=" + created.replaceAll("(?s).*\"c?zxid\":\"?([0-9]+).*", "$1");
    }

    private static String create(String path) {
        return create(path, "world:anyone:rwcda");
    }

    private static Outcome restore(Commands commands, String... arguments) {
        List<String> all = new ArrayList<>(List.of("history", "restore", "--yes"));
        all.addAll(List.of(arguments));
        return commands.run(all.toArray(String[]::new));
    }

    /** Asserts that the restore fails without {@code --allow-exposure}, and returns its error output. */
    static String rejected(Commands commands, String... arguments) {
        Outcome outcome = restore(commands, arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
        assertThat(outcome.err()).contains("nothing was changed", "--allow-exposure");
        return outcome.err();
    }

    private static String accepted(Commands commands, String... arguments) {
        Outcome outcome = restore(commands, arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.err()).contains("Restored from");
        return outcome.err();
    }

    @Test
    void aTenantThatWasOpenedOrReplacedNeedsTheFlag() {
        admin.ok("tenant", "add", "old", "--owner=user:ann");
        String then = create("/old/db");
        admin.ok("rm", "/old/db");
        assertThat(accepted(admin, "/old", then)).doesNotContain("warning");
        admin.ok("rm", "/old/db");
        admin.ok("tenant", "remove", "old", "--open");

        assertThat(admin.run("history", "restore", "/old", then, "--json").err())
                .contains("readable to every client: /old/db", "--allow-exposure");
        rejected(admin, "/old", then);
        admin.ok("tenant", "add", "old", "--owner=user:bob");
        assertThat(rejected(admin, "/old", then)).contains("readable to user:bob: /old/db");
        assertThat(admin.run("get", "/old/db").err()).contains("NO_NODE");

        assertThat(accepted(admin, "/old", then, "--allow-exposure")).contains("readable to user:bob");
    }

    @Test
    void restoreToAnotherPathMustKeepEachZnodeProtected() {
        admin.ok("access", "close", "/app/keys");
        create("/app/keys/db");
        create("/app/keys/own", "digest:cy:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r");
        String then = create("/app/public");
        admin.ok("create", "-p", "/safe/shared");
        admin.ok("access", "close", "/safe");
        admin.ok("role", "grant", "readers", "/safe/shared", "r");
        admin.ok("role", "bind", "readers", "user:bob");

        assertThat(rejected(admin, "/app", then, "--to=/look"))
                .contains("every client: /look/keys, /look/keys/db", "digest:cy: /look/keys/own")
                .doesNotContain("/look/public", "xQJm");
        assertThat(rejected(admin, "/app", then, "--to=/safe/shared/app")).contains("user:bob");
        Commands rooted =
                Commands.at("127.0.0.1:" + ensemble.clientPort("m1") + "/app").with("--auth=digest:super:admin");
        assertThat(rejected(rooted, "/keys", then, "--to=/copy")).contains("every client: /copy");
        accepted(admin, "/app", then, "--to=/safe/app");
        accepted(admin, "/app/public", then, "--to=/public");

        admin.ok("access", "close", "/app/public");
        rejected(admin, "/app/public", then, "--to=/closed-since");
    }

    @Test
    void anAclThatWasNarrowedSinceIsNotWidenedWithoutTheFlag() {
        String then = create("/narrowed");
        admin.ok("acl", "set", "/narrowed", "user:ann:rwcda");
        rejected(admin, "/narrowed", then, "--overwrite");
        rejected(admin, "/narrowed", then, "--to=/narrowed-then");
        admin.ok("rm", "/narrowed");
        rejected(admin, "/narrowed", then);

        // A restore would set the old ACL before it restores the data, and so briefly let bob read the new value.
        String ofBob = create("/handed", "user:bob:r");
        admin.ok("set", "/handed", "new");
        admin.ok("acl", "set", "/handed", "user:ann:r");
        assertThat(rejected(admin, "/handed", ofBob, "--overwrite")).contains("user:bob: /handed");
    }

    @Test
    void lastAclOfValueAppliesEvenAfterValueWasRewritten() {
        String then = create("/rewritten");
        admin.ok("set", "/rewritten", "secret");
        admin.ok("acl", "set", "/rewritten", "user:ann:rwcda");
        admin.ok("rm", "/rewritten");
        rejected(admin, "/rewritten", then);

        create("/parent");
        String ofChild = create("/parent/child");
        admin.ok("acl", "set", "/parent", "user:ann:rwcda");
        admin.ok("rm", "-r", "/parent");
        rejected(admin, "/parent/child", ofChild);
    }

    @Test
    void policyAtTimeOfDeletionOrOverwriteApplies() {
        create("/interim/deleted");
        String then = create("/interim/overwritten");
        admin.ok("access", "close", "/interim");
        admin.ok("rm", "/interim/deleted");
        admin.ok("set", "/interim/overwritten", "harmless");
        admin.ok("access", "open", "/interim");

        rejected(admin, "/interim/deleted", then);
        rejected(admin, "/interim/overwritten", then, "--overwrite");
    }

    @Test
    void anOldSecretGetsItsAclBackBeforeItIsWritten() {
        String then = create("/widened", "user:ann:r");
        admin.ok("set", "/widened", "harmless");
        admin.ok("acl", "set", "/widened", "world:anyone:r");

        accepted(admin, "/widened", then, "--overwrite");

        assertThat(stranger.run("get", "/widened").err()).contains("NO_AUTH");
    }

    @Test
    void anOwnerIsCheckedAgainstItsOwnRoles() {
        Commands ann = stranger.with("--auth-file=" + directory.resolve("secrets/ann.auth"));
        admin.ok("tenant", "add", "shop", "--owner=user:ann");
        ann.ok("role", "grant", "shop.reports", "/shop/reports", "r");
        ann.ok("role", "bind", "shop.reports", "user:bob");
        String then = create("/shop/db");

        assertThat(rejected(ann, "/shop/db", then, "--to=/shop/reports")).contains("user:bob");
        assertThat(accepted(ann, "/shop/db", then, "--to=/shop/copy")).doesNotContain("warning");
        admin.ok("role", "grant", "outsiders", "/shop/foreign", "r");
        admin.ok("role", "bind", "outsiders", "user:bob");
        rejected(ann, "/shop/db", then, "--to=/shop/foreign");
        ann.ok("rm", "/shop/db");
        assertThat(accepted(ann, "/shop/db", then)).doesNotContain("warning");

        ann.ok("rm", "/shop/db");
        admin.ok("access", "close", "/shop", "--report");
        assertThat(rejected(ann, "/shop/db", then)).contains("every client");
    }
}
