package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.server.testing.LocalIssuer;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the token options against a real member that requires authentication. */
@Tag("ensemble")
@Timeout(120)
class TokenCommandsTest {
    @TempDir
    static Path directory;

    private static LocalIssuer issuer;
    private static TestEnsemble ensemble;
    private static Commands grove;
    private static Path valid;

    @BeforeAll
    static void start() throws Exception {
        issuer = LocalIssuer.start();
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--jwt.issuers.file=" + issuer.writeIssuersFile(directory),
                "--first.administrator=jwt:local/ann",
                "--authentication.required=true");
        grove = Commands.at("127.0.0.1:" + ensemble.clientPort("m1"));
        String token = issuer.token("ann", List.of(), Duration.ofHours(1));
        valid = Files.writeString(directory.resolve("valid"), "\uFEFF" + token + "\r\n");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
        issuer.close();
    }

    @Test
    void commandsWithAndWithoutASessionSendTheToken() {
        for (String option : List.of("--token-file=" + valid, "--token-command=cat '" + valid + "'")) {
            Commands ann = grove.with(option);
            ann.ok("create", "/a", "text");

            assertThat(ann.ok("whoami")).contains("jwt:local/ann");
            assertThat(ann.ok("get", "/a")).contains("text");
            assertThat(ann.ok("scan", "/")).contains("/a");
            assertThat(ann.ok("members", "list")).contains("m1");
            ann.ok("sessions", "list");
            ann.ok("status");
            ann.ok("rm", "/a");
        }
    }

    @Test
    void identitiesThatMatchNoTokenGetAWarning() throws Exception {
        Commands ann = grove.with("--token-file=" + valid);
        Path policy = Files.writeString(
                directory.resolve("policy.yaml"), "access: {roles: {filed: {members: ['jwt:locl/bob']}}}");
        ann.ok("acl", "set", "/zookeeper", "world:anyone:r,jwt:local/ann:rwcda");
        ann.ok("role", "grant", "team", "/team", "r");
        ann.ok("create", "/listed");

        assertThat(ann.run("role", "bind", "team", "group:local/ops", "jwt:local/bob")
                        .err())
                .isEmpty();
        assertThat(ann.run("role", "bind", "team", "jwt:local/repo:*").err()).contains("* is not a wildcard");
        assertThat(List.of(
                        ann.run("role", "bind", "team", "group:locl/ops"),
                        ann.run("tenant", "add", "misspelt", "--owner=group:locl/ops", "--owner=jwt:local/ann"),
                        ann.run("apply", "-f", policy.toString()),
                        ann.run("acl", "set", "/listed", "jwt:locl/bob:r,jwt:local/ann:rwcda")))
                .allSatisfy(outcome -> {
                    assertThat(outcome.exitCode()).as("%s", outcome).isZero();
                    assertThat(outcome.err()).contains("no issuer named locl, only local");
                });
    }

    @Test
    void errorReportsThatIssuerOmittedCallersGroups() throws Exception {
        Map<String, Object> claims = issuer.claims("bob", List.of(), Duration.ofHours(1));
        claims.remove("groups");
        Commands without =
                grove.with("--token-file=" + Files.writeString(directory.resolve("bob"), issuer.sign(claims)));
        claims.put("_claim_names", Map.of("groups", "src1"));
        Commands omitted =
                grove.with("--token-file=" + Files.writeString(directory.resolve("many"), issuer.sign(claims)));
        Commands ann = grove.with("--token-file=" + valid);
        ann.ok("create", "/private", "--acl=jwt:local/ann:rwcda");

        for (String[] command : new String[][] {{"get", "/private"}, {"set", "/private", "x"}}) {
            assertThat(omitted.run(command).err()).contains("NO_AUTH", "its issuer omitted them");
            assertThat(without.run(command).err()).contains("NO_AUTH").doesNotContain("omitted");
        }
        ann.ok("rm", "/private");
    }

    @Test
    void aTokenWithHundredsOfGroupsWorksWithAndWithoutASession() throws Exception {
        List<String> groups = IntStream.range(0, 600).mapToObj(i -> "g" + i).toList();
        Path file = Files.writeString(directory.resolve("groups"), issuer.token("eve", groups, Duration.ofHours(1)));
        Commands eve = grove.with("--token-file=" + file);
        Commands ann = grove.with("--token-file=" + valid);
        ann.ok("role", "grant", "many", "/of-eve", "r");
        ann.ok(Stream.concat(Stream.of("role", "bind", "many"), groups.stream().map(group -> "group:local/" + group))
                .toArray(String[]::new));

        eve.ok("create", "/of-eve");
        assertThat(eve.ok("whoami")).contains("group:local/g599");
        eve.ok("rm", "/of-eve");
    }

    @Test
    void invalidTokenIsReportedButNotPrinted() throws Exception {
        String expired = issuer.token("ann", List.of(), Duration.ofHours(-1));
        Path file = Files.writeString(directory.resolve("expired"), expired);

        assertRejected("--token-file=" + file, "expired", expired);
        assertRejected("--token-file=" + directory.resolve("none"), "there is no such file", expired);
        assertRejected("--token-file=/dev/zero", "more than 64 KiB", expired);
        assertRejected("--token-command=echo hidden; exit 3", "exited with code 3", "hidden");
        assertRejected("--token-command=echo hidden words", "ASCII without spaces", "hidden");
        assertRejected("--token-command=echo hidden", "AUTH_FAILED", "hidden");
        assertRejected("--token-command=yes hidden", "more than 64 KiB", "hidden");
        assertRejected("--token-command=echo " + "hidden".repeat(7_000), "members accept up to 16384", "hidden");
    }

    private static void assertRejected(String option, String cause, String secret) {
        for (String command : List.of("get", "create")) {
            Commands.Outcome outcome = grove.run(command, "/b", option);

            assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
            assertThat(outcome.err()).contains(cause).doesNotContain(secret).hasLineCount(1);
        }
    }

    @Test
    void hangingTokenCommandIsKilled() throws Exception {
        Path pid = directory.resolve("pid");
        Commands impatient = new Commands(List.of("--timeout=2s", "--servers=127.0.0.1:" + ensemble.clientPort("m1")));

        Commands.Outcome outcome =
                impatient.run("get", "/", "--token-command=echo $$ > '" + pid + "'; exec tail -f /dev/null");

        assertThat(outcome.err()).contains("the token source has not answered");
        long id = Long.parseLong(Files.readString(pid).strip());
        await().until(() -> ProcessHandle.of(id).isEmpty());
    }
}
