package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.GroveCli;
import io.grove.cli.subtree.Exposure;
import io.grove.cli.tenant.TenantMover;
import io.grove.cli.tenant.TenantMover.Options;
import io.grove.client.AccessEdit;
import io.grove.client.Acl;
import io.grove.client.AclOptions;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.GroveAdmin;
import io.grove.client.GroveClient;
import io.grove.client.Identity;
import io.grove.client.PathMode;
import io.grove.client.Permission;
import io.grove.client.Quota;
import io.grove.client.ReadOptions;
import io.grove.client.SessionState;
import io.grove.client.Stat;
import io.grove.client.Tenant;
import io.grove.client.UserSecret;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.recipe.DistributedLock;
import io.grove.machine.Invariants;
import io.grove.machine.MachineState;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.SnapshotReader;
import io.grove.tools.GroveMain;
import io.grove.tools.snapshot.SnapshotCommand;
import io.grove.tree.ZnodePath;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tenants move between two real ensembles. */
@Tag("ensemble")
@Timeout(180)
class TenantMoveTest {
    private static final String SUPERUSER = "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=";
    private static final String AUTH = "digest:super:admin";
    private static final UserSecret SECRET = UserSecret.generate();
    private static final Tenant.Limits LIMITS = new Tenant.Limits(1 << 24, 5_000, 20, 100, 0, 0);
    private static final CreateOptions PLAIN = CreateOptions.persistent();
    private static final Exposure.Consent NO_EXPOSURE = new Exposure.Consent(false, _ -> {});
    private static final Options STRICT = new Options(false, false, omission -> {}, NO_EXPOSURE);

    @TempDir
    static Path directory;

    private static Site source;
    private static Site destination;

    private record Site(TestEnsemble members, String servers, ClientConfig config, GroveClient root, GroveAdmin admin) {
        static Site start(String name, int size) throws Exception {
            TestEnsemble members = TestEnsemble.start(directory.resolve(name), size, SUPERUSER);
            String servers = "127.0.0.1:" + members.clientPort("m1");
            ClientConfig config = ClientConfig.of(servers).withCredentials(List.of(Credential.parse(AUTH)));
            Site site = new Site(members, servers, config, Grove.connect(config), Grove.admin(config));
            site.tree().setAcl("/zookeeper", Acl.readOnly(), AclOptions.any());
            return site;
        }

        BlockingGrove tree() {
            return root.blocking();
        }

        GroveClient connect(String user) {
            return Grove.connect(ClientConfig.of(servers)
                    .withSessionTimeout(Duration.ofSeconds(4))
                    .withCredentials(List.of(SECRET.credential(user))));
        }

        void change(AccessEdit... edits) {
            admin.changePolicy(List.of(edits)).join();
        }

        void add(String name) {
            change(
                    new AccessEdit.AddUser(name),
                    new AccessEdit.AddSecret(name, SECRET),
                    new AccessEdit.AddRole(name + ".owner"),
                    new AccessEdit.SetGrant(
                            name + ".owner",
                            "/teams/" + name,
                            Set.of(Permission.READ, Permission.WRITE, Permission.CREATE, Permission.DELETE)),
                    new AccessEdit.Bind(name + ".owner", new Identity("user", name)),
                    new AccessEdit.SetMode("/teams/" + name, PathMode.CLOSED),
                    new AccessEdit.SetTenant(new Tenant(name, "/teams/" + name, LIMITS, false)));
        }

        /** Runs a command, and returns all that it prints. */
        String grove(int exitCode, String... arguments) {
            StringWriter text = new StringWriter();
            List<String> all = new ArrayList<>(List.of(arguments));
            all.addAll(List.of("--servers=" + servers, "--auth=" + AUTH));
            int actual = GroveCli.commandLine(new SnapshotCommand())
                    .setOut(new PrintWriter(text, true))
                    .setErr(new PrintWriter(text, true))
                    .execute(all.toArray(String[]::new));
            assertThat(actual).as(text.toString()).isEqualTo(exitCode);
            return text.toString();
        }

        void stop() {
            admin.close();
            root.close();
            members.close();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        source = Site.start("source", 1);
        destination = Site.start("destination", 3);
    }

    @AfterAll
    static void stop() {
        source.stop();
        destination.stop();
    }

    private static void move(String name, String interruptedAt) throws InterruptedException {
        new TenantMover(name, step -> {
                    if (step.startsWith(interruptedAt)) {
                        throw new CancellationException();
                    }
                })
                .move(source.config(), destination.config(), STRICT);
    }

    private static void fill(String path, int children) throws InterruptedException {
        source.tree().create(path, null, CreateOptions.container());
        IntStream.range(0, children)
                .mapToObj(i -> source.root().create(path + "/n-", new byte[200], CreateOptions.persistentSequential()))
                .toList()
                .forEach(created -> created.join());
    }

    private static MachineState read(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return SnapshotReader.read(in);
        }
    }

    /** Runs grove in a subprocess, because an environment variable selects where connection contexts are stored. */
    private static String runProcess(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                GroveMain.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("XDG_CONFIG_HOME", directory.resolve("config").toString());
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return text;
    }

    @Test
    void aTenantMovesWithItsNumbersAndCredentialsWhileAnotherIsServed() throws Exception {
        source.add("billing");
        destination.add("quiet");
        fill("/teams/billing/queue", 700);
        source.tree().delete("/teams/billing/queue/n-0000000699");
        source.tree()
                .create(
                        "/teams/billing/key",
                        null,
                        CreateOptions.withTtl(Duration.ofHours(1)).withAcl(Acl.parse("user:billing:rw")));
        source.tree().set("/teams/billing/key", new byte[1 << 20]);
        source.tree().setQuota("/teams/billing/queue", Quota.ofCount(701));
        Stat key = source.tree().get("/teams/billing/key").stat();
        Path credential = Files.writeString(directory.resolve("credential"), AUTH);
        runProcess("context", "add", "b", "--servers=" + destination.servers(), "--auth-file=" + credential);
        try (GroveClient old = source.connect("billing");
                GroveClient next = destination.connect("quiet")) {
            DistributedLock.Held held = new DistributedLock(old, "/teams/billing/lock").acquire(TestEnsemble.LONG);
            List<WatchEvent.Type> events = new CopyOnWriteArrayList<>();
            next.blocking().addWatch("/teams/quiet", WatchMode.PERSISTENT, event -> events.add(event.type()));
            long before =
                    next.blocking().set("/teams/quiet", new byte[1]).stat().mzxid();

            assertThat(runProcess(
                            "tenant", "move", "billing", "--to=b", "--servers=" + source.servers(), "--auth=" + AUTH))
                    .contains("billing is served by b");

            assertThat(held.lost()).isDone();
            next.blocking().set("/teams/quiet", new byte[2]);
            await().until(() -> events.size() >= 2);
            assertThat(events).hasSize(2).doesNotContain(WatchEvent.Type.RESYNC);
            assertThat(next.blocking()
                            .get("/teams/quiet", ReadOptions.session().at(before))
                            .data())
                    .hasSize(1);
            try (GroveClient moved = destination.connect("billing")) {
                assertThat(new DistributedLock(moved, "/teams/billing/lock")
                                .acquire(TestEnsemble.LONG)
                                .fencingToken())
                        .isGreaterThan(held.fencingToken());
                assertThat(moved.blocking().get("/teams/billing/key").stat()).isEqualTo(key);
                CreateOptions numbered = CreateOptions.persistentSequential();
                assertThat(moved.blocking()
                                .create("/teams/billing/queue/n-", null, numbered)
                                .path())
                        .endsWith("n-0000000700");
                assertThatThrownBy(() -> moved.blocking().create("/teams/billing/queue/n-", null, numbered))
                        .hasMessageContaining("quota");
            }
        }
        assertThat(destination.admin().policy().join().tenants().get("billing"))
                .isEqualTo(new Tenant("billing", "/teams/billing", LIMITS, false));
        assertTheDestinationIsSound();
    }

    private static void assertTheDestinationIsSound() throws Exception {
        assertThat(destination.grove(0, "history", "list", "/teams/billing/key"))
                .contains("+ /teams/billing/key");
        destination.grove(0, "backup", directory.resolve("whole").toString());
        Invariants.check(read(directory.resolve("whole")));
        await().atMost(TestEnsemble.LONG)
                .until(() -> destination.members().running().stream()
                                .map(id -> destination.members().status(id).getDigest())
                                .distinct()
                                .count()
                        == 1);
    }

    @Test
    void aMoveIsRepeatedAfterAnInterruptionAtEachStep() throws Exception {
        source.add("often");
        fill("/teams/often/box", 600);
        try (GroveClient here = source.connect("often")) {
            assertThatThrownBy(() -> move("often", "Freezing")).isInstanceOf(CancellationException.class);
            here.blocking().create("/teams/often/last", null, PLAIN);
            assertThat(destination.admin().policy().join().users()).doesNotContainKey("often");
        }
        // This session belongs to no tenant.
        GroveClient stranger = Grove.connect(source.config().withSessionTimeout(Duration.ofSeconds(4)));
        try (stranger) {
            DistributedLock.Held held = new DistributedLock(stranger, "/teams/often/lock").acquire(TestEnsemble.LONG);
            for (String step : List.of("Closing", "Copying", "Discarding", "Verifying", "Serving")) {
                assertThatThrownBy(() -> move("often", step)).as(step).isInstanceOf(CancellationException.class);
                assertThatThrownBy(() -> source.tree().set("/teams/often", null))
                        .hasMessageContaining("has left");
            }
            assertThat(held.isCertain()).isFalse();
        }
        try (GroveClient there = destination.connect("often");
                GroveClient here = source.connect("often")) {
            assertThatThrownBy(() -> there.blocking().set("/teams/often", null)).hasMessageContaining("incomplete");
            assertThatThrownBy(() -> there.blocking().get("/teams/often")).hasMessageContaining("incomplete");
            assertThatThrownBy(() -> here.blocking().exists("/teams/often/last"))
                    .hasMessageContaining("has left");
            assertThat(destination.grove(1, "tenant", "unfreeze", "often")).contains("incomplete");
            assertThat(destination.grove(1, "tenant", "remove", "often")).contains("incomplete");
            String half = directory.resolve("half").toString();
            destination.grove(0, "backup", half);
            assertThat(source.grove(1, "tenant", "restore", "often", half)).contains("this backup has only");
            assertThat(source.grove(1, "tenant", "unfreeze", "often")).contains("--force");
            assertThat(source.grove(1, "tenant", "discard", "often")).contains("its only copy");
            assertThatThrownBy(() ->
                            source.change(new AccessEdit.SetTenant(new Tenant("often", "/teams/often", LIMITS, false))))
                    .hasMessageContaining("has left");

            long beganNanos = System.nanoTime();
            move("often", "never");
            assertThat(Duration.ofNanos(System.nanoTime() - beganNanos))
                    .as("the lease")
                    .isGreaterThan(Duration.ofSeconds(4));
            there.blocking().set("/teams/often/last", new byte[3]);
            move("often", "Freezing");

            assertThat(there.blocking().get("/teams/often/last").data()).hasSize(3);
            assertThat(there.blocking().children("/teams/often/box")).hasSize(600);
            await().atMost(TestEnsemble.LONG).until(() -> !there.blocking().exists("/teams/often/lock"));
        }
        assertThat(destination.grove(1, "tenant", "discard", "often")).contains("is served here");
        assertThat(source.grove(1, "tenant", "unfreeze", "often", "--force")).contains("served by another");
        source.grove(0, "tenant", "discard", "often");
        new TenantMover("often", step -> {}).move(destination.config(), source.config(), STRICT);
        assertThat(source.tree().get("/teams/often/last").data()).hasSize(3);
    }

    @Test
    void conflictsAreRejectedBeforeAnythingChanges() throws Exception {
        source.add("twin");
        destination.change(new AccessEdit.AddUser("twin"), new AccessEdit.AddRole("twin.other"));
        long version = destination.admin().policy().join().version();

        assertThatThrownBy(() -> move("twin", "never"))
                .hasMessageContainingAll(
                        "the role twin.other", "the user twin with other secrets", "grove role unbind");
        assertThatThrownBy(() -> move("missing", "never")).hasMessageContaining("there is no tenant missing");
        TenantMover mover = new TenantMover("twin", step -> {});
        assertThatThrownBy(() -> mover.move(source.config(), source.config(), STRICT))
                .hasMessageContaining("same ensemble");
        ClientConfig owner = source.config().withCredentials(List.of(SECRET.credential("twin")));
        assertThatThrownBy(() -> mover.freeze(owner)).hasMessageContaining("needs ADMIN");
        assertThatThrownBy(() -> mover.backup(owner)).hasMessageContaining("duty");

        source.tree().set("/teams/twin", null);
        assertThat(destination.admin().policy().join().version()).isEqualTo(version);
    }

    @Test
    void tenantBackupExcludesOtherTenantsAndCanBeRestored() throws Exception {
        source.add("filed");
        source.add("neighbour");
        source.tree().set("/teams", new byte[9]);
        source.change(
                new AccessEdit.AddRole("all"),
                new AccessEdit.SetGrant("all", "/teams/filed/a", Set.of(Permission.READ)),
                new AccessEdit.SetGrant("all", "/x", Set.of(Permission.READ)));
        long last = source.tree().create("/teams/filed/a", null, PLAIN).stat().czxid();
        Path file = directory.resolve("filed");

        String early = directory.resolve("early").toString();
        source.grove(0, "tenant", "backup", "filed", early);
        assertThat(destination.grove(1, "tenant", "restore", "filed", early)).contains("was not frozen", "--force");
        assertThat(destination.admin().policy().join().tenants()).doesNotContainKey("filed");

        source.grove(0, "tenant", "freeze", "filed");
        assertThat(source.grove(0, "tenant", "backup", "filed", file.toString()))
                .contains("The role all grants");

        MachineState copy = read(file);
        assertThat(copy.access().users().size() + copy.access().roles().size()).isEqualTo(2);
        assertThat(copy.tree().find(new ZnodePath("/teams")).data()).isNull();
        assertThat(copy.tree().find(new ZnodePath("/teams/neighbour"))).isNull();
        assertThat(destination.grove(1, "tenant", "restore", "other", file.toString()))
                .contains("no tenant other");
        Path cut = Files.write(directory.resolve("cut"), new byte[20]);
        assertThat(destination.grove(1, "tenant", "restore", "filed", cut.toString()))
                .contains("cannot be read");
        // Restores into the source, because the other tests need the destination's zxids to stay low.

        source.grove(0, "tenant", "discard", "filed", "--force");
        assertThat(source.tree().exists("/teams/filed")).isFalse();
        assertThat(source.grove(0, "tenant", "restore", "filed", file.toString()))
                .contains("with 2 znodes");
        assertThat(source.grove(0, "tenant", "restore", "filed", file.toString()))
                .contains("already");
        assertThat(source.tree().set("/teams/filed/a", null).stat().mzxid()).isBetween(last << 20, 1L << 52);
        assertThat(source.grove(1, "get", "/teams/filed/a", "--at-zxid=" + (last << 20)))
                .contains("has skipped");
        CompletableFuture<String> freeze;
        try (GroveClient holder = source.connect("filed")) {
            new DistributedLock(holder, "/teams/filed/lock").acquire(TestEnsemble.LONG);
            DistributedLock.Held outside = new DistributedLock(holder, "/outside").acquire(TestEnsemble.LONG);
            long session = holder.session().orElseThrow().id();
            freeze = CompletableFuture.supplyAsync(() -> source.grove(0, "tenant", "freeze", "filed"));
            await().atMost(TestEnsemble.LONG).until(() -> holder.state() == SessionState.EXPIRED);
            assertThat(source.tree().get(outside.znode()).stat().ephemeralOwner())
                    .isEqualTo(session);
        }
        assertThat(freeze.join()).contains("outside the tenant");
        assertThat(source.grove(0, "tenant", "unfreeze", "filed")).contains("Waiting 4000 ms");
        source.tree().set("/teams/filed/a", null);

        source.grove(0, "tenant", "freeze", "filed");
        source.grove(0, "tenant", "discard", "filed", "--force");
        assertThat(source.grove(0, "tenant", "restore", "filed", early, "--force"))
                .contains("lacks later writes", "with 2 znodes");
    }

    /** Adds a user with a role of the same name. */
    private static void addReader(Site site, String name, Permission permission, String... paths) {
        site.change(
                new AccessEdit.AddUser(name),
                new AccessEdit.AddRole(name),
                new AccessEdit.Bind(name, new Identity("user", name)));
        for (String path : paths) {
            site.change(new AccessEdit.SetGrant(name, path, Set.of(permission)));
        }
    }

    @Test
    void rolesAndUsersStayBehindOnlyWithLeaveBehindFlag() throws Exception {
        source.add("team");
        addReader(source, "api", Permission.READ, "/teams/team", "/rates");
        addReader(source, "rates", Permission.READ, "/rates");
        source.change(new AccessEdit.Bind("rates", new Identity("user", "team")));
        List<String> lines = new ArrayList<>();
        TenantMover mover = new TenantMover("team", step -> {});

        assertThatThrownBy(() -> mover.move(
                        source.config(), destination.config(), new Options(false, false, lines::add, NO_EXPOSURE)))
                .hasMessageContaining("--leave-behind");
        assertThat(String.join("\n", lines)).contains("The role api ", "The user api ", "The role rates ");
        mover.move(source.config(), destination.config(), new Options(true, true, omission -> {}, NO_EXPOSURE));
        source.tree().set("/teams/team", null);
        assertThat(destination.admin().policy().join().tenants()).doesNotContainKey("team");

        Options consent = new Options(false, true, omission -> {}, NO_EXPOSURE);
        Map<String, Runnable> changes = Map.of(
                "Freezing", () -> addReader(source, "early", Permission.READ, "/teams/team", "/x"),
                "Copying", () -> addReader(source, "late", Permission.READ, "/teams/team", "/x"),
                "Verifying", () -> addReader(source, "inside", Permission.READ, "/teams/team"));
        for (String changedAt : List.of("Freezing", "Copying", "Verifying")) {
            TenantMover disturbed = new TenantMover("team", step -> {
                if (step.startsWith(changedAt)) {
                    changes.get(changedAt).run();
                }
            });
            assertThatThrownBy(() -> disturbed.move(source.config(), destination.config(), consent))
                    .hasMessageContaining("policy has changed");
        }
        assertThatThrownBy(() -> move("team", "never")).hasMessageContainingAll("--leave-behind", "stays frozen");

        mover.move(source.config(), destination.config(), consent);
        assertThat(destination.admin().policy().join().users())
                .containsKey("inside")
                .doesNotContainKey("api");
    }

    @Test
    void administratorRoleNeedsLeaveBehindFlagUnlessBothEnsemblesHaveIt() throws Exception {
        source.add("run");
        addReader(source, "ops", Permission.ADMIN, "/");
        try {
            assertThatThrownBy(() -> move("run", "never")).hasMessageContaining("--leave-behind");
            addReader(destination, "ops", Permission.ADMIN, "/");
            move("run", "never");
        } finally {
            source.change(new AccessEdit.RemoveRole("ops"));
        }
        destination.change(new AccessEdit.RemoveRole("ops"));
    }

    @Test
    void destinationRolesGainAccessOnlyWithTheFlag() throws Exception {
        source.add("hr");
        addReader(destination, "nosy", Permission.READ, "/teams/hr", "/elsewhere");
        TenantMover mover = new TenantMover("hr", step -> {});
        List<String> warnings = new ArrayList<>();

        for (boolean isDryRun : List.of(true, false)) {
            Options options = new Options(isDryRun, false, _ -> {}, new Exposure.Consent(false, warnings::add));
            assertThatThrownBy(() -> mover.move(source.config(), destination.config(), options))
                    .hasMessageContaining("--allow-exposure");
        }
        assertThat(warnings).containsOnly("protected data becomes readable to user:nosy: /teams/hr");
        source.tree().set("/teams/hr", null);
        String file = directory.resolve("hr").toString();
        source.grove(0, "tenant", "backup", "hr", file);
        assertThat(destination.grove(1, "tenant", "restore", "hr", file)).contains("user:nosy", "--allow-exposure");
        assertThat(destination.admin().policy().join().tenants()).doesNotContainKey("hr");

        mover.move(
                source.config(),
                destination.config(),
                new Options(false, false, _ -> {}, new Exposure.Consent(true, _ -> {})));
        assertThat(destination.admin().policy().join().tenants()).containsKey("hr");
    }

    @Test
    void theOwnerHasAHistoryAndSeesNothingOfAnEarlierTenant() throws Exception {
        source.add("heir");
        source.tree().create("/teams/heir/db", "moved".getBytes(UTF_8), PLAIN);
        destination.add("heir");
        long earlier = destination
                .tree()
                .create("/teams/heir/earlier", null, PLAIN)
                .stat()
                .czxid();
        destination.change(new AccessEdit.RemoveTenant("heir"), new AccessEdit.RemoveRole("heir.owner"));
        long unowned = destination.tree().sync();
        destination.grove(0, "rm", "-r", "/teams/heir");

        move("heir", "never");

        Commands owner = Commands.at(destination.servers()).with("--auth=digest:heir:" + SECRET.text());
        String arrived = "--at=" + destination.tree().sync();
        owner.ok("rm", "/teams/heir/db");
        assertThat(owner.ok("history", "list", "/teams/heir"))
                .contains("- /teams/heir/db")
                .doesNotContain("earlier", "- /teams/heir ");
        owner.ok("history", "restore", "/teams/heir", arrived, "--yes");
        assertThat(owner.ok("get", "/teams/heir/db")).contains("moved");
        assertThat(owner.run("history", "show", "/teams/heir", "--at=" + earlier)
                        .err())
                .contains("NO_HISTORY");
        assertThat(owner.ok("audit", "--limit=1000")).contains("/teams/heir/db").doesNotContain("earlier");
        assertThat(owner.run("get", "/teams/heir/earlier", "--at-zxid=" + earlier)
                        .err())
                .contains("NO_AUTH");
        destination.grove(0, "get", "/teams/heir/earlier", "--at-zxid=" + earlier);
        try (GroveClient client = destination.connect("heir")) {
            CompletableFuture<WatchEvent> first = new CompletableFuture<>();
            client.addWatch(
                            "/teams/heir",
                            WatchMode.PERSISTENT_RECURSIVE,
                            WatchOptions.all().resumingFrom(unowned),
                            first::complete)
                    .join();
            assertThat(first.join().type()).isEqualTo(WatchEvent.Type.RESYNC);
        }
    }

    @Test
    void outdatedSourceCopyCannotBeMovedTwice() throws Exception {
        source.add("stale");
        move("stale", "never");
        // Simulates that the tenant has moved on to a third ensemble.
        destination.grove(0, "tenant", "freeze", "stale");
        destination.grove(0, "tenant", "discard", "stale", "--force");

        assertThatThrownBy(() -> move("stale", "never")).hasMessageContaining("served by another");

        assertThat(destination.admin().policy().join().tenants()).doesNotContainKey("stale");
        String file = directory.resolve("stale").toString();
        source.grove(0, "backup", file);
        assertThat(runProcess("export", file, "--allow-exposure"))
                .contains("the export has its znodes at /teams/stale");
    }
}
