package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.Quarantine;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.directory.SnapshotName;
import io.grove.ratis.directory.StartRejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The volume is not filled here: the required free space is raised until the member treats the volume as full. */
@Timeout(60)
class FullVolumeTest {
    private final List<Long> askedOfLastReserve = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private TestGroup group;
    private long zxid;
    private long digest;

    /** Leaves a stopped member with history, two snapshots, retained log, and log files that no snapshot covers. */
    @BeforeEach
    void fill() throws Exception {
        group = new TestGroup(directory, 1);
        group.log = new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 1_000, Long.MAX_VALUE);
        TestMember only = group.start().awaitLeader();
        for (int snapshots = 0; snapshots < 2; snapshots++) {
            write(only);
            only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
        }
        write(only);
        group.close("n1");
        assertThat(snapshots()).hasSize(2);
        assertThat(history()).isNotEmpty();
        assertThat(logFiles()).hasSizeGreaterThan(6);
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aRunningMemberKeepsOneSnapshotAndTheLogAfterIt() throws Exception {
        require(Files.getFileStore(directory).getUsableSpace() / 10 * 6);
        group.start("n1");

        awaitReleased();
        write(group.awaitLeader());
        awaitReleased();

        assertThat(askedOfLastReserve).isEmpty();
        group.kill("n1");
        assertStartsWithAllData();
    }

    @Test
    void aStartingMemberReleasesEverythingBeforeItGivesUp() throws Exception {
        startOnFullVolume("enlarge the volume");

        assertReleased();
        assertThat(askedOfLastReserve).isNotEmpty();
        assertStartsWithAllData();
    }

    @Test
    void entriesThatMayNotBeCommittedStayInTheLog() throws Exception {
        MemberMemory memory = MemberMemory.read(data());
        long committed = memory.committedIndex() - 4;
        remember(committed, memory.configurationIndex());

        startOnFullVolume("MiB free");

        assertThat(snapshots()).extracting(SnapshotName::index).containsExactly(committed);
        assertStartsWithAllData();
    }

    @Test
    void aMemberListThatRatisHasNotStoredStaysInTheLog() throws Exception {
        long firstList = MemberMemory.read(data()).configurationIndex();
        group.start("n1");
        write(group.awaitLeader());
        group.close("n1");
        MemberMemory memory = MemberMemory.read(data());
        remember(memory.committedIndex(), firstList);

        startOnFullVolume("MiB free");

        assertThat(snapshots()).extracting(SnapshotName::index).containsExactly(memory.configurationIndex() - 1);
    }

    @Test
    void aDamagedSnapshotDoesNotReplaceTheLog() throws Exception {
        Files.write(snapshots().get(0).path(), new byte[100]);

        startOnFullVolume("MiB free");

        assertStartsWithAllData();
    }

    @Test
    void theFilesOfADivergedMemberStay() throws Exception {
        Quarantine.begin(data(), "another digest");

        startOnFullVolume("diverged from");

        assertThat(snapshots()).hasSize(2);
        assertThat(history()).isNotEmpty();
    }

    private void write(TestMember member) throws Exception {
        for (int i = 0; i < 8; i++) {
            member.node.propose(TestMember.setData(300 << 10, 1)).get(10, TimeUnit.SECONDS);
        }
        zxid = member.state.zxid();
        digest = member.state.digest();
    }

    private void require(long freeBytes) {
        group.disk = new RatisSettings.Disk(freeBytes, 10_000, (needed, wanted) -> askedOfLastReserve.add(wanted));
    }

    private void startOnFullVolume(String reason) throws IOException {
        require(Files.getFileStore(directory).getTotalSpace() - 1);
        assertThatThrownBy(() -> group.start("n1"))
                .isInstanceOf(StartRejectedException.class)
                .hasMessageContaining(reason);
    }

    private void remember(long committedIndex, long configurationIndex) throws IOException {
        MemberMemory old = MemberMemory.read(data());
        new MemberMemory(
                        old.term(),
                        old.votedFor(),
                        committedIndex,
                        configurationIndex,
                        old.configuration(),
                        old.others())
                .write(data());
    }

    private void awaitReleased() {
        await().atMost(TestGroup.LIMIT).untilAsserted(this::assertReleased);
    }

    private void assertReleased() throws IOException {
        assertThat(history()).isEmpty();
        assertThat(snapshots()).hasSize(1);
        assertThat(logFiles()).hasSize(1);
    }

    private void assertStartsWithAllData() throws StartRejectedException {
        require(0);
        TestMember back = group.start("n1");
        group.awaitEqual(zxid);
        assertThat(back.state.digest()).isEqualTo(digest);
    }

    private Path data() {
        return group.directory("n1");
    }

    private Path raft() throws IOException {
        return SnapshotFiles.entries(data().resolve("raft"), "").get(0);
    }

    private List<Path> history() throws IOException {
        return SnapshotFiles.entries(data().resolve("history"), "");
    }

    private List<SnapshotName> snapshots() throws IOException {
        return SnapshotName.list(List.of(raft().resolve("sm")));
    }

    private List<LogFiles.LogFile> logFiles() throws IOException {
        return LogFiles.list(raft().resolve("current"));
    }
}
