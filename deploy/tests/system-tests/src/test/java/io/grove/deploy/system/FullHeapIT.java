package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteTreeOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.MemberStatus;
import io.grove.client.Operation;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members with a small heap and the usual garbage collector, whose clients write more than the heap can hold. */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class FullHeapIT {
    private static final int CLIENTS = 12;
    private static final int LARGE = 1 << 20;
    private static final int REWRITES_MIN = 4;
    private static final int SESSIONS = 2_400;

    /** ZooKeeper's opcode. */
    private static final int CREATE = 1;

    private static final CreateOptions NEXT =
            CreateOptions.persistentSequential().withParents(CreateParents.PERSISTENT);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private String heap = "256m";

    private LocalEnsemble ensemble(int members, String... flags) throws Exception {
        Launcher launcher = new Launcher(Distribution.launcher().script(), "-XX:TieredStopAtLevel=1");
        return LocalEnsemble.at(
                EnsembleLayout.atFreePorts(directory, members), launcher, List.of(flags), (id, member) -> {
                    member.environment().put("GROVE_HEAP", heap);
                    return member;
                });
    }

    private static GroveClient connect(LocalEnsemble ensemble) {
        return Grove.connect(ClientConfig.of(ensemble.layout().clientAddresses())
                .withSessionTimeout(Duration.ofSeconds(40))
                .withRequestTimeout(Duration.ofSeconds(60)));
    }

    @Test
    void aFullEnsembleRestartsInstallsASnapshotAndShrinks() throws Exception {
        try (LocalEnsemble ensemble = ensemble(3, "--snapshot.log.bytes=16MiB", "--log.entries.kept=0")) {
            startAll(ensemble);
            fill(ensemble);
            assertFullAndEqual(ensemble);

            for (String id : ensemble.layout().ids()) {
                ensemble.kill(id);
            }
            startAll(ensemble);
            installSnapshotOverFullState(ensemble);
            assertFullAndEqual(ensemble);

            try (GroveClient client = connect(ensemble)) {
                client.blocking().create("/locks/a/lock-", null, lock());
                for (int i = 0; i < CLIENTS; i++) {
                    deleteAll(client.blocking(), "/fill" + i);
                }
            }
            fill(ensemble);
            assertFullAndEqual(ensemble);
        }
    }

    private static void deleteAll(BlockingGrove client, String top) throws InterruptedException {
        for (String round : client.children(top)) {
            client.deleteTree(top + "/" + round, DeleteTreeOptions.any().withLimit(10_000));
        }
        client.delete(top);
    }

    private static CreateOptions lock() {
        return CreateOptions.ephemeralSequential().withParents(CreateParents.CONTAINER);
    }

    private static void startAll(LocalEnsemble ensemble) throws Exception {
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
    }

    /** The member first loads its own full state, and then the leader's snapshot in addition. */
    private void installSnapshotOverFullState(LocalEnsemble ensemble) throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        String away = ensemble.layout().ids().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
        ensemble.kill(away);
        int logged = log(away).length();
        try (GroveClient client = connect(ensemble)) {
            for (int i = 0; i < 64; i++) {
                client.blocking().set("/rewritten", new byte[LARGE]);
            }
        }
        ensemble.start(away);
        ensemble.awaitReady(Distribution.longDeadline());
        ensemble.awaitAgreement(Distribution.longDeadline());
        assertThat(log(away).substring(logged)).contains("event=snapshot_installed");
    }

    private static void assertFullAndEqual(LocalEnsemble ensemble) throws Exception {
        for (String id : ensemble.layout().ids()) {
            assertThat(ensemble.process(id).isAlive()).as(id).isTrue();
        }
        ensemble.awaitAgreement(Distribution.longDeadline());
        for (MemberStatus member : ensemble.statuses().values()) {
            long limit = member.state().bytesMax();
            assertThat(member.state().bytes()).isBetween(limit * 9 / 10, limit * 5 / 4);
        }
    }

    private static void fill(LocalEnsemble ensemble) throws Exception {
        try (GroveClient client = connect(ensemble)) {
            if (!client.blocking().exists("/rewritten")) {
                client.blocking().create("/rewritten", new byte[LARGE]);
            }
            for (int i = 0; i < CLIENTS; i++) {
                client.blocking().create("/fill" + i, null);
            }
        }
        List<Callable<String>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            clients.add(() -> fillAs(ensemble, number));
        }
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (Future<String> rejection : threads.invokeAll(clients)) {
                assertThat(rejection.get()).contains("state.bytes.max");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Creates large, tiny or long-named znodes until that is rejected, and rewrites one meanwhile and afterwards. */
    private static String fillAs(LocalEnsemble ensemble, int number) throws InterruptedException {
        try (GroveClient connected = connect(ensemble)) {
            BlockingGrove client = connected.blocking();
            String rejection = "";
            for (int round = 0; rejection.isEmpty() || round < REWRITES_MIN; round++) {
                try {
                    client.commit(creates(number, round));
                } catch (GroveException e) {
                    assertThat(e.reason()).as(e.getMessage()).isEqualTo(GroveException.Reason.QUOTA_EXCEEDED);
                    rejection = e.getMessage();
                }
                client.set("/rewritten", new byte[LARGE]);
            }
            return rejection;
        }
    }

    private static List<Operation> creates(int client, int round) {
        String prefix = "/fill" + client + "/" + round + "/";
        return switch (client % 3) {
            case 0 -> List.of(Operation.create(prefix, new byte[LARGE / 2], NEXT));
            case 1 -> Collections.nCopies(2_000, Operation.create(prefix, null, NEXT));
            default -> Collections.nCopies(50, Operation.create(prefix + "한".repeat(4_000), null, NEXT));
        };
    }

    /** Each expiry copies the 2,045 znodes above its ephemeral, and a thousand expiries share one log entry. */
    @Test
    void sessionsWithDeepEphemeralsExpireTogetherAndTheMemberStartsFromThatLog() throws Exception {
        String parent = "/a".repeat(2_045);
        try (LocalEnsemble ensemble = ensemble(1, "--snapshot.log.bytes=1024MiB")) {
            startAll(ensemble);
            try (GroveClient client = connect(ensemble)) {
                for (int end = 2; end <= parent.length(); end += 2) {
                    client.blocking().create(parent.substring(0, end), null);
                }
            }
            for (int i = 0; i < SESSIONS; i++) {
                try (RawCalls calls = new RawCalls(ensemble.layout().member("m1"))) {
                    assertThat(calls.zookeeper(CREATE, ephemeral(parent + "/" + i)))
                            .isEqualTo(RawCalls.OK);
                }
            }

            // A restart renews all sessions at the same moment.
            ensemble.kill("m1");
            startAll(ensemble);
            awaitNoChildren(ensemble, parent);
            ensemble.kill("m1");
            startAll(ensemble);

            awaitNoChildren(ensemble, parent);
            assertThat(log("m1")).doesNotContain("OutOfMemoryError");
        }
    }

    /** The body of ZooKeeper's request to create an empty ephemeral that is open to everyone. */
    private static ByteString ephemeral(String path) {
        return Wire.jute(path, 0, 1, 31, "world", "anyone", 1);
    }

    private static void awaitNoChildren(LocalEnsemble ensemble, String parent) {
        try (GroveClient client = connect(ensemble)) {
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> client.blocking().children(parent).isEmpty());
        }
    }

    /** The parameter decides whether the data is in a snapshot, or only in the log. */
    @ParameterizedTest
    @ValueSource(strings = {"--snapshot.log.bytes=16MiB", "--snapshot.log.bytes=1024MiB"})
    void memberReportsHeapSizeThatItsDataNeeds(String snapshots) throws Exception {
        heap = "512m";
        try (LocalEnsemble ensemble = ensemble(1, snapshots, "--state.bytes.max=1GiB")) {
            startAll(ensemble);
            try (GroveClient client = connect(ensemble)) {
                for (int i = 0; i < 70; i++) {
                    client.blocking().create("/large" + i, new byte[LARGE]);
                }
            }
            ensemble.kill("m1");
            int logged = log("m1").length();

            heap = "96m";
            ChildProcess small = ensemble.start("m1");

            assertThat(small.awaitExit(Distribution.longDeadline())).isTrue();
            String output = log("m1").substring(logged) + Files.readString(directory.resolve("m1/m1.err"));
            assertThat(output).doesNotContain("\tat ", "OutOfMemoryError", "snapshot_set_aside");
            Matcher advice =
                    Pattern.compile("too small .* set GROVE_HEAP=(\\d+m)").matcher(output);
            assertThat(advice.find()).as(output).isTrue();
            heap = advice.group(1);
            startAll(ensemble);
            try (GroveClient client = connect(ensemble)) {
                client.blocking().delete("/large69");
            }
        }
    }

    private String log(String member) throws Exception {
        return Files.readString(directory.resolve(member).resolve(member + ".log"));
    }
}
