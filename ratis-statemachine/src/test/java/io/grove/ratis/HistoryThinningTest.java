package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.access.AccessEdit;
import io.grove.access.PathMode;
import io.grove.access.Tenant;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.tree.ZnodePath;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which parts of the tenants' shared history survive a flood of writes. Each snapshot interval of the flood fills
 * one log file.
 */
@Timeout(120)
class HistoryThinningTest {
    private static final long BYTES_MAX = 9 << 20;
    private static final long HOUR_MS = 3_600_000;
    private static final List<String> TENANTS = List.of("noisy", "quiet", "a", "b", "c", "d");

    @TempDir
    Path directory;

    private TestGroup group;
    private TestHistory testHistory;
    private TestMember member;
    private History history;
    private String ensemble;
    private long timeMs = TestGroup.START_MS;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(directory, 1);
        testHistory = new TestHistory(group, 1);
        member = group.start().awaitLeader();
        ensemble = member.node.ensemble().orElseThrow().toString();
        history = new StoppedHistory(group.directory("n1"));
        write(new Command.RaiseFeatureLevel(2));
        List<AccessEdit> edits = new ArrayList<>();
        for (String name : TENANTS) {
            Tenant tenant = new Tenant(name, new ZnodePath("/" + name), Tenant.Limits.NONE, false);
            edits.add(new AccessEdit.AddRole(tenant.ownerRole()));
            edits.add(new AccessEdit.SetMode(tenant.root(), PathMode.REPORT));
            edits.add(new AccessEdit.SetTenant(tenant));
        }
        write(new Command.ChangeAccess(edits, OptionalLong.empty()));
        assertThat(member.state.access().tenants().size()).isEqualTo(TENANTS.size());
    }

    @AfterEach
    void stop() {
        group.close();
    }

    private long write(Command command) throws Exception {
        timeMs += 1_000;
        member.node
                .propose(new Batch(timeMs, List.of(CommandEnvelope.ofEnsemble(command))))
                .get();
        return member.state.zxid();
    }

    private long set(String path, int bytes) throws Exception {
        return write(new Command.SetData(new ZnodePath(path), new byte[bytes], Expected.ANY));
    }

    /** Makes one tenant write heavily for this many snapshot intervals; returns the zxids of the snapshots. */
    private List<Long> flood(int intervals) throws Exception {
        List<Long> snapshots = new ArrayList<>();
        for (int i = 0; i < intervals; i++) {
            set("/noisy", 900 << 10);
            snapshots.add(set("/noisy", 0));
            member.node.takeSnapshot().get();
        }
        return snapshots;
    }

    private long createAndDelete(String path) throws Exception {
        write(TestMember.batch(1, path).envelopes().get(0).command());
        return write(new Command.Delete(new ZnodePath(path), Expected.ANY));
    }

    private long stopAndPrune(MachineState state) throws Exception {
        group.close("n1");
        return prune(0, state);
    }

    private long prune(long oldestMs, MachineState state) throws Exception {
        return prune(oldestMs, state, () -> ensemble);
    }

    private long prune(long oldestMs, MachineState state, Supplier<String> ensembleId) throws Exception {
        group.history = new RatisSettings.History(24 * HOUR_MS, BYTES_MAX, () -> 0);
        Path raft =
                SnapshotFiles.entries(group.directory("n1").resolve("raft"), "").get(0);
        HistoryFiles files = new HistoryFiles(group.directory("n1"), raft, ensembleId);
        return new HistoryDirectory(group.settings("n1").storage(), files).prune(oldestMs, state);
    }

    private long keptBytes() {
        File[] files = group.directory("n1").resolve("history").toFile().listFiles();
        return Stream.of(files).mapToLong(File::length).sum();
    }

    /** The zxids whose states the history can no longer provide. All other states are compared with the member's. */
    private List<Long> rejected() throws Exception {
        return testHistory.rejected(history, member.state.zxid(), 1);
    }

    @Test
    void aTenantsLatestDeletionSurvivesAFloodAlthoughItKeepsWriting() throws Exception {
        write(TestMember.batch(1, "/quiet/status").envelopes().get(0).command());
        flood(4);
        long deletion = createAndDelete("/quiet/routes");
        for (int i = 0; i < 14; i++) {
            set("/quiet/status", 1);
            flood(1);
        }

        assertThat(stopAndPrune(member.state)).isBetween(BYTES_MAX / 2, BYTES_MAX);

        assertThat(rejected()).isNotEmpty().doesNotContain(deletion - 1, deletion);
    }

    /** Six snapshot intervals fit into the history's size limit; with sixteen, some have to be deleted first. */
    @ParameterizedTest
    @ValueSource(ints = {6, 16})
    void filesThatAreLinkedDuringAPruneDoNotDisplaceATenantsDeletion(int intervals) throws Exception {
        long deletion = createAndDelete("/quiet/routes");
        flood(intervals);
        AtomicBoolean hasFlooded = new AtomicBoolean();

        // This file makes the prune call the supplier below for the ensemble ID at each file listing, right after it
        // has measured the history's size.
        Files.createFile(group.directory("n1").resolve("history/foreign.ffffffff"));
        prune(0, member.state, () -> {
            if (keptBytes() <= BYTES_MAX && !hasFlooded.getAndSet(true)) {
                assertThatCode(() -> flood(14)).doesNotThrowAnyException();
            }
            return ensemble;
        });

        assertThat(hasFlooded).isTrue();
        assertThat(stopAndPrune(member.state)).isBetween(BYTES_MAX / 2, BYTES_MAX);
        assertThat(rejected()).isNotEmpty().doesNotContain(deletion - 1, deletion);
    }

    @Test
    void olderChangesOfManyTenantsDoNotDisplaceTheNewestIntervals() throws Exception {
        for (String tenant : TENANTS) {
            set("/" + tenant, 1);
            flood(3);
        }
        List<Long> snapshots = flood(6);

        stopAndPrune(member.state);

        assertThat(rejected()).isNotEmpty().allMatch(zxid -> zxid < snapshots.get(0));
    }

    @Test
    void aQuietPeriodSurvivesAFloodAlthoughItsChangesLeftNoTrace() throws Exception {
        flood(2);
        long deletion = createAndDelete("/quiet/routes");
        timeMs += HOUR_MS;
        flood(14);
        createAndDelete("/quiet/other");

        stopAndPrune(member.state);

        assertThat(rejected()).isNotEmpty().doesNotContain(deletion - 1);
    }

    @Test
    void checkpointsAreReadByTheirZxidAndNeverForALaterMoment() throws Exception {
        List<Long> snapshots = flood(30);
        stopAndPrune(member.state);
        List<Long> rejected = rejected();

        List<Long> inGaps = snapshots.stream()
                .filter(zxid -> rejected.containsAll(List.of(zxid - 1, zxid + 1)))
                .toList();
        List<Long> checkpoints =
                inGaps.stream().filter(zxid -> !rejected.contains(zxid)).toList();
        assertThat(checkpoints).as("older checkpoints are thinned").hasSizeBetween(5, inGaps.size() - 3);
        long checkpoint = checkpoints.get(1);
        assertThatThrownBy(() -> testHistory.assertRight(history, checkpoint + 1))
                .hasMessageContaining("--at " + checkpoint + " selects the last state before the gap");
        Moment byTime = new Moment(Long.MAX_VALUE, TestGroup.START_MS + checkpoint * 1_000 + 1_500);
        assertThatThrownBy(() -> history.stateAt(byTime, Replay.Progress.NONE)).isInstanceOf(HistoryException.class);

        prune(TestGroup.START_MS + checkpoint * 1_000, member.state);
        assertThat(rejected()).as("checkpoints expire").contains(checkpoint).doesNotContain(checkpoints.get(2));
    }

    @Test
    void withoutTenantsTheOldestPartIsDeleted() throws Exception {
        long deletion = createAndDelete("/quiet/routes");
        flood(14);

        stopAndPrune(MachineState.EMPTY);

        List<Long> rejected = rejected();
        assertThat(rejected).contains(deletion).endsWith(rejected.size() - 1L);
    }
}
