package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.GroveCli;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.server.testing.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the session, identity, ACL and quota commands against a real member. */
@Tag("ensemble")
@Timeout(120)
class AdministrationTest {
    private static final String ROOT = "--auth=digest:super:admin";

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static String servers;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 1, "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        servers = "127.0.0.1:" + ensemble.clientPort("m1");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    /** A command's exit code and output. */
    private record Outcome(int exitCode, String out, String err) {}

    private static Outcome grove(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--servers=" + servers);
        return run(GroveCli.commandLine(), all.toArray(String[]::new));
    }

    private static Outcome run(CommandLine line, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return new Outcome(line.execute(arguments), out.toString(), err.toString());
    }

    private static String ok(String... arguments) {
        Outcome outcome = grove(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.out();
    }

    @Test
    void subtreeTooLargeForOneRequestIsDeletedInParts() throws Exception {
        try (GroveClient client = Grove.connect(ClientConfig.of(servers))) {
            client.blocking().create("/large", null, CreateOptions.persistent());
            for (int i = 0; i < 11; i++) {
                String directory = "/large/" + i;
                List<Operation> operations = new ArrayList<>();
                operations.add(Operation.create(directory, null, CreateOptions.persistent()));
                for (int j = 0; j < 1_000; j++) {
                    operations.add(Operation.create(directory + "/" + j, null, CreateOptions.persistent()));
                }
                client.blocking().commit(operations);
            }
        }

        assertThat(grove("rm", "-r", "/large").err())
                .contains("NOT_EMPTY", "/large", "11012 znodes", "at most 10000", "--in-parts");
        assertThat(grove("rm", "-r", "--in-parts", "--version", "7", "/large").err())
                .contains("BAD_VERSION", "is 0, not 7");
        assertThat(grove("rm", "-r", "--in-parts", "/").err()).contains("BAD_ARGUMENTS");

        assertThat(ok("rm", "-r", "--in-parts", "/large")).isEqualToIgnoringNewLines("deleted 11012");
        assertThat(ok("ls", "/")).doesNotContain("large").contains("zookeeper");
    }

    @Test
    void topNamesWhoCausesTheLoad() throws Exception {
        ClientConfig config = ClientConfig.of(servers)
                .withClientName("greedy")
                .withCredentials(List.of(Credential.parse("digest:ann:secret")));
        try (GroveClient client = Grove.connect(config)) {
            client.blocking().create("/hot", null, CreateOptions.persistent());
            for (int i = 0; i < 300; i++) {
                client.blocking().exists("/hot");
            }
            String id = Long.toString(client.session().orElseThrow().id());

            assertThat(ok("top", "--once"))
                    .contains(" requests/s at 1 member", "CLIENT", "PATH", "OPERATION")
                    .containsPattern("(?m) 127.0.0.1 +digest:ann +" + id + " greedy$")
                    .containsPattern("(?m) /hot$")
                    .containsPattern("(?m) exists$");
            assertThat(ok("top", "--json", "--limit=1"))
                    .containsPattern("\\{\"kind\":\"path\",\"name\":\"/hot\",.*\"part\":(0\\.[5-9]|1\\.0)");
            assertThat(ok("top", "--once", "--writes"))
                    .contains("READS/S", "WRITES/S", " create")
                    .doesNotContain("exists");
            assertThat(grove("top", "--limit=0").exitCode()).isEqualTo(2);
        }
    }

    @Test
    void aWrongPortIsExplained() {
        assertThat(Commands.at("127.0.0.1:" + ensemble.peerPort("m1"))
                        .run("get", "/")
                        .err())
                .contains("client port")
                .doesNotContain("Method not found");
    }

    @Test
    void auditShowsWhoDeletedZnode() {
        ok("create", "-p", "/audited/x", "v1", "--auth=digest:ann:secret");
        ok("rm", "-r", "/audited", "--auth=digest:ben:secret");

        assertThat(ok("audit", "/audited/x", ROOT).lines())
                .hasSize(3)
                .last(as(STRING))
                .matches("20.*Z +\\d+ +digest:ben 127.0.0.1 .* delete_tree +/audited +OK");
        assertThat(ok("audit", "--user=ann", "--since=1h", "--operation=create", "--json", ROOT))
                .contains("\"paths\":[\"/audited\", \"/audited/x\"]", "\"users\":[\"digest:ann\"]")
                .doesNotContain("ben");
        assertThat(ok("audit", "/audited", "--until=1h", ROOT)).hasLineCount(1);
        assertThat(grove("audit", "--since=01/02/2026").err()).contains("day and month is ambiguous");

        Outcome ofDirectory = run(GroveCli.commandLine(), "audit", "/audited", "--data=" + ensemble.directory("m1"));
        assertThat(ofDirectory.out()).contains("digest:ben", "delete_tree");
    }

    @Test
    void aCredentialThatNeedsASessionIsAUsageError() {
        for (String command : List.of("audit", "top")) {
            Outcome outcome = grove(command, "--auth=x-token:abc");
            assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(2);
            assertThat(outcome.err()).contains("scheme digest");
        }
    }

    @Test
    void theDoctorFindsNothing() {
        Outcome outcome = grove("doctor");
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err())
                .startsWith("grove: the health checks pass for 1 member")
                .contains("unmet production checks", "peer and Raft ports", "no backups");
        assertThat(ok("doctor", "--json")).isEmpty();
    }

    @Test
    void anOpenEnsembleFailsTheProductionChecks() {
        Outcome outcome = grove("doctor", "--production", "--json");
        assertThat(outcome.exitCode()).isEqualTo(5);
        assertThat(outcome.out()).contains("\"finding\":\"GroveOpenPort\"", "\"finding\":\"GroveNoBackups\"");
    }

    @Test
    void aCredentialThatNeedsASessionChangesNoExitCodeOfTheDoctor() {
        Outcome outcome = grove("doctor", "--auth=x-token:abc");
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        assertThat(outcome.err()).contains("not checked", "scheme digest");
    }

    @Test
    void sessionsAreListedAndKilled() throws Exception {
        ClientConfig config = ClientConfig.of(servers).withClientName("billing").withLabels(Map.of("zone", "b"));
        try (GroveClient client = Grove.connect(config)) {
            client.blocking().create("/billing", null, CreateOptions.ephemeral());
            String id = Long.toString(client.session().orElseThrow().id());

            assertThat(ok("sessions", "list", ROOT))
                    .contains("SESSION", "billing", "{zone=b}")
                    .doesNotContain("TENANT");
            assertThat(ok("sessions", "list", "--json", ROOT))
                    .contains("{\"session\":" + id + ",\"client_name\":\"billing\",\"labels\":{\"zone\":\"b\"},"
                            + "\"timeout_ms\":10000,\"ephemerals\":1,\"attach_epoch\":1,"
                            + "\"connected_here\":true,\"tenant\":\"\",\"address\":\"127.0.0.1\",\"user\":\"\"}");
            assertThat(ok("sessions", "ephemerals", id, ROOT)).isEqualToIgnoringNewLines("/billing");

            ok("sessions", "kill", "--now", id, ROOT);
            assertThat(grove("sessions", "kill", id, ROOT))
                    .satisfies(again -> assertThat(again.exitCode()).isEqualTo(1))
                    .satisfies(again -> assertThat(again.err()).startsWith("grove: SESSION_EXPIRED"));
            assertThat(grove("get", "/billing").exitCode()).isEqualTo(1);
        }
    }

    @Test
    void authOptionAuthenticatesIdentities() {
        assertThat(ok("whoami")).isEqualToIgnoringNewLines("ip:127.0.0.1");
        assertThat(ok("whoami", ROOT).lines())
                .contains("ip:127.0.0.1", "digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=")
                .anyMatch(line -> line.startsWith("super:"));
        assertThat(grove("whoami", "--auth=x-unknown:proof").err()).startsWith("grove: AUTH_FAILED");
    }

    @Test
    void aclsAreSetAndEnforced() {
        ok("create", "/secret", "x");
        ok("acl", "set", "/secret", "auth::rwcda", "--auth=digest:ann:secret");

        assertThat(grove("get", "/secret").err()).startsWith("grove: NO_AUTH");
        assertThat(ok("get", "/secret", "--auth=digest:ann:secret")).startsWith("x");
        assertThat(ok("acl", "get", "/secret", ROOT)).contains("digest:ann:");
        assertThat(grove("acl", "set", "/secret", "x-unknown:ann:r", ROOT).err())
                .startsWith("grove: INVALID_ACL");
    }

    @Test
    void quotasAreEnforced() {
        ok("create", "/limited");
        ok("quota", "set", "/limited", "--count=2", "--soft-count=1");
        ok("create", "/limited/a");

        assertThat(grove("create", "/limited/b").err()).startsWith("grove: QUOTA_EXCEEDED");
        assertThat(ok("quota", "ls", ROOT)).contains("/limited");
        ok("quota", "rm", "/limited");
        ok("create", "/limited/b");
    }

    @Test
    void ensembleConfigIsReadableAsZnode() {
        // The leader writes this znode at its first check, a few hundred milliseconds after its election.
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(
                        () -> assertThat(ok("get", "/zookeeper/config")).contains("server.m1=127.0.0.1:", "version="));
    }
}
