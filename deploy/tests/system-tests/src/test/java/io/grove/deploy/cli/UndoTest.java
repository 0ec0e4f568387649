package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.cli.past.Past;
import io.grove.cli.past.PastPoint;
import io.grove.cli.past.ReplayedHistories;
import io.grove.cli.past.ReplayedHistoryView;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Undelete;
import io.grove.cli.subtree.Writing;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.Credential;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.NodeKind;
import io.grove.client.Operation;
import io.grove.client.SetOptions;
import io.grove.client.Stat;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.server.testing.TestEnsemble;
import io.grove.snapshot.BackupInput;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.FirstNumbers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code grove history restore}. deploy/tests/zookeeper/check runs the documented commands with a real Kafka. */
@Timeout(300)
class UndoTest {
    @TempDir
    static Path members;

    private static TestEnsemble ensemble;
    private static ClientConfig config;
    private static GroveClient client;
    private static BlockingGrove grove;
    private static Commands ann;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(members, 1);
        String address = ensemble.channel("m1").authority();
        config = ClientConfig.of(address).withCredentials(List.of(Credential.digest("ann", "secret")));
        client = Grove.connect(config);
        grove = client.blocking();
        ann = Commands.at(address).with("--auth=digest:ann:secret");
    }

    @AfterAll
    static void stop() {
        client.close();
        ensemble.close();
    }

    private static String now() throws InterruptedException {
        return "--at=" + grove.sync();
    }

    private static Stat stat(String path) throws InterruptedException {
        return grove.get(path).stat();
    }

    private static String value(String path) throws InterruptedException {
        return new String(grove.get(path).data(), UTF_8);
    }

    private static String list(String path) {
        return ann.ok("acl", "get", path, "-o", "value");
    }

    private static long next(Commands commands, String queue) {
        String path =
                commands.ok("create", "-s", queue + "/job-", "-o", "value").strip();
        return Long.parseLong(path.substring(path.length() - 10));
    }

    /** Runs a restore that must succeed, and returns its standard error. */
    private static String restore(Commands commands, String... arguments) {
        List<String> all = new ArrayList<>(List.of("history", "restore", "--yes"));
        all.addAll(List.of(arguments));
        Outcome outcome = commands.run(all.toArray(String[]::new));
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.err();
    }

    /** Restores with overwrite, calling {@code beforeWrite} before each write. */
    private static void restore(String path, long zxid, Runnable beforeWrite) throws InterruptedException {
        try (Past past = ReplayedHistories.ofEnsemble(config, false, remark -> {})) {
            Recovery recovery = past.recovery(path, path, new PastPoint(zxid, Long.MAX_VALUE));
            new Undelete(recovery, recovery.end(), new Undelete.Choice(path, true, true))
                    .run(new Writing(
                            CopiesTest.withWriteHook(client, beforeWrite),
                            new Writing.Limits(true, 9_999, false),
                            x -> {},
                            x -> {},
                            true));
        }
    }

    @Test
    void subtreeIsRestoredInOneCommitThatFiresWatchesAndKeepsSessions() throws Exception {
        ann.ok("create", "/team", "above", "--acl=auth::rwcda");
        ann.ok("create", "-p", "/team/app/db", "5432");
        ann.ok("create", "/team/app/cache", "--ttl=60m");
        ann.ok("quota", "set", "/team/app", "--count=99");
        grove.create("/team/app/jobs", null, CreateOptions.container());
        grove.create("/team/app/jobs/one", null, CreateOptions.persistent());
        grove.create("/team/app/locks", null, CreateOptions.container());
        grove.create("/team/app/locks/holder", null, CreateOptions.ephemeral());
        grove.create("/alive", null, CreateOptions.ephemeral());
        String list = list("/team");
        String then = now();
        ann.ok("quota", "rm", "/team/app");
        ann.ok("rm", "-r", "/team");
        List<String> events = new CopyOnWriteArrayList<>();
        client.addWatch("/team", WatchMode.PERSISTENT_RECURSIVE, WatchOptions.all(), event -> events.add(event.path()))
                .join();

        Outcome plan = ann.run("history", "restore", "/team/app", then);
        assertThat(plan.out()).contains("+ /team  ", "+ /team/app/db  \"5432\"").doesNotContain("locks");
        assertThat(plan.err())
                .contains(
                        "nothing was changed",
                        "ephemerals are never restored",
                        "/team/app/locks/holder",
                        "empty containers",
                        "quotas are not restored",
                        "TTLs restart");
        assertThat(grove.exists("/team")).isFalse();

        restore(ann, "/team/app", then);

        await().until(() -> events.contains("/team/app/db"));
        assertThat(List.of(value("/team"), value("/team/app/db"), list("/team")))
                .containsExactly("above", "5432", list);
        assertThat(stat("/team/app/jobs/one").czxid()).isEqualTo(stat("/team").czxid());
        assertThat(stat("/team/app/jobs").kind()).isEqualTo(NodeKind.CONTAINER);
        assertThat(stat("/team/app/cache").ttlMs()).isEqualTo(3_600_000);
        assertThat(grove.exists("/alive")).isTrue();
        assertThat(restore(ann, "/team/app", then)).contains("nothing to restore");
    }

    @Test
    void sequenceNumbersAndVersionsUsedAfterRestorePointAreNotReused() throws Exception {
        ann.ok("create", "/queue");
        next(ann, "/queue");
        for (String path : List.of("/queue/same", "/queue/other", "/queue/late")) {
            ann.ok("create", path, "0");
            ann.ok("set", path, "1");
        }
        String then = now();
        ann.ok("set", "/queue/other", "2");
        assertThat(next(ann, "/queue")).isEqualTo(4);
        grove.commit(List.of(
                Operation.create("/queue/job-", null, CreateOptions.persistentSequential()),
                Operation.set("/queue/late", new byte[1], SetOptions.any()),
                Operation.delete("/queue/late", DeleteOptions.any())));
        ann.ok("rm", "-r", "/queue");
        ann.ok("create", "/queue");
        ann.ok("rm", "/queue");

        restore(ann, "/queue", then, "--skip-max=0");

        assertThat(next(ann, "/queue")).isEqualTo(6);
        assertThat(List.of(
                        stat("/queue/same").version(),
                        stat("/queue/other").version(),
                        stat("/queue/late").version()))
                .containsExactly(1L, 3L, 3L);
        assertThat(value("/queue/other")).isEqualTo("1");
    }

    @Test
    void recreatedQueueSkipsUsedSequenceNumbers() throws Exception {
        grove.create("/again", null, CreateOptions.persistent().continuing(0, 30));
        next(ann, "/again");
        String then = now();
        ann.ok("rm", "-r", "/again");
        ann.ok("create", "/again");

        assertThat(restore(ann, "/again", then)).contains("skip the used sequence numbers: /again");
        assertThat(next(ann, "/again")).isEqualTo(31);
    }

    @Test
    void existingZnodesChangeOnlyWithOverwriteOrPrune() throws Exception {
        ann.ok("create", "-p", "/conf/value", "right");
        String then = now();
        ann.ok("set", "/conf/value", "wrong");
        ann.ok("acl", "set", "/conf/value", "auth::rwa");
        ann.ok("create", "-p", "/conf/new/leaf");
        ann.ok("create", "/conf/held");
        grove.create("/conf/held/lock", null, CreateOptions.ephemeral());

        assertThat(restore(ann, "/conf", then)).contains("--overwrite restores them: /conf/value", "--prune deletes");
        assertThat(value("/conf/value")).isEqualTo("wrong");
        restore(ann, "/conf", then, "--to=/conf-then");
        assertThat(value("/conf-then/value")).isEqualTo("right");

        assertThat(restore(ann, "/conf", then, "--overwrite", "--prune")).contains("/conf/held/lock");
        assertThat(ann.ok("ls", "/conf").lines()).containsExactly("held", "value");
        assertThat(List.of(value("/conf/value"), list("/conf/value"))).containsExactly("right", list("/conf"));
    }

    @Test
    void aConcurrentChangeRejectsTheWholeCommit() throws Exception {
        ann.ok("create", "-p", "/race/value", "old");
        ann.ok("create", "/race/gone");
        long then = grove.sync();
        ann.ok("set", "/race/value", "wrong");
        ann.ok("rm", "/race/gone");

        assertThatThrownBy(() -> restore("/race", then, () -> ann.ok("set", "/race/value", "newest")))
                .isInstanceOf(GroveException.class)
                .hasMessageContaining("another client has changed it");
        assertThat(value("/race/value")).isEqualTo("newest");
        assertThat(grove.exists("/race/gone")).isFalse();
    }

    @Test
    void aQuotaRejectsTheWholeCommit() throws Exception {
        ann.ok("create", "-p", "/small/a/b/c");
        String then = now();
        ann.ok("rm", "-r", "/small/a");
        ann.ok("quota", "set", "/small", "--count=3");

        Outcome rejected = ann.run("history", "restore", "/small", then, "--yes");

        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.err()).contains("QUOTA_EXCEEDED");
        assertThat(rejected.out()).isEmpty();
        assertThat(grove.exists("/small/a")).isFalse();
    }

    @Test
    void largeRestoreWithAclsThatForbidChildrenResumesAfterAnyStep() throws Exception {
        ann.ok("create", "-p", "/large/closed/password", "1", "--acl=auth::rwcda");
        ann.ok("create", "/large/queue");
        byte[] data = new byte[400_000];
        for (int i = 0; i < 12; i++) {
            grove.create("/large/queue/job-", data, CreateOptions.persistentSequential());
        }
        ann.ok("acl", "set", "/large/closed", "auth::ra");
        String closed = list("/large/closed");
        long then = grove.sync();
        for (int steps = 5; ; steps += 10) {
            ann.ok("acl", "set", "/large/closed", "auth::rda");
            ann.ok("rm", "-r", "/large");
            if (steps == 5) {
                assertThat(ann.run("history", "restore", "/large", "--at=" + then, "--yes")
                                .err())
                        .contains("TOO_LARGE", "--in-parts");
                assertThat(grove.exists("/large")).isFalse();
            }
            boolean isDone = true;
            try {
                restore("/large", then, CopiesTest.endingAfter(steps));
            } catch (CancellationException killed) {
                isDone = false;
                assertThat(grove.exists("/large/queue")).isTrue();
                assertThat(next(ann, "/large/queue")).isGreaterThanOrEqualTo(12);
                restore(ann, "/large", "--at=" + then, "--in-parts");
            }
            assertThat(ann.ok("ls", "/large/queue")).contains("job-0000000000", "job-0000000011");
            assertThat(List.of(value("/large/closed/password"), list("/large/closed")))
                    .containsExactly("1", closed);
            if (isDone) {
                assertThat(steps).isGreaterThan(5);
                return;
            }
        }
    }

    @Test
    void restoreFromBackupWarnsThatLaterNumbersAreUnknown() throws Exception {
        ann.ok("create", "-p", "/saved/in/db", "secret", "--acl=auth::rwcda");
        ann.ok("set", "/saved/in/db", "kept");
        Path plain = directory.resolve("backup");
        ann.ok("backup", plain.toString());
        byte[] bytes = Files.readAllBytes(plain);
        Path packed = directory.resolve("backup.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(bytes);
        }
        ann.ok("rm", "-r", "/saved");
        assertThat(ann.run("history", "diff", "/saved", "--from=" + plain).out())
                .contains("- /saved/in/db");

        assertThat(restore(ann, "/saved/in", "--from=" + packed)).contains("are unknown, and may repeat");
        assertThat(value("/saved/in/db")).isEqualTo("kept");
        assertThat(stat("/saved/in/db").version()).isEqualTo(1);
        assertThat(restore(ann, "/saved", "--from=" + plain)).contains("nothing to restore");

        assertThat(ann.run("history", "restore", "/saved", "--from=" + plain, "--at=1")
                        .err())
                .contains("the backup has only the state at");
        for (String command : List.of("restore", "show", "diff")) {
            assertThat(ann.run("history", command, "/saved", "--from=" + plain, "--at=" + Instant.now())
                            .err())
                    .contains("does not cover");
        }
        Files.write(plain, Arrays.copyOf(bytes, bytes.length - 9));
        assertThat(ann.run("history", "restore", "/saved", "--from=" + plain).err())
                .contains("DAMAGED");
    }

    @Test
    void theOwnerOfAClosedSubtreeRestoresOnlyFromABackup() throws Exception {
        try (TestEnsemble own = TestEnsemble.start(directory.resolve("members"), 1, TestEnsemble.ANYONE_MAY_NAME)) {
            Commands stranger = Commands.at(own.channel("m1").authority());
            stranger.ok("user", "add", "admin", "billing", "--folder=" + directory.resolve("secrets"));
            Commands admin = stranger.with("--auth-file=" + directory.resolve("secrets/admin.auth"));
            Commands owner = stranger.with("--auth-file=" + directory.resolve("secrets/billing.auth"));
            Path policy = Files.writeString(directory.resolve("policy.yaml"), """
                    access:
                      closed: [/]
                      roles:
                        admins: {members: ["user:admin"], grants: {/: rwcda}}
                        billing: {members: ["user:billing"], grants: {/billing: rwcda}}
                    """);
            admin.ok("apply", "-f", policy.toString());
            owner.ok("create", "-p", "/billing/db", "1");
            Path backup = directory.resolve("backup");
            admin.ok("backup", backup.toString());
            String deletion = "--before="
                    + owner.ok("rm", "/billing/db", "--json").replaceAll("(?s).*\"zxid\":\"?([0-9]+).*", "$1");

            assertThat(owner.run("history", "restore", "/billing", deletion).err())
                    .contains("NO_AUTH");
            assertThat(stranger.run("history", "restore", "/billing", "--from=" + backup, "--yes")
                            .err())
                    .contains("NO_AUTH");
            restore(admin, "/billing", deletion);
            owner.ok("rm", "/billing/db");
            assertThat(ExposureTest.rejected(owner, "/billing/db", "--from=" + backup))
                    .contains("needs the observe duty");
            restore(owner, "/billing/db", "--from=" + backup, "--allow-exposure");

            assertThat(owner.ok("get", "/billing/db")).contains("1");
            assertThat(stranger.run("get", "/billing/db").err()).contains("NO_AUTH");

            Outcome foreign = ann.run("history", "restore", "/billing", "--from=" + backup, "--yes");
            assertThat(foreign.exitCode()).isEqualTo(2);
            assertThat(foreign.err()).contains("--other-ensemble");
            assertThat(grove.exists("/billing")).isFalse();
            assertThat(ExposureTest.rejected(ann, "/billing", "--from=" + backup, "--other-ensemble"))
                    .contains("readable to every client: /billing, /billing/db");
            assertThat(grove.exists("/billing")).isFalse();
            restore(ann, "/billing", "--from=" + backup, "--other-ensemble", "--allow-exposure");
            assertThat(value("/billing/db")).isEqualTo("1");
        }
    }

    @Test
    void gapAfterRestorePointIsReportedAndSkipped() throws Exception {
        ann.ok("create", "/gap");
        MachineState before = state("before");
        next(ann, "/gap");
        MachineState after = state("after");

        Recovery recovery = new ReplayedHistoryView(new Broken(List.of(before, after)), () -> {}, remark -> {})
                .recovery("/gap", "/gap", new PastPoint(before.zxid(), Long.MAX_VALUE));

        assertThat(recovery.then().znodes()).containsOnlyKeys("/", "/gap");
        assertThat(recovery.used().get("/gap").nextSequence()).isEqualTo(1);
        assertThat(recovery.unknown()).singleElement().asString().contains("may repeat", "a file is missing");
    }

    @Test
    void numbersFromBeforeAGapCountEvenIfTheZnodeIsDeletedWithinIt() throws Exception {
        ann.ok("create", "/lost");
        MachineState then = state("then");
        next(ann, "/lost");
        MachineState before = state("before");
        ann.ok("rm", "-r", "/lost");
        MachineState after = state("after");

        Recovery recovery = new ReplayedHistoryView(new Broken(List.of(then, before, after)), () -> {}, remark -> {})
                .recovery("/lost", "/lost", new PastPoint(then.zxid(), Long.MAX_VALUE));

        assertThat(recovery.used().get("/lost").nextSequence()).isEqualTo(1);
    }

    /** A history with a gap after each state but the last. */
    private record Broken(List<MachineState> states) implements History {
        @Override
        public void read(Moment from, Replay replay) throws IOException {
            List<MachineState> rest =
                    states.stream().filter(one -> one.zxid() >= from.zxid()).toList();
            replay.only(rest.get(0));
            if (rest.size() > 1) {
                throw new HistoryException("a file is missing", Mark.of(1, rest.get(1)));
            }
        }

        @Override
        public Optional<UUID> ensemble() {
            return Optional.empty();
        }
    }

    private MachineState state(String name) throws IOException {
        ann.ok("backup", directory.resolve(name).toString());
        try (InputStream in = BackupInput.open(directory.resolve(name))) {
            return SnapshotReader.read(in);
        }
    }

    @Test
    void countersAboveMaximumInitialValueDoNotPreventRestore() throws Exception {
        grove.create("/highest", null, CreateOptions.persistent().continuing(FirstNumbers.MAX, FirstNumbers.MAX));
        ann.ok("set", "/highest", "1");
        grove.delete(
                grove.create("/highest/child", null, CreateOptions.persistent()).path());
        String then = now();
        ann.ok("rm", "/highest");

        assertThat(restore(ann, "/highest", then)).contains("more than 15 digits restart: /highest");
        assertThat(ann.ok("create", "-s", "/highest/job-")).contains("job-" + (FirstNumbers.MAX + 1));
        ann.ok("backup", directory.resolve("high").toString());
        assertThat(new Commands(List.of())
                        .ok(
                                "export",
                                directory + "/high",
                                "--zookeeper=" + directory + "/zookeeper",
                                "--allow-incomplete"))
                .contains("beyond ZooKeeper's 32 bits");
    }

    @Test
    void invalidRequestsAreReported() throws Exception {
        ann.ok("create", "/named");
        String then = now();

        assertThat(ann.run("history", "restore", "/named").err()).contains("--at WHEN");
        assertThat(ann.run("history", "restore", "/zookeeper/quota", then).err())
                .contains("never restored");
        assertThat(ann.run("history", "restore", "/never", then, "--prune").err())
                .contains("did not exist");
        assertThat(ann.run("history", "restore", "/named", then, "--to=/no/parent")
                        .err())
                .contains("create it first");
        assertThat(ann.run("history", "restore", "/", then, "--prune").err()).contains("/zookeeper and the access");
        assertThatThrownBy(() ->
                        grove.create("/high", null, CreateOptions.persistent().continuing(Long.MAX_VALUE, 0)))
                .hasMessageContaining("first_version");
    }
}
