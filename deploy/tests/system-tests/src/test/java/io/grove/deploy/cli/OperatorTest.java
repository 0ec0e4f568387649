package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.client.ClientConfig;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.Identity;
import io.grove.client.Operation;
import io.grove.client.Read;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.machine.MachineState;
import io.grove.server.history.StoredReads;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.SessionId;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients and the operator can do while no administrator is named. */
@Tag("ensemble")
@Timeout(120)
class OperatorTest {
    private static final String SECRET = "s3cr3t";
    private static final String OWN_ACL = "--acl=auth::rwcda";

    @TempDir
    private Path directory;

    private static Commands at(TestEnsemble ensemble, String id) {
        return Commands.at("127.0.0.1:" + ensemble.clientPort(id));
    }

    private static void assertDenied(Outcome outcome, String text) {
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
        assertThat(outcome.err()).contains(text);
        assertThat(outcome.toString()).doesNotContain(SECRET);
    }

    private static String zxid(TestEnsemble ensemble) {
        return Long.toString(ensemble.status("m1").getHeader().getZxid());
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void aMembersSecretWorksAtEveryMemberUntilThatMemberRestarts() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            Path copy = Files.copy(ensemble.operatorFile("m1"), directory.resolve("copy.auth"));
            Commands operator = at(ensemble, "m2").with("--auth-file=" + copy);
            assertThat(Files.getPosixFilePermissions(ensemble.operatorFile("m1")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            at(ensemble, "m2").with("--auth=digest:ann:lost").ok("create", "/private", SECRET, OWN_ACL);

            operator.ok("acl", "set", "/private", "world:anyone:r", "--force");
            assertThat(operator.ok("whoami")).contains("super:operator@m1");
            String ofOther = Files.readString(copy).strip().replace("@m1", "@m3");
            assertThat(at(ensemble, "m2")
                            .with("--auth=" + ofOther)
                            .run("whoami")
                            .err())
                    .contains("AUTH_FAILED");

            ensemble.stopMember("m1");
            assertThat(operator.run("whoami").err()).contains("m1 does not answer");
            ensemble.startMember("m1");
            ensemble.awaitReady();
            assertThat(operator.run("whoami").err()).contains("at each start");
            at(ensemble, "m2")
                    .with("--auth-file=" + ensemble.operatorFile("m1"))
                    .ok("user", "add", "admin");
        }
    }

    @Test
    void anOpenTreeNeedsNoCredentialExceptToNameAnAdministrator() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            anonymous.ok("create", "-p", "/app/a/b", "value");
            String then = zxid(ensemble);
            anonymous.ok("rm", "-r", "/app");
            restartFromSnapshot(ensemble);

            anonymous.ok("backup", file("now.grove"));
            anonymous.ok("backup", file("then.grove"), "--at", then);
            assertThat(anonymous.ok("audit", "/app")).contains("/app/a/b");
            anonymous.ok("history", "restore", "/app", "--at", then, "--yes");
            anonymous.ok("sessions", "ls");
            anonymous.ok("upgrade", "finish");
            anonymous.ok("acl", "set", "/zookeeper", "world:anyone:rwcda");
            assertDenied(anonymous.run("user", "add", "admin"), "operator.auth");
            assertDenied(anonymous.run("acl", "set", "/zookeeper", "ip:127.0.0.1:rwcda"), "operator.auth");
        }
    }

    /** Restarts the member so that it knows the earlier commands only from its history. */
    private static void restartFromSnapshot(TestEnsemble ensemble) throws Exception {
        ensemble.stopMember("m1");
        ensemble.startMember("m1", "--snapshot.entries=10");
        ensemble.awaitReady();
        Path raft = ensemble.directory("m1").resolve("raft");
        Commands anonymous = at(ensemble, "m1");
        await().atMost(TestEnsemble.LONG).pollInterval(Duration.ofMillis(1)).until(() -> {
            anonymous.ok("set", "/", "tick");
            try (Stream<Path> files = Files.walk(raft)) {
                return files.anyMatch(file -> file.getFileName().toString().endsWith(".md5"));
            }
        });
        ensemble.stopMember("m1");
        ensemble.startMember("m1");
        ensemble.awaitReady();
    }

    @Test
    void eachCallerGetsTheHistoryAndBackupsOfWhatItMayRead() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            Commands ann = anonymous.with("--auth=digest:ann:password");
            ann.ok("create", "/private", SECRET, OWN_ACL);
            anonymous.ok("create", "-p", "/app/config", "blue");
            String then = zxid(ensemble);
            anonymous.ok("rm", "-r", "/app");

            assertThat(anonymous.ok("history", "list", "/app")).contains("blue");
            anonymous.ok("history", "restore", "/app", "--at", then, "--yes");
            assertThat(anonymous.ok("get", "/app/config")).contains("blue");
            anonymous.ok("doctor");
            assertThat(anonymous.run("doctor", "--production").toString()).doesNotContain("GroveNotChecked");
            assertDenied(anonymous.run("history", "list", "/"), "/private");
            assertDenied(anonymous.run("backup", file("anonymous.grove")), "operator.auth");
            assertThat(ann.ok("history", "list", "/")).contains(SECRET, "blue");
            ann.ok("backup", file("ann.grove"));
        }
    }

    @Test
    void deletingTheLastProtectedZnodeDoesNotPublishItsPast() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            // An ACL by address leaves no password's hash in the log, so only the ACL itself protects the history.
            anonymous.ok("create", "-p", "/late/" + SECRET, SECRET);
            String whileOpen = zxid(ensemble);
            Commands operator = anonymous.with("--auth-file=" + ensemble.operatorFile("m1"));
            operator.ok("acl", "set", "-r", "/late", "ip:192.0.2.1:rwcda");
            operator.ok("rm", "-r", "/late");

            assertPastIsProtected(anonymous, whileOpen);
            restartFromSnapshot(ensemble);
            assertPastIsProtected(anonymous, whileOpen);
        }
    }

    private void assertPastIsProtected(Commands anonymous, String zxid) {
        assertDenied(anonymous.run("history", "show", "/late", "--at", zxid), "NO_AUTH");
        assertDenied(anonymous.run("history", "list", "/"), "NO_AUTH");
        assertDenied(anonymous.run("backup", file("then.grove"), "--at", zxid), "operator.auth");
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(() -> assertDenied(anonymous.run("audit", "/late"), "operator.auth"));
        assertDenied(anonymous.run("members", "add", "127.0.0.1:" + FreePorts.next()), "operator.auth");
        assertDenied(anonymous.run("history", "purge", "--yes"), "operator.auth");
        anonymous.ok("backup", file(System.nanoTime() + ".grove"));
    }

    @Test
    void theAuditLogRemembersThatADeletedZnodeWasProtected() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            Commands operator = anonymous.with("--auth-file=" + ensemble.operatorFile("m1"));
            operator.ok("create", "/gone", "--acl=ip:192.0.2.1:rwcda");
            assertDenied(anonymous.run("get", "/gone"), "NO_AUTH");
            operator.ok("rm", "/gone");
            operator.ok("history", "purge", "--yes");
            restartFromSnapshot(ensemble);

            assertDenied(anonymous.run("audit", "/gone"), "operator.auth");
            assertDenied(anonymous.run("audit", "/gone", "--outcome=NO_AUTH"), "operator.auth");
        }
    }

    @Test
    void aBackupOmitsWhatASessionHasReadFromADeletedZnode() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            ClientConfig config = ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1"))
                    .withSessionTimeout(Duration.ofSeconds(40));
            Commands anonymous = at(ensemble, "m1");
            anonymous.ok("create", "/private", SECRET, "--acl=ip:127.0.0.1:rwcda");
            try (GroveClient reader = Grove.connect(config)) {
                reader.blocking()
                        .commit(List.of(
                                Operation.read(Read.get("/private")),
                                Operation.delete("/private", DeleteOptions.any())));
                restartFromSnapshot(ensemble);

                anonymous.ok("backup", file("anonymous.grove"));
                anonymous.ok("backup", file("operator.grove"), "--auth-file=" + ensemble.operatorFile("m1"));
            }
            assertThat(storedValues("operator.grove")).isNotEmpty();
            assertThat(storedValues("anonymous.grove")).isEmpty();
        }
    }

    private List<SessionId> storedValues(String backup) throws Exception {
        try (InputStream in = Files.newInputStream(directory.resolve(backup))) {
            MachineState state = SnapshotReader.read(in);
            return StoredReads.outdatedIn(state).sessionsIn(state);
        }
    }

    @Test
    void aStrangerNeitherLimitsProtectedZnodesNorLosesTheOpenOnesBelowThem() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            Commands ann = anonymous.with("--auth=digest:ann:password");
            ann.ok("create", "/team", SECRET, OWN_ACL);
            ann.ok("create", "/team/open", "blue");
            String then = zxid(ensemble);
            ann.ok("set", "/team", SECRET + "-2");
            anonymous.ok("set", "/team/open", "green");

            for (String path : List.of("/", "/team", "/team/future")) {
                assertDenied(anonymous.run("quota", "set", path, "--bytes=1"), "operator.auth");
            }
            assertDenied(ann.run("acl", "set", "/zookeeper/quota", "auth::rwcda"), "operator.auth");
            ann.ok("quota", "set", "/team", "--count=100");
            anonymous.ok("quota", "set", "/team/open", "--count=100");
            assertThat(anonymous.ok("history", "list", "/team/open"))
                    .contains("blue", "green")
                    .doesNotContain(SECRET);
            anonymous.ok("history", "restore", "/team/open", "--at", then, "--overwrite", "--yes");
            assertThat(anonymous.ok("get", "/team/open")).contains("blue");
        }
    }

    @Test
    void aRestoreCanGoBelowAZnodeWhoseAclTheCallerMayNotCopy() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            String acl = "--acl=" + Identity.digest("ann", "password") + ":rwcda,world:anyone:rwcd";
            anonymous.ok("create", "/earlier", SECRET, acl);
            anonymous.ok("create", "/source", "blue");
            String then = zxid(ensemble);
            anonymous.ok("create", "/later", SECRET, acl);

            for (String copy : List.of("/earlier/copy", "/later/copy")) {
                anonymous.ok("history", "restore", "/source", "--to", copy, "--at", then, "--yes");
                assertThat(anonymous.ok("get", copy)).contains("blue");
            }
        }
    }

    @Test
    void namingAnAdministratorGivesAStrangerNoPowerOverQuotas() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            Commands ann = anonymous.with("--auth=digest:ann:password");
            Commands eve = anonymous.with("--auth=digest:eve:password");
            anonymous.ok("create", "/open");
            ann.ok("create", "/team", SECRET, OWN_ACL);
            String administrators = Identity.digest("ann", "password") + ":rwcda";
            anonymous.with("--auth-file=" + ensemble.operatorFile("m1")).ok("acl", "set", "/zookeeper", administrators);

            assertDenied(eve.run("quota", "set", "/team", "--bytes=1"), "duty");
            assertDenied(eve.run("acl", "set", "/zookeeper/quota", "auth::rwcda"), "duty");
            eve.ok("quota", "set", "/open", "--count=100");
            ann.ok("quota", "set", "/", "--count=100");
            ann.ok("acl", "set", "/zookeeper/quota", "auth::rwcda");
        }
    }

    @Test
    void theFilesOfTheHistoryAreNotPublicOnceTheyHaveAPasswordsHash() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory.resolve("members"), 1)) {
            Commands anonymous = at(ensemble, "m1");
            anonymous.with("--auth=digest:ann:password").ok("create", "/open", "value");

            assertDenied(anonymous.run("backup", file("then.grove"), "--at", zxid(ensemble)), "hashes of passwords");
            assertThat(anonymous.ok("history", "list", "/open", "--json"))
                    .contains("digest:ann")
                    .doesNotContain("digest:ann:");
        }
    }

    @Test
    void theFirstAdministratorMayNameAdministratorsAndNothingElse() throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.start(directory.resolve("members"), 1, TestEnsemble.ANYONE_MAY_NAME)) {
            Commands first = at(ensemble, "m1").with("--auth=digest:admin:password");
            first.ok("create", "/private", SECRET, "--acl=ip:192.0.2.1:rwcda");
            assertDenied(first.run("backup", file("before.grove")), "operator.auth");

            first.ok("acl", "set", "/zookeeper", "auth::rwcda");

            first.ok("backup", file("after.grove"));
            assertDenied(at(ensemble, "m1").run("user", "add", "eve"), "NO_AUTH");
        }
    }
}
