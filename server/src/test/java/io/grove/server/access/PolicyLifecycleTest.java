package io.grove.server.access;

import static io.grove.server.access.Visitor.grant;
import static io.grove.server.access.Visitor.mode;
import static io.grove.server.access.Visitor.secret;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.command.FeatureLevel;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.server.GroveServer;
import io.grove.server.testing.FirstLevel;
import io.grove.server.testing.TestEnsemble;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests of the access policy that each need their own member settings or member history. */
@Tag("ensemble")
@Timeout(120)
class PolicyLifecycleTest {
    @TempDir
    Path directory;

    private static List<Path> files(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** Writes until a snapshot contains all earlier changes. */
    private static void awaitSnapshot(TestEnsemble member, Visitor root) throws IOException {
        long index = member.status("m1").getAppliedIndex();
        Path snapshots = SnapshotFiles.entries(member.directory("m1").resolve("raft"), "")
                .get(0)
                .resolve("sm");
        await().atMost(TestEnsemble.LONG).pollInterval(Duration.ofMillis(10)).until(() -> {
            root.ok("Set", "{'path':'/'}");
            return SnapshotFiles.entries(snapshots, "").stream()
                    .map(file -> Pattern.compile("snapshot\\.\\d+_(\\d+)")
                            .matcher(file.getFileName().toString()))
                    .anyMatch(name -> name.matches() && Long.parseLong(name.group(1)) >= index);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePolicySurvivesARestart(boolean isFromSnapshot) throws Exception {
        try (TestEnsemble member = TestEnsemble.start(
                directory, 1, Visitor.SUPER, "--snapshot.entries=" + (isFromSnapshot ? 10 : 10_000))) {
            Visitor root = Visitor.root(member);
            Visitor ann = root.addUser("ann");
            Visitor gone = root.addUser("gone");
            root.create("/app");
            root.change(
                    grant("ann", "/app", "READ"),
                    mode("/app", "CLOSED"),
                    mode("/next", "REPORT"),
                    "{'removeUser':'gone'}",
                    "{'setDuties':{'role':'ann','duties':['DUTY_OBSERVE']}}");
            String policy = root.ok("GetAccess", "{}");
            if (isFromSnapshot) {
                awaitSnapshot(member, root);
            }

            member.stopMember("m1");
            if (!isFromSnapshot) {
                // A member writes a snapshot when it stops.
                for (Path file : files(member.directory("m1"))) {
                    if (file.getParent().endsWith("sm")) {
                        Files.delete(file);
                    }
                }
            }
            member.startMember("m1");
            member.awaitReady();

            assertThat(ann.ok("GetAccess", "{}")).isEqualTo(policy);
            ann.ok("Get", "{'path':'/app'}");
            assertThat(ann.call("Set", "{'path':'/app'}")).startsWith("NO_AUTH");
            assertThat(gone.call("Get", "{'path':'/'}")).startsWith("AUTH_FAILED");
        }
    }

    @Test
    void dataOfFeatureLevelOneIsRaisedBeforeTheFirstWrite() throws Exception {
        try (TestEnsemble member = TestEnsemble.of(directory, 1)) {
            try (GroveServer old = FirstLevel.start(member)) {
                assertThat(old.isReady()).isTrue();
                assertThat(member.status("m1").getFeatureLevel()).isEqualTo(FeatureLevel.FIRST);
            }
            member.startMember("m1");
            member.awaitReady();

            new Visitor(member, "")
                    .ok(
                            "Create",
                            "{'path':'/a','acl':{'entries':[{'identity':{'scheme':'user','id':'ann'},"
                                    + "'permissions':['PERMISSION_READ']}]}}");

            assertThat(member.status("m1").getFeatureLevel()).isEqualTo(FeatureLevel.ACCESS);
        }
    }

    /**
     * Making {@code /} a closed path would also block administration by callers without a role, such as a backup job.
     */
    @Test
    void theReportModeNamesCallersThatWouldLoseADuty() throws Exception {
        try (TestEnsemble member = TestEnsemble.start(directory, 1, Visitor.SUPER)) {
            Visitor root = new Visitor(member, "root:secret");
            Visitor onDuty = root.addUser("onDuty");
            root.change(mode("/", "REPORT"), "{'setDuties':{'role':'onDuty','duties':['DUTY_BACKUP']}}");
            onDuty.call("Backup", "{}");
            Visitor job = root.addUser("job");
            job.call("Backup", "{}");
            job.call("Backup", "{}");
            job.ok("ListSessions", "{}");
            job.ok("SetQuota", "{'path':'/a'}");
            job.call("KillSession", "{'sessionId':'1000'}");
            job.call("RemoveMember", "{'id':'m9'}");
            root.addUser("top").ok("GetLoad", "{}");

            await().atMost(TestEnsemble.LONG).untilAsserted(() -> {
                var page = (ListAuditRecordsResponse) root.responses("ListAuditRecords", "{'onlyRefused':true}")
                        .next();
                assertThat(page.getRecordsList())
                        .filteredOn(record -> record.getOutcome().equals("WOULD_REFUSE"))
                        .map(record -> record.getOperation() + " "
                                + record.getIdentities(0).getId())
                        .containsExactlyInAnyOrder(
                                "backup job",
                                "list_sessions job",
                                "set_quota job",
                                "kill_session job",
                                "remove_member job",
                                "get_load top");
            });
        }
    }

    @Test
    void memberThatRequiresAuthenticationRejectsUnknownCallers() throws Exception {
        try (TestEnsemble member = TestEnsemble.start(directory, 1, Visitor.SUPER, "--authentication.required=true")) {
            Visitor root = Visitor.root(member);
            Visitor invented = new Visitor(member, "eve:password");
            for (Visitor stranger : List.of(new Visitor(member, ""), invented)) {
                assertIsRejectedEverywhere(stranger);
            }
            assertThat(HealthGrpc.newBlockingStub(member.channel("m1"))
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatus())
                    .hasToString("SERVING");

            String digest = invented.post("WhoAmI", "{}").replaceAll(".*(\\{'scheme':'digest'[^}]*}).*", "$1");
            root.change("{'addRole':'old'}", "{'bind':{'role':'old','member':" + digest + "}}");
            for (Visitor known : List.of(invented, root.addUser("ann"))) {
                known.ok("Get", "{'path':'/'}");
                assertThat(known.open().call("Get", "{'path':'/'}")).contains("'get'");
                ZooKeeper client = known.zookeeper(event -> {});
                try {
                    assertThat(client.exists("/", false)).isNotNull();
                } finally {
                    client.close();
                }
            }
        }
    }

    @Test
    void requiredAuthenticationAppliesToCheckAccessAndToAdminLockoutCheck() throws Exception {
        try (TestEnsemble member = TestEnsemble.start(directory, 1, Visitor.SUPER, "--authentication.required=true")) {
            Visitor root = Visitor.root(member);
            Visitor ann = new Visitor(member, "ann:password");
            String digest = ann.post("WhoAmI", "{}").replaceAll(".*(\\{'scheme':'digest'[^}]*}).*", "$1");
            String request = "{'permission':'PERMISSION_READ','path':'/','identities':[" + digest + "]}";
            assertThat(root.ok("CheckAccess", request))
                    .contains("requires authentication")
                    .doesNotContain("'allowed':true");
            root.change("{'addRole':'old'}", "{'bind':{'role':'old','member':" + digest + "}}");
            assertThat(root.ok("CheckAccess", request)).contains("'allowed':true");
            root.ok(
                    "SetAcl",
                    "{'path':'/zookeeper','acl':{'entries':[{'identity':" + digest
                            + ",'permissions':['PERMISSION_ADMIN']}]}}");

            for (String edit : List.of("{'removeRole':'old'}", "{'unbind':{'role':'old','member':" + digest + "}}")) {
                assertThat(ann.call("ChangeAccess", "{'edits':[" + edit + "]}"))
                        .startsWith("BAD_ARGUMENTS")
                        .contains("could not undo");
            }
            assertThat(ann.call("ChangeAccess", "{'edits':[{'removeRole':'other'}]}"))
                    .startsWith("NO_NODE");
            ann.change("{'removeRole':'old'}", "{'addRole':'new'}", "{'bind':{'role':'new','member':" + digest + "}}");
        }
    }

    private static void assertIsRejectedEverywhere(Visitor stranger) throws Exception {
        Set<String> open =
                Set.of("Connect", "KeepAlive", "Heartbeat", "CloseSession", "WhoAmI", "GetStatus", "InitEnsemble");
        for (String method : Visitor.METHODS.keySet()) {
            assertThat(stranger.call(method, "{}").startsWith("AUTH_FAILED"))
                    .as(method)
                    .isEqualTo(!open.contains(method));
        }
        assertThat(stranger.call("InitEnsemble", "{}")).startsWith("NO_AUTH");
        assertThat(stranger.post("Get", "{'path':'/'}")).contains("AUTH_FAILED");
        Visitor.Session session = stranger.open();
        assertThat(session.call("WhoAmI", "{}")).contains("127.0.0.1");
        session.send("Get", "{'path':'/'}");
        assertThat(session.end()).isEqualTo("AUTH_FAILED");
        ZooKeeper client = stranger.zookeeper(event -> {});
        try {
            assertThatThrownBy(() -> client.getData("/", false, null)).isInstanceOf(KeeperException.class);
        } finally {
            client.close();
        }
    }

    /** Checks NO_SECRET_AT_REST, even for a secret that is wrong or is passed in the wrong field. */
    @Test
    void noSecretIsInAFileAnErrorOrTheOutput() throws Exception {
        Queue<String> seen = new ConcurrentLinkedQueue<>();
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                seen.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        };
        output.start();
        Logger logger = (Logger) LoggerFactory.getLogger("io.grove");
        Level level = logger.getLevel();
        logger.setLevel(Level.DEBUG);
        logger.setAdditive(false);
        logger.addAppender(output);
        try (TestEnsemble member = TestEnsemble.start(directory, 1, Visitor.SUPER, "--snapshot.entries=10")) {
            Visitor root = Visitor.root(member);
            useSecrets(member, root, seen);
            awaitSnapshot(member, root);
            seen.add(root.ok("GetAccess", "{}") + root.ok("ListSessions", "{}") + root.ok("GetLoad", "{}"));
        } finally {
            logger.detachAppender(output);
            logger.setLevel(level);
            logger.setAdditive(true);
        }
        for (Path file : files(directory)) {
            seen.add(file + Files.readString(file, ISO_8859_1));
        }

        assertThat(String.join("", seen)).contains("/by-ann", "\"user:ann\"", "snapshot.", "event=");
        for (String secret : List.of(secret("ann"), secret("wrong"))) {
            String random = secret.substring("grove-secret-".length());
            assertThat(seen.stream()
                            .filter(text -> text.contains(random))
                            .map(text -> text.substring(0, Math.min(text.length(), 300))))
                    .isEmpty();
        }
    }

    private static void useSecrets(TestEnsemble member, Visitor root, Queue<String> seen) throws Exception {
        String secret = secret("ann");
        root.addUser("ann").create("/by-ann");
        for (String credential : List.of(
                "ann:" + secret,
                "ann:" + secret("wrong"),
                "bob:" + secret,
                secret,
                secret + ":ann",
                "ann: " + secret + "\n",
                "root:" + secret)) {
            Visitor visitor = new Visitor(member, credential);
            seen.add(visitor.call("WhoAmI", "{}") + visitor.post("Set", "{'path':'/zookeeper'}"));
            Visitor.Session session = visitor.open();
            seen.add(
                    session.stream.hasResponse(1)
                            ? session.call("Set", "{'path':'/by-ann'}")
                            : session.stream.failure().toString());
            ZooKeeper client = visitor.zookeeper(event -> {});
            try {
                seen.add(String.valueOf(catchThrowable(() -> client.setData("/by-ann", null, -1))));
            } finally {
                client.close();
            }
        }
        String identity = "{'scheme':'digest','id':'ann:" + secret + "'}";
        for (String edit : List.of(
                "{'addUser':'" + secret + "'}",
                "{'removeUser':'" + secret + "'}",
                "{'removeSecret':{'user':'ann','id':'" + secret + "'}}",
                "{'bind':{'role':'ann','member':" + identity + "}}")) {
            seen.add(root.call("ChangeAccess", "{'edits':[" + edit + "]}"));
        }
        seen.add(root.call("CheckAccess", "{'duty':'DUTY_BACKUP','identities':[" + identity + "]}"));
        seen.add(root.call(
                "Create",
                "{'path':'/b','acl':{'entries':[{'identity':" + identity + ",'permissions':['PERMISSION_READ']}]}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/zookeeper"})
    void aNewEnsembleClosesItsBootstrapPathBeforeTheFirstRequest(String path) throws Exception {
        try (TestEnsemble member = TestEnsemble.start(directory, 1, Visitor.SUPER, "--bootstrap.closed.path=" + path)) {
            Visitor stranger = new Visitor(member, "");
            Visitor root = new Visitor(member, "root:secret");

            assertThat(stranger.call("ChangeAccess", "{'edits':[{'addUser':'eve'}]}"))
                    .startsWith("NO_AUTH");
            assertThat(stranger.call("Create", "{'path':'/app'}").startsWith("NO_AUTH"))
                    .isEqualTo(path.equals("/"));
            assertThat(root.ok("GetAccess", "{}")).contains("'version':'2'");

            root.change(mode(path, "OPEN"));
            member.stopMember("m1");
            member.startMember("m1");
            member.awaitReady();
            assertThat(stranger.ok("GetAccess", "{}")).doesNotContain("PATH_MODE_CLOSED");
        }
    }

    @Test
    void nobodyIsAnAdministratorBeforeTheBootstrapPathIsClosed() throws Exception {
        try (TestEnsemble alone = TestEnsemble.startOneOf(directory, 3, "--bootstrap.closed.path=/")) {
            assertThat(new Visitor(alone, "").call("ListAuditRecords", "{}")).startsWith("NO_LEADER");
        }
    }

    @Test
    void anExistingEnsembleIgnoresTheBootstrapPath() throws Exception {
        try (TestEnsemble member = TestEnsemble.start(directory, 1)) {
            member.awaitConfig();
            member.stopMember("m1");
            member.startMember("m1", "--bootstrap.closed.path=/");
            member.awaitReady();

            new Visitor(member, "").create("/app");
        }
    }

    @Test
    void possiblyStaleMemberDoesNotAuthorizeMembershipChanges() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3, Visitor.SUPER, "--request.timeout=2s")) {
            Visitor root = Visitor.root(ensemble);
            Visitor ann = root.addUser("ann");
            root.change(mode("/zookeeper", "CLOSED"));
            assertThat(ann.call("RemoveMember", "{'id':'m3'}")).startsWith("NO_AUTH");

            ensemble.stopMember("m2");
            ensemble.stopMember("m3");

            await().atMost(TestEnsemble.LONG)
                    .until(() -> ensemble.status("m1").getLeader().isEmpty());

            assertThat(ann.call("RemoveMember", "{'id':'m3'}")).matches("(?s)(NO_LEADER|REQUEST_TIMEOUT).*");
            await().atMost(TestEnsemble.LONG)
                    .untilAsserted(() -> assertThat(ann.call("GetLoad", "{}")).startsWith("NO_LEADER"));
        }
    }
}
