package io.grove.deploy.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.deploy.chaos.environment.Disks;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Network;
import io.grove.deploy.chaos.environment.Network.Drop;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.history.HistoryChecker;
import io.grove.deploy.history.Invariant;
import io.grove.deploy.history.Violation;
import io.grove.deploy.system.Distribution;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Aims the chaos campaign's faults at the safety rules of early commits (followers committing before the leader),
 * because random faults rarely combine in these ways. The history checker must find a violation with a
 * {@link CommitSabotage}, and none without.
 */
@Tag("long")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class EarlyCommitFaultsIT {
    private static final List<Theme> THEMES = List.of(Theme.PARTITION, Theme.STALL);
    private static final int ROUND_TRIP_MS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** How long a call is awaited during a fault. Correct members do not respond then, but sabotaged members can. */
    private static final Duration FAULT = Duration.ofSeconds(1);

    private final Recorder recorder = new Recorder();
    private final List<RecordingClient> clients = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Equipment equipment;
    private LocalEnsemble ensemble;

    /** The leader, then the followers. */
    private List<String> ids;

    @BeforeEach
    void requireTools() {
        assertThat(Network.isPossible()).as(Equipment.need(Theme.PARTITION)).isTrue();
        assertThat(Disks.arePossible()).as(Equipment.need(Theme.STALL)).isTrue();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (ensemble != null) {
            equipment.thaw();
            // Closes without waiting, because a partitioned client or member would block until it reaches the others.
            for (RecordingClient client : clients) {
                var _ = client.closeAsync();
            }
            for (String id : ensemble.layout().ids()) {
                ensemble.kill(id);
            }
            ensemble.close();
        }
        if (equipment != null) {
            equipment.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLeaderDiesBeforeItsSync(boolean isSabotaged) throws Exception {
        start(3, isSabotaged, CommitSabotage.UNSYNCED_LEADER);
        String leader = ids.get(0);
        RecordingClient near = connect(1);
        RecordingClient far = connect(2);
        List<Drop> toFar = Network.between(List.of(leader), ids.subList(2, 3));
        equipment.network().add(toFar);
        equipment.disks().freeze(leader);

        // The first write blocks in the kernel, and may still reach the leader's frozen disk. The later writes cannot.
        awaitDuringFault(create(near, "/first"));
        awaitDuringFault(createMany(near));
        List<Drop> toNear = Network.between(ids.subList(1, 2), List.of(leader, ids.get(2)));
        equipment.network().add(toNear);
        ProcessHandle.of(ensemble.process(leader).pid()).orElseThrow().destroyForcibly();
        equipment.disks().thaw(leader);
        ensemble.kill(leader);
        // Kills the partitioned follower too, because the dead leader's kernel still retransmits its appends, and would
        // deliver them on that follower's old sockets.
        ensemble.kill(ids.get(2));
        equipment.network().remove(toFar);
        ensemble.start(leader);
        ensemble.start(ids.get(2));
        assertThat(create(far, "/last")).succeedsWithin(TIMEOUT);

        assertViolation(isSabotaged, Invariant.LINEARIZABLE_WRITES, toNear);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLeaderAndOneFollowerOfFiveAreCutOff(boolean isSabotaged) throws Exception {
        start(5, isSabotaged, CommitSabotage.MINORITY);
        RecordingClient near = connect(1);
        RecordingClient far = connect(2);
        List<Drop> partition = Network.between(ids.subList(0, 2), ids.subList(2, 5));
        equipment.network().add(partition);

        awaitDuringFault(createMany(near));
        assertThat(create(far, "/majority")).succeedsWithin(TIMEOUT);

        assertViolation(isSabotaged, Invariant.LINEARIZABLE_WRITES, partition);
    }

    /**
     * One follower commits a write, but its reply to the leader is lost. The other follower confirms the leadership for
     * a read, but cannot sync its log.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLeaderReadsBeforeItLearnsOfACommit(boolean isSabotaged) throws Exception {
        start(3, isSabotaged, CommitSabotage.LEADERS_COMMIT_INDEX);
        RecordingClient writer = connect(0);
        RecordingClient reader = connect(0);
        CompletableFuture<Void> seen = new CompletableFuture<>();
        connect(1).blocking().addWatch("/a", WatchMode.PERSISTENT, WatchOptions.all(), event -> seen.complete(null));
        List<Drop> replies = List.of(new Drop(ids.get(1), ids.get(0), 100));
        equipment.disks().freeze(ids.get(2));
        equipment.network().add(replies);

        CompletableFuture<?> write = create(writer, "/a");
        assertThat(seen).succeedsWithin(TIMEOUT);
        assertThat(write).isNotDone();
        awaitDuringFault(reader.sync());

        assertViolation(isSabotaged, Invariant.LINEARIZABLE_READS, replies);
    }

    private void start(int count, boolean isSabotaged, CommitSabotage sabotage) throws Exception {
        Launcher launcher = isSabotaged ? sabotage.install(directory.resolve("grove")) : Distribution.launcher();
        equipment = Equipment.of(directory.resolve("ensemble"), count, EnumSet.copyOf(THEMES), true);
        // No member may time out on another member during a fault.
        List<String> flags = List.of("--election.timeout.min=4s", "--election.timeout.max=5s");
        ensemble = LocalEnsemble.at(equipment.initialMembers(), launcher, flags, equipment.environment());
        equipment.mountDisks(THEMES);
        equipment.delayPackets(ROUND_TRIP_MS);
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        ids = ensemble.layout().ids().stream()
                .sorted(Comparator.comparing(id -> !id.equals(leader)))
                .toList();
    }

    private RecordingClient connect(int member) throws Exception {
        ClientConfig config = ClientConfig.of(List.of(ensemble.layout().clientAddress(ids.get(member))))
                .withLearnMembers(false)
                .withSessionTimeout(TIMEOUT)
                .withRequestTimeout(TIMEOUT.multipliedBy(3));
        RecordingClient client = RecordingClient.connect(recorder, "client" + clients.size(), config, TIMEOUT);
        clients.add(client);
        assertThat(create(client, "/" + client.name())).succeedsWithin(TIMEOUT);
        return client;
    }

    private static CompletableFuture<?> create(RecordingClient client, String path) {
        return client.create(path, path.getBytes(UTF_8), CreateOptions.persistent());
    }

    /**
     * Creates 30 znodes. That uses more zxids than the next leader's own entries need, so that a later write reuses a
     * zxid if these writes are lost.
     */
    private static CompletableFuture<?> createMany(RecordingClient client) {
        return CompletableFuture.allOf(
                IntStream.range(0, 30).mapToObj(i -> create(client, "/" + i)).toArray(CompletableFuture<?>[]::new));
    }

    private static void awaitDuringFault(CompletableFuture<?> call) {
        call.copy()
                .completeOnTimeout(null, FAULT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private void assertViolation(boolean isExpected, Invariant invariant, List<Drop> drops) throws Exception {
        if (isExpected) {
            assertThat(violations()).extracting(Violation::invariant).contains(invariant);
            return;
        }
        equipment.thaw();
        equipment.network().remove(drops);
        Deadline.after(TIMEOUT.multipliedBy(3)).await("responses to all calls", recorder::isQuiet);
        var _ = ensemble.awaitAgreement(Distribution.longDeadline());
        assertThat(violations()).isEmpty();
    }

    private List<Violation> violations() {
        return HistoryChecker.check(recorder.history()).violations();
    }
}
