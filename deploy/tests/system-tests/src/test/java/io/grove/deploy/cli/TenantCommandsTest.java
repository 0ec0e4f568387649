package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.Grove;
import io.grove.client.AccessEdit;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.Identity;
import io.grove.client.Tenant;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tenant commands, policy files and metrics against one member. */
@Timeout(300)
class TenantCommandsTest {
    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static Commands stranger;
    private static Commands root;
    private static GroveAdmin admin;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1, TestEnsemble.ANYONE_MAY_NAME);
        String address = ensemble.channel("m1").authority();
        stranger = Commands.at(address);
        String secret = stranger.ok("user", "add", "root", "-o", "value").strip();
        root = stranger.with("--auth=digest:root:" + secret);
        root.ok("acl", "set", "/zookeeper", "user:root:rwcda,world:anyone:r");
        ClientConfig config = ClientConfig.of(address).withRequestTimeout(TestEnsemble.LONG);
        admin = Grove.admin(config.withCredentials(List.of(Credential.digest("root", secret))));
    }

    @AfterEach
    void removeTenants() {
        admin.policy().join().tenants().keySet().forEach(name -> root.ok("tenant", "remove", name));
    }

    @AfterAll
    static void stop() {
        admin.close();
        ensemble.close();
    }

    private static void assertRejected(Outcome outcome, int exitCode, String message) {
        assertThat(outcome.err()).contains(message);
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        assertThat(outcome.out()).isEmpty();
    }

    private static String[] words(String line) {
        return line.split(" ", -1);
    }

    /** Adds a tenant, and returns a command runner authenticated as its owner. */
    private static Commands add(String name, String limits) {
        String secret = root.ok(words("tenant add " + name + " --owner user:" + name + " -o value " + limits));
        return stranger.with("--auth=digest:" + name + ":" + secret.strip());
    }

    private static Tenant tenant(String name) {
        return admin.policy().join().tenants().get(name);
    }

    private String file(String text) throws IOException {
        return "--file=" + Files.writeString(directory.resolve("policy"), text);
    }

    private static String metrics() throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + ensemble.server("m1").adminPort() + "/metrics");
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Creates an open root with one child that has this ACL, and returns the standard error of adopting the root. */
    private static String adopt(String name, String acl, String owner) {
        root.ok("create", "/" + name + "/config", "--parents");
        root.ok("acl", "set", "/" + name + "/config", acl);
        Outcome added = root.run("tenant", "add", name, "--owner", owner);
        assertThat(added.exitCode()).as("%s", added).isZero();
        return added.err();
    }

    @Test
    void tenantAddPrintsTheCommandThatKeepsAnApplicationWorking() {
        Identity jobs = Identity.digest("jobs", "password");
        Commands application = stranger.with("--auth=digest:jobs:password");
        String bind = "role bind jobs.owner " + jobs;

        assertThat(adopt("jobs", jobs + ":rwcda,user:root:ra", "user:jobs"))
                .contains("the ACL of /jobs/config names " + jobs, "grove " + bind + "\n");

        assertRejected(application.run("set", "/jobs/config", "1"), 1, "NO_AUTH");
        root.ok(words(bind));
        application.ok("set", "/jobs/config", "1");
    }

    @Test
    void tenantAddWarnsAboutAclsThatTheAdministratorCannotFullyRead() {
        Identity other = Identity.digest("other", "password");

        assertThat(adopt("masked", other + ":rwcda,world:anyone:r", "user:masked"))
                .contains("grove role bind masked.owner digest:other:HASH", "grove whoami");
        assertThat(adopt("unread", other + ":rwcda", "user:unread"))
                .contains("the ACL of /unread/config", "grove role bind unread.owner IDENTITY", "grove whoami")
                .contains("you cannot read /unread/config");
    }

    @Test
    void tenantAddWarnsAboutOtherSchemesAndMakesNoReaderAnOwner() {
        assertThat(adopt("kafka", "sasl:kafka:rwcda,x509:CN=a b:w,world:anyone:r", "user:kafka"))
                .contains("grove role bind kafka.owner sasl:kafka", "grove role bind kafka.owner 'x509:CN=a b'");
        assertThat(adopt("solr", "sasl:viewer:r,user:root:ra", "user:root")).doesNotContain("warning");
        assertThat(adopt("search", "sasl:viewer:r,user:root:ra", "user:search"))
                .contains("grove role grant search.readers /search r && grove role bind search.readers sasl:viewer")
                .doesNotContain("search.owner sasl:viewer");
    }

    @Test
    void tenantAddIsSilentAboutAclsThatAdmitTheOwner() {
        String own = Identity.digest("own", "password").toString();

        assertThat(List.of(
                        adopt("public", "world:anyone:rwcda,sasl:other:rwcda", "user:public"),
                        adopt("network", "ip:127.0.0.0/8:rwcda", "user:network"),
                        adopt("private", own + ":rwcda", own),
                        adopt("readable", own + ":rwcda,world:anyone:r", own),
                        root.run("tenant", "add", "new", "--owner", "user:new").err()))
                .noneMatch(err -> err.contains("the ACL"));
    }

    @Test
    void tenantAddChecksOnlyASampleOfALargeTree() {
        root.ok("create", "/large/queue", "--parents");
        root.ok("create", "/large/state/last", "--parents");
        root.ok("acl", "set", "/large/state/last", "sasl:large:rwcda,world:anyone:r");
        try (GroveClient client =
                Grove.connect(ClientConfig.of(ensemble.channel("m1").authority()))) {
            IntStream.range(0, 1_100)
                    .mapToObj(i -> client.create("/large/queue/" + i, new byte[0]))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(root.run("tenant", "add", "large").err())
                .contains("checked the ACLs of only 104 znodes", "grove role bind large.owner sasl:large");
    }

    @Test
    void writeBeyondByteOrZnodeLimitIsRejected() {
        Commands small = add("small", "--znodes 1 --bytes 100");

        assertRejected(small.run("create", "/small/a"), 1, "the tenant small may have 1 znodes");
        assertRejected(small.run("set", "/small", "x".repeat(200)), 1, "the tenant small may have 100 bytes");
    }

    @Test
    void aZooKeeperClientOfAFullTenantGetsAnErrorThatAllVersionsKnow() throws Exception {
        root.ok(words("tenant add old --znodes 1 --bytes 100 --owner world:anyone"));
        Op create = Op.create("/old/a", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + ensemble.zookeeperPort("m1"), 30_000, event -> {});
        try {
            assertThatThrownBy(() -> client.setData("/old", new byte[200], -1))
                    .isInstanceOf(KeeperException.BadArgumentsException.class);
            assertThatThrownBy(() -> client.multi(List.of(Op.check("/old", -1), create)))
                    .isInstanceOf(KeeperException.BadArgumentsException.class);
        } finally {
            client.close();
        }
    }

    @Test
    void writeBeyondTenantSessionLimitFailsButSessionSurvives() throws Exception {
        root.ok(words("tenant add full --sessions 1 --owner world:anyone"));
        ClientConfig config = ClientConfig.of(ensemble.channel("m1").authority());
        try (GroveClient first = Grove.connect(config);
                GroveClient second = Grove.connect(config)) {
            first.set("/full", new byte[1]).join();

            assertThatThrownBy(() -> second.set("/full", new byte[2]).join())
                    .cause()
                    .isInstanceOfSatisfying(GroveException.class, rejection -> {
                        assertThat(rejection.reason()).isEqualTo(GroveException.Reason.OVERLOADED);
                        assertThat(rejection.metadata()).containsEntry("limited_by", "tenant_sessions");
                    });
            root.ok(words("tenant set full --sessions 2"));
            second.set("/full", new byte[2]).join();
        }
    }

    @Test
    void tenantAddCreatesTenantWhoseOwnerSeesOnlyItsUsage() throws IOException {
        Commands billing = add("billing", "--bytes 200MiB --requests 5000/s");
        root.ok("tenant", "add", "other");

        billing.ok("create", "/billing/a", "x".repeat(2048));

        assertRejected(stranger.run("get", "/billing/a"), 1, "NO_AUTH");
        assertRejected(stranger.run("tenant", "list"), 1, "NO_AUTH");
        assertRejected(billing.run("tenant", "show", "other"), 1, "NO_NODE");
        assertRejected(billing.run(words("tenant set billing --bytes none")), 1, "NO_AUTH");
        assertThat(root.ok("tenant", "list", "-o", "value").lines()).containsExactly("billing", "other");
        assertThat(billing.ok("tenant", "list"))
                .containsPattern("billing +2(\\.\\d)?KiB of 200MiB +2 .* of 5000 .* /billing")
                .doesNotContain("other");
        assertThat(billing.ok("tenant", "show", "billing")).contains("/billing (closed)", "user:billing", "m1");
        assertThat(billing.ok("tenant", "show", "billing", "-o", "json"))
                .contains("\"limits\":{\"bytes\":209715200,\"requests\":5000}", "\"znodes\":2");
        assertThat(metrics())
                .contains("grove_tenant_use{resource=\"znodes\",tenant=\"billing\"} 2\n")
                .contains("grove_tenant_limit{resource=\"bytes\",tenant=\"billing\"} 209715200\n")
                .containsPattern("grove_tenant_requests_total\\{tenant=\"billing\"} [1-9]")
                .doesNotContain("grove_tenant_limit{resource=\"znodes\"");

        assertThat(root.run("tenant", "remove", "billing").err()).contains("/billing is closed");
        assertRejected(billing.run("get", "/billing/a"), 1, "NO_AUTH");
        assertThat(metrics()).doesNotContain("tenant=\"billing\"").contains("tenant=\"other\"");
        root.ok("tenant", "remove", "other", "--open");
        stranger.ok("stat", "/other");
    }

    @Test
    void limitsThatTheEnsembleCannotHoldGetAWarning() throws IOException {
        assertThat(root.run(words("tenant add big --bytes 1MiB --sessions 60000"))
                        .err())
                .doesNotContain("warning");

        assertThat(root.run(words("tenant add next --sessions 60000")).err())
                .contains("warning", "120000", "sessions.max is 100000");
        assertThat(root.run(words("tenant set big --znodes 1000000000")).err()).contains("state.bytes.max");
        Outcome applied = root.run("apply", "--prune", file("access: {tenants: {big: {bytes: 1000GiB}}}"));
        assertThat(applied.exitCode()).isZero();
        assertThat(applied.err()).contains("state.bytes.max").doesNotContain("sessions.max");
    }

    @Test
    void adoptingSubtreeReportsExistingZnodesAndRoles() {
        root.ok("create", "/kafka");
        root.ok("create", "/kafka/a");
        root.ok(words("role grant mq.readers /kafka/a r"));
        root.ok(words("role grant mq.wide /kafka2 r"));

        Outcome added = root.run(words("tenant add mq --root /kafka/ --owner sasl:kafka --znodes 1 --report"));

        assertThat(added.exitCode()).as("%s", added).isZero();
        assertThat(added.err())
                .contains("znodes: 2", "exceeds its limit on znodes, with 2 of 1", "existing roles: mq.readers")
                .doesNotContain("mq.wide");
        stranger.ok("get", "/kafka/a");
        root.ok("tenant", "remove", "mq");
        assertThat(admin.policy().join().roles()).containsKey("mq.wide").doesNotContainKey("mq.readers");
    }

    @Test
    void setChangesOnlyWhatIsNamed() {
        Commands first = add("shop", "--bytes 1.5GB --watches 10k --requests 100 --burst 500");

        root.ok(words("tenant set shop --sessions 7 --watches none"));
        assertThat(tenant("shop").limits()).isEqualTo(new Tenant.Limits(1_500_000_000, 0, 7, 0, 100, 500));
        first.ok("tenant", "list");
        root.ok(words("tenant set shop --requests none --owner sasl:ann"));

        assertThat(tenant("shop").limits()).isEqualTo(new Tenant.Limits(1_500_000_000, 0, 7, 0, 0, 0));
        assertRejected(first.run("tenant", "list"), 1, "NO_AUTH");
    }

    @Test
    void aRejectedCommandChangesNothing() {
        root.ok("tenant", "add", "outer");
        root.ok(words("role duties ops.owner backup"));
        long version = admin.policy().join().version();

        assertRejected(root.run(words("tenant add outer")), 1, "NODE_EXISTS");
        assertRejected(
                root.run(words("tenant add inner --root /outer/in --owner user:new")), 1, "within the tenant outer");
        assertRejected(root.run(words("tenant add ops --owner user:new")), 1, "grants permissions outside");
        assertRejected(root.run(words("tenant add a.b")), 2, "1 to 40");
        assertRejected(root.run(words("tenant add a --bytes 0")), 2, "'none'");
        assertRejected(root.run(words("tenant add a --burst 5")), 2, "needs a limit on requests");
        assertRejected(root.run(words("tenant set outer")), 2, "at least one");
        assertRejected(root.run(words("tenant set nobody --bytes 1k")), 1, "NO_NODE");
        assertThat(admin.policy().join().version()).isEqualTo(version);
    }

    @Test
    void commandsAtTheSameTimeAllSucceed() {
        IntStream.range(0, 6).parallel().forEach(i -> root.ok("tenant", "add", "parallel" + i));

        assertThat(admin.tenants().join()).hasSize(6);
    }

    @Test
    void aFileDescribesTenantsAndTheExportChangesNothing() throws IOException {
        String file =
                file("access: {users: [web], tenants: {web: {owners: ['user:web'], bytes: 2MiB}, db: {root: /d/b}}}");

        assertThat(root.ok("apply", file, "--dry-run")).contains("+ tenant web  root /web, bytes 2MiB");
        assertThat(admin.tenants().join()).isEmpty();
        root.ok("apply", file);

        assertThat(root.ok("apply", file)).isEmpty();
        assertThat(root.ok("can-i", "create", "/web/a", "--as", "user:web")).contains("web.owner");
        assertRejected(stranger.run("get", "/d/b"), 1, "NO_AUTH");
        for (String format : List.of("yaml", "json")) {
            String export = root.ok("access", "show", "-o", format);
            assertThat(export).contains("2MiB");
            assertThat(root.ok("apply", "--prune", file(export))).isEmpty();
        }
        assertRejected(root.run("apply", file("access: {tenants: {db: }}")), 1, "never changes");
        assertThat(root.ok("apply", "--prune", file("access: {tenants: {web: {znodes: 5}}}"))
                        .lines())
                .containsExactly(
                        "- tenant db  root /d/b",
                        "~ tenant web  root /web, bytes 2MiB -> root /web, znodes 5",
                        "- role db.owner");
    }

    @Test
    void noFileUnfreezesATenantOrPrunesItByOmission() throws IOException {
        String older = root.ok("access", "show", "-o", "yaml");
        Commands owner = add("cold", "--znodes 9");
        owner.ok(words("role grant cold.readers /cold r"));
        admin.changePolicy(List.of(new AccessEdit.SetTenant(tenant("cold").withFrozen(true))))
                .join();

        Outcome applied = root.run("apply", "--prune", file(older));
        root.ok("apply", file("access: {tenants: {cold: {znodes: 10}}}"));
        root.ok(words("tenant set cold --sessions 5"));

        assertThat(applied).extracting(Outcome::exitCode, Outcome::out).containsExactly(0, "");
        assertThat(applied.err()).contains("the tenants stay");
        assertRejected(root.run("apply", "--prune", file("access: {tenants: {}}")), 1, "frozen");
        assertThat(owner.ok("tenant", "list")).contains("cold (frozen)");
    }

    @Test
    void anOwnerAppliesTheRolesOfItsTenant() throws IOException {
        Commands owner = add("team", "--znodes 9");
        String roles = "access: {roles: {team.readers: {members: ['user:root'], grants: {/team/a: r}}}}";

        assertThat(owner.run("apply", "--prune", file(roles)))
                .extracting(Outcome::exitCode, Outcome::err)
                .containsExactly(0, "");

        assertThat(owner.ok("role", "list", "-o", "value").lines()).containsExactly("team.owner", "team.readers");
        assertThat(owner.ok("apply", "--prune", file(owner.ok("access", "show", "-o", "yaml"))))
                .isEmpty();
        assertRejected(owner.run("apply", file(roles.replace("/team/a", "/"))), 1, "NO_AUTH");
        assertRejected(owner.run("apply", file("access: {tenants: {team: }}")), 1, "NO_AUTH");
        assertThat(owner.ok("apply", "--prune", file("access: {roles: {}}")).lines())
                .containsExactly("- role team.readers");
    }
}
