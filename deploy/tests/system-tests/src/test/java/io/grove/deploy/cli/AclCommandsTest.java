package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code grove acl set} explains the ACL that it stores, and an administrator can repair any ACL. */
@Timeout(120)
class AclCommandsTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static Commands anyone;
    private static Commands admin;
    private static Commands owner;
    private static Commands operator;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory.resolve("ensemble"), 1, TestEnsemble.ANYONE_MAY_NAME);
        anyone = Commands.at("127.0.0.1:" + ensemble.clientPort("m1"));
        anyone.ok(
                "user",
                "add",
                "admin",
                "billing",
                "operator",
                "--folder",
                directory.resolve("secrets").toString());
        admin = user("admin");
        owner = user("billing");
        operator = user("operator");
        admin.ok("acl", "set", "/zookeeper", "user:admin:rwcda");
        admin.ok("tenant", "add", "billing", "--owner", "user:billing");
        admin.ok("role", "grant", "admins", "/billing/readable", "r");
        admin.ok("role", "bind", "admins", "user:admin");
        admin.ok("role", "duties", "operators", "observe", "members", "sessions", "backup", "quotas");
        admin.ok("role", "bind", "operators", "user:operator");
    }

    private static Commands user(String name) {
        return anyone.with(credentials(name));
    }

    private static String credentials(String user) {
        return "--auth-file=" + directory.resolve("secrets").resolve(user + ".auth");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static void assertRejected(Outcome outcome, String why) {
        assertThat(outcome.exitCode()).as("%s", outcome).isOne();
        assertThat(outcome.err()).contains(why);
    }

    @Test
    void theExpansionOfAuthIsPrinted() {
        Commands twoIdentities = anyone.with("--auth=digest:ann:secret").with("--auth=digest:ben:secret");
        twoIdentities.ok("create", "/expanded");

        Outcome set = twoIdentities.run("acl", "set", "/expanded", "auth::rwa,world:anyone:r");

        assertThat(set.out()).isEqualToIgnoringNewLines("aversion 1");
        String stored =
                twoIdentities.ok("acl", "get", "/expanded", "-o", "value").strip();
        assertThat(stored).contains("digest:ann:", "digest:ben:");
        assertThat(set.err()).contains(stored).doesNotContain("warning");
        assertThat(twoIdentities.ok("acl", "set", "-r", "/expanded", "auth::rwa,world:anyone:r", "-o", "json"))
                .contains(stored);
    }

    @Test
    void everyCallerIsWarnedAboutAMistypedUser() {
        owner.ok("create", "/billing/typo");
        anyone.ok("create", "/typo");
        String acl = "world:anyone:rwcda,user:billing:r,user:biling:r";

        assertThat(admin.run("acl", "set", "/typo", acl).err())
                .contains("warning: user:biling does not exist")
                .doesNotContain("user:billing");
        assertThat(owner.run("acl", "set", "/billing/typo", acl).err())
                .contains("warning: user:biling is not a member")
                .doesNotContain("user:billing");
        Outcome unchecked = anyone.run("acl", "set", "/typo", acl);
        assertThat(unchecked.exitCode()).isZero();
        assertThat(unchecked.err()).contains("warning: cannot check", "user:biling");
    }

    @Test
    void onlyAnAdministratorRepairsAnAclAndTheAuditLogRecordsIt() {
        owner.ok("create", "/billing/db", "1");
        assertThat(owner.run("acl", "set", "/billing/db", "user:biling:rwcda").err())
                .contains("does not give you ADMIN");
        String repaired = "user:billing:rwcda";

        assertRejected(admin.run("acl", "set", "/billing/db", repaired), "NO_AUTH");
        assertRejected(owner.run("acl", "set", "/billing/db", repaired, "--force"), "only an administrator");
        assertRejected(operator.run("acl", "set", "/billing/db", repaired, "--force"), "only an administrator");
        assertRejected(admin.run("acl", "set", "/billing/db", repaired, "--force", "--aversion=7"), "BAD_VERSION");
        Commands.at("127.0.0.1:" + ensemble.clientPort("m1") + "/billing")
                .with(credentials("admin"))
                .ok("acl", "set", "/db", repaired, "--force", "--aversion=1");

        assertThat(owner.ok("get", "/billing/db")).isEqualToIgnoringNewLines("1");
        assertRejected(admin.run("get", "/billing/db"), "NO_AUTH");
        assertThat(owner.ok("audit", "/billing/db", "--operation", "reset_acl").lines())
                .anyMatch(line -> line.matches(".*user:admin.*reset_acl.*OK.*"))
                .noneMatch(line -> line.contains("super"));
        assertThat(admin.ok("audit", "--refused", "--operation", "reset_acl")).contains("user:operator");
    }

    @Test
    void aSubtreeIsRepairedWithoutLeavingTheAdministratorInItsAcls() {
        owner.ok("create", "-p", "/billing/readable/a/b", "1");
        owner.ok("acl", "set", "-r", "/billing/readable", "user:biling:rwcda");

        assertThat(admin.ok("acl", "set", "-r", "--force", "/billing/readable", "user:billing:rwcda"))
                .contains("3 znodes");

        for (String path : new String[] {"/billing/readable", "/billing/readable/a", "/billing/readable/a/b"}) {
            assertThat(owner.ok("acl", "get", path)).isEqualToIgnoringNewLines("user:billing:rwcda");
        }
    }

    @Test
    void forceDoesNotLetAnAdministratorLockItselfOut() {
        assertRejected(admin.run("acl", "set", "/zookeeper", "user:admn:rwcda", "--force"), "BAD_ARGUMENTS");
    }

    @Test
    void forceIsRejectedWhileAnAddressIsEnoughToAdminister(@TempDir Path other) throws Exception {
        try (TestEnsemble open = TestEnsemble.start(other, 1, TestEnsemble.ANYONE_MAY_NAME)) {
            Commands stranger =
                    Commands.at("127.0.0.1:" + open.clientPort("m1")).with("--auth=digest:eve:secret");
            stranger.ok("create", "/private", "--acl", "user:billing:rwcda");
            String[] force = {"acl", "set", "/private", "auth::rwcda", "--force"};

            assertRejected(stranger.run(force), "operator.auth");
            stranger.ok("acl", "set", "/zookeeper", "auth::a,ip:127.0.0.0/8:a");
            assertRejected(stranger.run(force), "an address is not enough");
        }
    }
}
