package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.api.internal.net.FreePorts;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ChangeAccessResponse;
import io.grove.client.AccessEdit;
import io.grove.client.AccessPolicy;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.Duty;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.UserSecret;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the policy commands and Java API against one member. */
@Timeout(300)
class PolicyCommandsTest {
    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static String address;
    private static Commands stranger;
    private static Commands root;
    private static GroveAdmin admin;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1, TestEnsemble.ANYONE_MAY_NAME);
        address = ensemble.channel("m1").authority();
        stranger = Commands.at(address);
        assertRejected(stranger.run("access", "close", "/early"), 1, "BAD_ARGUMENTS");
        String secret = stranger.ok("user", "add", "root", "-o", "value").strip();
        root = stranger.with("--auth=digest:root:" + secret);
        root.ok("acl", "set", "/zookeeper", "user:root:rwcda,world:anyone:r");
        ClientConfig config = ClientConfig.of(address).withRequestTimeout(TestEnsemble.LONG);
        admin = Grove.admin(config.withCredentials(List.of(Credential.digest("root", secret))));
    }

    @AfterAll
    static void stop() {
        admin.close();
        ensemble.close();
    }

    private static void assertRejected(Outcome outcome, int exitCode, String message) {
        assertThat(outcome.err()).contains(message).doesNotContain("grove-secret-");
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        assertThat(outcome.out()).isEmpty();
    }

    private static Commands withNewSecret(String verb, String user) {
        return stranger.with("--auth=digest:" + user + ":"
                + root.ok("user", verb, user, "-o", "value").strip());
    }

    private String file(String text) throws IOException {
        return "--file=" + Files.writeString(directory.resolve("policy"), text);
    }

    @Test
    void libraryChangesPolicyAtomicallyAndChecksVersion() {
        UserSecret secret = UserSecret.generate();
        Identity user = new Identity("user", "lib");
        long before = admin.policy().join().version();
        long version = admin.changePolicy(
                        List.of(
                                new AccessEdit.AddUser("lib"),
                                new AccessEdit.AddSecret("lib", secret),
                                new AccessEdit.AddRole("lib"),
                                new AccessEdit.Bind("lib", user),
                                new AccessEdit.SetGrant("lib", "/lib", Set.of(Permission.READ)),
                                new AccessEdit.SetDuties("lib", Set.of(Duty.BACKUP)),
                                new AccessEdit.SetMode("/lib", PathMode.CLOSED)),
                        OptionalLong.of(before))
                .join();

        AccessPolicy policy = admin.policy().join();
        assertThat(policy.version()).isEqualTo(version);
        assertThat(policy.users().get("lib")).map(AccessPolicy.Secret::id).containsExactly(secret.id());
        assertThat(policy.roles())
                .containsEntry(
                        "lib",
                        new AccessPolicy.Role(
                                Set.of(user), Map.of("/lib", Set.of(Permission.READ)), Set.of(Duty.BACKUP)));
        assertThat(policy.paths()).containsEntry("/lib", PathMode.CLOSED);
        assertThat(secret.toString()).doesNotContain(secret.text());
        assertThat(admin.checkPermission(Permission.READ, "/lib/a", List.of(user))
                        .join()
                        .isAllowed())
                .isTrue();
        assertThat(admin.checkPermission(Permission.READ, "/lib/a", List.of())
                        .join()
                        .isAllowed())
                .isFalse();
        assertThat(admin.checkDuty(Duty.BACKUP, List.of(user)).join().reason()).contains("the role lib");

        AccessEdit remove = new AccessEdit.RemoveRole("lib");
        assertThatThrownBy(() -> admin.changePolicy(List.of(remove), OptionalLong.of(before))
                        .join())
                .cause()
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.reason()).isEqualTo(Reason.BAD_VERSION));
        assertThatThrownBy(() -> admin.changePolicy(List.of(remove, remove)).join())
                .cause()
                .isInstanceOfSatisfying(
                        GroveException.class, e -> assertThat(e.metadata()).containsEntry("edit", "1"));
        assertThat(admin.policy().join()).isEqualTo(policy);
    }

    @Test
    void pathIsAuditedInReportModeAndEnforcesRolesOnceClosed() {
        Commands ann = withNewSecret("add", "ann");
        stranger.ok("create", "-p", "/app/a", "1");
        root.ok("role", "grant", "app", "/app", "r");
        root.ok("role", "bind", "app", "user:ann");
        root.ok("access", "close", "/app", "--report");
        stranger.ok("get", "/app/a");
        await().atMost(TestEnsemble.LONG)
                .until(() -> root.ok("audit", "/app", "--refused").contains("WOULD_REFUSE"));
        assertThat(root.ok("audit", "/app", "--outcome=WOULD_REFUSE", "--json").lines())
                .hasSize(1);

        root.ok("access", "close", "/app");
        assertRejected(stranger.run("get", "/app/a"), 1, "NO_AUTH");
        assertThat(ann.ok("can-i", "read", "/app/a")).startsWith("yes: the role app grants");
        Outcome no = root.run("can-i", "write", "/app/a", "--as=user:ann", "--json");
        assertThat(no.exitCode()).isEqualTo(8);
        assertThat(no.out()).contains("\"allowed\":false", "/app is a closed path");
        assertRejected(ann.run("can-i", "read", "/app", "--as=user:root"), 1, "NO_AUTH");

        root.ok("role", "duties", "app", "observe,quotas");
        assertThat(ann.ok("role", "list")).containsPattern("app +/app:r +observe quotas +user:ann");
        assertThat(ann.ok("access", "show")).containsPattern("closed .*/app");
        root.ok("role", "duties", "app", "none");
        assertThat(ann.run("can-i", "observe").exitCode()).isEqualTo(8);
        root.ok("role", "unbind", "app", "user:ann");
        assertRejected(ann.run("get", "/app/a"), 1, "NO_AUTH");
        root.ok("role", "revoke", "app", "/app");
        assertRejected(root.run("role", "revoke", "app", "/app"), 1, "has no grant");
        root.ok("role", "remove", "app");
        root.ok("access", "open", "/app");
        stranger.ok("get", "/app/a");
    }

    @Test
    void twoSecretsWorkUntilTheOlderOneIsRetired() {
        Commands first = withNewSecret("add", "ben");
        assertRejected(root.run("user", "retire", "ben"), 1, "no older secret");
        Commands second = withNewSecret("rotate", "ben");
        assertRejected(root.run("user", "rotate", "ben"), 1, "2 secrets");
        assertThat(List.of(first.ok("whoami"), second.ok("whoami"))).allMatch(text -> text.contains("user:ben"));
        assertThat(root.ok("user", "list")).containsPattern("ben +- +\\w{8} \\(\\S+\\) \\w{8} ");

        root.ok("user", "retire", "ben");
        assertRejected(first.run("whoami"), 1, "AUTH_FAILED");
        second.ok("whoami");
        root.ok("user", "remove", "ben");
        assertRejected(second.run("whoami"), 1, "AUTH_FAILED");
    }

    @Test
    void filesOfSecretsArePrivateNeverOverwrittenAndGoneAfterARejection() throws Exception {
        String into = "--folder=" + directory;
        assertRejected(root.run("user", "add", "cy", "root", into), 1, "NODE_EXISTS");
        assertThat(directory).isEmptyDirectory();
        root.ok("user", "add", "cy", into);
        assertRejected(root.run("user", "rotate", "cy", into), 2, "never overwritten");

        Path file = directory.resolve("cy.auth");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(stranger.ok("whoami", "--auth-file=" + file)).contains("user:cy");
    }

    @Test
    void secretIsPrintedWhenResponseIsLost() throws Exception {
        // This server passes the change on to the member, and then fails as a broken connection does.
        AtomicInteger calls = new AtomicInteger();
        Server lossy = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new AccessServiceGrpc.AccessServiceImplBase() {
                    @Override
                    public void changeAccess(ChangeAccessRequest request, StreamObserver<ChangeAccessResponse> out) {
                        calls.incrementAndGet();
                        String hash = HexFormat.of()
                                .formatHex(request.getEdits(1)
                                        .getAddSecret()
                                        .getSha256()
                                        .toByteArray());
                        admin.changePolicy(
                                        List.of(new AccessEdit.AddUser("lost"), new AccessEdit.AddSecret("lost", hash)))
                                .join();
                        out.onError(Status.UNAVAILABLE.asException());
                    }
                })
                .build()
                .start();
        try {
            Outcome outcome = Commands.at("127.0.0.1:" + lossy.getPort()).run("user", "add", "lost", "-o", "value");

            assertThat(outcome.exitCode()).isEqualTo(3);
            assertThat(outcome.err()).contains("OUTCOME_UNKNOWN", "keep the secrets");
            assertThat(calls).hasValue(1);
            assertThat(stranger.ok(
                            "whoami", "--auth=digest:lost:" + outcome.out().strip()))
                    .contains("user:lost");
        } finally {
            lossy.shutdownNow().awaitTermination();
        }
    }

    @Test
    void policyChangeSkipsUnreachableMember() {
        Commands twice = new Commands(root.options().stream()
                .map(option -> option.replace("--servers=", "--servers=127.0.0.1:" + FreePorts.next() + ","))
                .toList());
        for (int i = 0; i < 8; i++) {
            twice.ok("role", "duties", "passing", "none");
        }
    }

    @Test
    void applyMakesPolicyMatchFileAndShowPrintsApplicableFile() throws Exception {
        String yaml = root.ok("access", "show", "-o", "yaml");
        String json = root.ok("access", "show", "--json");
        String more = file("\uFEFF" + """
                access:
                  users: [dee]
                  reported: /d
                  roles:
                    d: {members: ['user:dee'], grants: {/d: rw}, duties: backup}
                """.replace("\n", "\r\n"));
        List<String> changes = List.of(
                "+ user dee",
                "+ role d",
                "+ role d  grant /d  rw",
                "+ role d  duties  backup",
                "+ role d  member user:dee",
                "+ path /d  reported");
        assertThat(root.ok("apply", more, "--dry-run").lines()).isEqualTo(changes);
        assertThat(root.ok("access", "show", "--json")).isEqualTo(json);
        assertThat(root.ok("apply", more).lines()).isEqualTo(changes);
        assertThat(root.ok("apply", more)).isEmpty();

        assertThat(root.ok("apply", file("access: {closed: [/d], roles: {d: {grants: {/d: r}}}}"))
                        .lines())
                .containsExactly(
                        "~ role d  grant /d  rw -> r",
                        "- role d  duties  backup",
                        "- role d  member user:dee",
                        "~ path /d  reported -> closed");
        assertThat(root.ok("apply", file("access: {reported: []}"), "--prune")).isEmpty();
        assertThat(root.ok("apply", file(json))).isEmpty();
        assertThat(root.ok("apply", file(yaml), "--prune").lines())
                .containsExactly("- path /d  closed", "- role d", "- user dee");
        assertThat(root.ok("access", "show", "--json")).isEqualTo(json);

        assertRejected(
                root.run("apply", file("access: {roles: {d: {members: 'user:typo'}}}"), "--dry-run"),
                1,
                "no user typo");
        assertRejected(root.run("apply", file("access: {users: []}"), "--prune"), 1, "BAD_ARGUMENTS");
    }

    @Test
    void observerDryRunTreatsRedactedHashAsMatchingTheFile() throws Exception {
        Commands eve = withNewSecret("add", "eve");
        String role =
                "access: {roles: {e: {duties: observe, members: ['user:eve', 'digest:%s:" + "A".repeat(27) + "=']}}}";
        root.ok("apply", file(role.formatted("old")));

        Outcome same = eve.run("apply", file(role.formatted("old")), "--dry-run");
        assertThat(same.out()).isEmpty();
        assertThat(same.err()).contains("hashes");
        assertThat(eve.ok("apply", file(role.formatted("new")), "--dry-run").lines())
                .hasSize(2);
        assertRejected(eve.run("apply", file(role.formatted("old"))), 1, "NO_AUTH");
    }

    @Test
    void aFileWithTooManyDifferencesIsRejectedAlreadyInADryRun() throws Exception {
        String users = file("access: {users: "
                + IntStream.range(0, 10_001).mapToObj(i -> "u" + i).toList() + "}");

        assertRejected(root.run("apply", users, "--dry-run"), 1, "10001 edits");
        assertRejected(root.run("apply", users), 1, "several files");
    }

    @Test
    void openingTheLastClosedPathMakesNobodyAnAdministrator() throws Exception {
        try (TestEnsemble other = TestEnsemble.start(directory.resolve("other"), 1)) {
            Commands anyone = Commands.at(other.channel("m1").authority());
            Commands operator = anyone.with("--auth-file=" + other.operatorFile("m1"));
            Commands boss = anyone.with("--auth=digest:boss:"
                    + operator.ok("user", "add", "boss", "-o", "value").strip());
            String closed = file("access: {closed: /, roles: {a: {members: 'user:boss', grants: {/: rwcda}}}}");
            for (String[] change :
                    List.of(new String[] {"access", "open", "/"}, new String[] {"access", "close", "/", "--report"})) {
                operator.ok("apply", closed);
                boss.ok(change);
                assertRejected(anyone.run("role", "bind", "a", "ip:127.0.0.1"), 1, "operator.auth");
            }
        }
    }

    @Test
    void invalidArgumentsAreRejectedWithoutEchoingSecret() {
        String secret = UserSecret.generate().text();
        assertRejected(root.run("user", "add", secret), 2, "a secret was given");
        assertRejected(root.run("user", "add", "../up"), 2, "a name has");
        assertRejected(root.run("user", "add", "a", "a"), 2, "twice");
        assertRejected(root.run("user", "retire", "root", secret), 2, "hexadecimal");
        assertRejected(root.run("role", "bind", "r", "digest:ann:" + secret), 2, "a secret was given");
        assertRejected(root.run("role", "bind", "r", "ann"), 2, "user:NAME");
        assertRejected(root.run("role", "bind", "r", "x509:CN = a, O = b"), 1, "x509:CN=a,O=b");
        String credential = "digest:ann:" + secret;
        assertRejected(stranger.run("get", "/", "--aut=" + credential), 2, "did you mean '--auth'");
        assertRejected(stranger.run("get", "/", credential), 2, "argument 3 is unexpected");
        assertRejected(stranger.run("get", "/", "--auth-file", credential), 2, "not a credential");
        assertRejected(stranger.run("get", secret, "--json"), 1, "BAD_ARGUMENTS");
        for (String form : List.of("", "ann:", "user:ann:", "digest:")) {
            assertRejected(stranger.run("get", "/", "--auth", form + secret), 2, "digest:NAME:SECRET");
        }
        assertRejected(root.run("role", "bind", "missing", "user:root"), 1, "no role missing");
        assertRejected(root.run("role", "grant", "r", "/a", "read"), 2, "letters");
        assertRejected(root.run("role", "grant", "r", "a", "r"), 1, "BAD_ARGUMENTS");
        assertRejected(root.run("role", "duties", "r", "unknown"), 2, "the duties are");
        assertRejected(root.run("can-i", "read"), 2, "with a path");
        assertRejected(root.run("create", "/typo", "--acl=digest:ann:her-password:rwcda"), 2, "not the password");
    }

    @Test
    void recursiveAclSetReportsUnchangedZnodes() {
        stranger.ok("create", "-p", "/lists/a/b");
        stranger.ok("create", "/lists/fixed", "--acl=world:anyone:r");

        Outcome outcome = stranger.run("acl", "set", "-r", "/lists", "user:root:rwcda");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.out()).contains("3 znodes");
        assertThat(outcome.err()).contains("/lists/fixed is unchanged");
        assertThat(root.ok("acl", "get", "/lists/a/b")).contains("user:root").doesNotContain("world");
    }

    @Test
    void backupIncludesPolicyAndExportWarnsThatPolicyIsOmitted() {
        Commands local = new Commands(List.of());
        String backup = directory.resolve("backup").toString();
        root.ok("backup", backup);

        assertThat(local.ok("snapshot", "inspect", backup, "--json"))
                .contains("\"users\":" + admin.policy().join().users().size() + ",");
        Outcome export = local.run(
                "export",
                backup,
                "--zookeeper=" + directory.resolve("zookeeper"),
                "--allow-exposure",
                "--allow-incomplete");
        assertThat(export.exitCode()).as("%s", export).isZero();
        assertThat(export.err()).contains("lacks the policy");
        assertThat(export.out()).contains("name user: or jwt:");
    }
}
