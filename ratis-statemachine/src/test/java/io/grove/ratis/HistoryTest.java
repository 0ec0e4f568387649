package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.history.StateAt;
import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.HistoryFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history that one real member keeps. */
@Timeout(120)
class HistoryTest {
    private static final long DAY_MS = 86_400_000;

    @TempDir
    Path directory;

    private final AtomicLong nowMs = new AtomicLong(TestGroup.START_MS);
    private TestGroup group;
    private TestHistory testHistory;
    private TestMember member;
    private String ensemble;

    private void start(long ageMs, long bytesMax) throws Exception {
        group = new TestGroup(directory.resolve("group"), 1);
        group.history = new RatisSettings.History(ageMs, bytesMax, nowMs::get);
        testHistory = new TestHistory(group, 1);
        member = group.start().awaitLeader();
        ensemble = member.node.ensemble().orElseThrow().toString();
    }

    @AfterEach
    void stop() {
        group.close();
    }

    private Path kept() {
        return group.directory("n1").resolve("history");
    }

    private List<Path> keptFiles() throws IOException {
        return SnapshotFiles.entries(kept(), "");
    }

    /** Prunes as the member's own thread does every few seconds, but with the given minimum of free space. */
    private long prune(long freeBytesMin) throws IOException {
        group.disk = new RatisSettings.Disk(freeBytesMin, 10_000);
        Path raft =
                SnapshotFiles.entries(group.directory("n1").resolve("raft"), "").get(0);
        return new HistoryDirectory(
                        group.settings("n1").storage(), new HistoryFiles(group.directory("n1"), raft, () -> ensemble))
                .prune(nowMs.get() - DAY_MS, member.state);
    }

    @Test
    void eachHistoricalStateHasTheDigestThatTheMemberHadThen() throws Exception {
        start(DAY_MS, 1L << 30);
        testHistory.fill(member, 4);
        testHistory.write(member);
        History history = TestHistory.of(member);

        testHistory.assertRight(history, 30);
        assertThat(testHistory.rejected(history, member.state.zxid(), 1)).isEmpty();
        assertThat(keptFiles()).anyMatch(file -> file.toString().contains("log_0-"));
        long thirdEntryMs = TestGroup.START_MS + 3 * TestHistory.STEP_MS;
        assertThat(zxidAt(history, thirdEntryMs)).isEqualTo(6);
        assertThat(zxidAt(history, thirdEntryMs - 1)).isEqualTo(4);
        assertThatThrownBy(() -> testHistory.assertRight(history, 43))
                .hasMessageContaining("no zxid 43: the history ends at zxid 42");
        await().atMost(TestGroup.LIMIT)
                .untilAsserted(() -> assertThat(member.node.history().reach()).hasValueSatisfying(reach -> {
                    assertThat(List.of(reach.zxid(), reach.timeMs()))
                            .containsExactly(0L, TestGroup.START_MS + TestHistory.STEP_MS);
                    assertThat(reach.bytes()).isGreaterThan(2L << 20);
                }));

        group.close("n1");
        assertThat(testHistory.rejected(new StoppedHistory(group.directory("n1")), 42, 3))
                .isEmpty();
        assertThat(testHistory.rejected(TestHistory.of(restarted(42)), 42, 3)).isEmpty();
    }

    private TestMember restarted(long zxid) throws Exception {
        TestMember again = group.start("n1");
        group.awaitEqual(zxid);
        return again;
    }

    private static long zxidAt(History history, long timeMs) throws IOException {
        return history.stateAt(new Moment(Long.MAX_VALUE, timeMs), Replay.Progress.NONE)
                .state()
                .zxid();
    }

    @Test
    void theOldestHistoryIsPrunedByAgeSizeAndFreeSpace() throws Exception {
        start(DAY_MS, 4 << 20);
        testHistory.fill(member, 6);
        group.close("n1");
        History history = new StoppedHistory(group.directory("n1"));

        assertThat(prune(0)).isBetween(1L << 20, 4L << 20);
        List<Long> tooMuch = testHistory.rejected(history, 60, 10);
        assertThat(tooMuch).startsWith(0L, 10L, 20L).doesNotContain(40L);
        assertThatThrownBy(() -> testHistory.assertRight(history, 5))
                .isInstanceOfSatisfying(
                        HistoryException.class,
                        gap -> assertThat(gap.resumesAt().orElseThrow().zxid()).isEqualTo(10L * tooMuch.size()));

        nowMs.set(testHistory.timeMs() - TestHistory.STEP_MS + DAY_MS);
        assertThat(prune(0)).isPositive();
        assertThat(testHistory.rejected(history, 60, 5))
                .as("the state of a day ago stays")
                .endsWith(45L);

        assertThat(prune(Files.getFileStore(directory).getUsableSpace())).isZero();
        assertThat(keptFiles()).isEmpty();
        testHistory.assertRight(history, 60);
    }

    @Test
    void aClockThatJumpsAheadDeletesNothing() throws Exception {
        start(DAY_MS, 1L << 30);
        nowMs.addAndGet(2 * DAY_MS);
        testHistory.fill(member, 4);

        await().atMost(TestGroup.LIMIT)
                .until(() -> member.node
                        .history()
                        .reach()
                        .filter(reach -> reach.bytes() > 2L << 20)
                        .isPresent());
        testHistory.assertRight(TestHistory.of(member), 1);
    }

    @Test
    void aSnapshotThatIsLargerThanTheLogBeforeItIsLeftOut() throws Exception {
        start(DAY_MS, 1L << 30);
        testHistory.write(member);
        for (int i = 0; i < 8; i++) {
            member.create("/n" + i).get();
            member.node.takeSnapshot().get();
        }
        group.close("n1");

        prune(0);

        assertThat(keptFiles()).as("of six").hasSizeLessThan(2);
        assertThat(testHistory.rejected(new StoppedHistory(group.directory("n1")), 10, 1))
                .isEmpty();
    }

    @Test
    void disabledHistoryKeepsNoFiles() throws Exception {
        start(0, 1L << 30);
        testHistory.fill(member, 4);

        assertThat(kept()).doesNotExist();
        await().atMost(TestGroup.LIMIT)
                .untilAsserted(() -> assertThat(testHistory.rejected(TestHistory.of(member), 40, 5))
                        .contains(0L, 15L)
                        .doesNotContain(40L));
    }

    /**
     * NO_SILENT_GAP: a bad history file causes an error. The foreign files, from another ensemble, have the same names,
     * sizes, zxids and times.
     */
    @Test
    void aMissingDamagedSwappedOrForeignFileNeverGivesAWrongTree() throws Exception {
        start(DAY_MS, 1L << 30);
        testHistory.fill(member, 4);
        group.close("n1");
        Path foreign = foreignHistory();
        History history = new StoppedHistory(group.directory("n1"));
        List<Path> files = keptFiles();
        assertThat(files).anyMatch(file -> file.toString().contains("snapshot")).hasSizeGreaterThan(3);

        for (Path file : files) {
            byte[] own = Files.readAllBytes(file);
            byte[] flipped = own.clone();
            flipped[own.length / 3] ^= 1;
            byte[] swapped = Files.readAllBytes(files.get((files.indexOf(file) + 1) % files.size()));
            byte[] ofOthers = Files.readAllBytes(
                    SnapshotFiles.entries(foreign, file.getFileName().toString().replaceFirst("\\w+$", ""))
                            .get(0));
            for (byte[] content :
                    List.of(new byte[0], Arrays.copyOf(own, own.length / 2), flipped, swapped, ofOthers)) {
                Files.write(file, content);
                List<Long> rejected = testHistory.rejected(history, 40, 5);
                assertThat(rejected.isEmpty() && file.toString().contains("log_"))
                        .as("%s is not noticed", file)
                        .isFalse();
            }
            Files.delete(file);
            testHistory.rejected(history, 40, 5);
            Files.write(file, own);
        }
        assertThat(testHistory.rejected(history, 40, 5)).isEmpty();

        Files.move(kept(), directory.resolve("aside"));
        Files.move(foreign, kept());
        assertThat(testHistory.rejected(history, 40, 5)).contains(5L, 15L);
    }

    private Path foreignHistory() throws Exception {
        try (TestGroup other = new TestGroup(directory.resolve("other"), 1)) {
            TestHistory writes = new TestHistory(other, 2);
            writes.fill(other.start().awaitLeader(), 4);
            other.close("n1");
            return other.directory("n1").resolve("history");
        }
    }

    @Test
    void neitherABrokenDirectoryNorAStalledReaderHarmsTheMember() throws Exception {
        start(DAY_MS, 1L << 30);
        Files.createFile(kept());
        testHistory.fill(member, 2);
        await().atMost(TestGroup.LIMIT)
                .until(() -> member.meters
                                .get("grove.history.failures")
                                .functionCounter()
                                .count()
                        > 0);
        Files.delete(kept());

        // The reader stalls in its snapshot while the member replaces all files.
        StateAt search = new StateAt(Moment.ofZxid(20));
        member.node.history().read(Moment.ofZxid(20), new Replay(search, (zxid, timeMs) -> fillOnce()));

        assertThat(search.found().state().zxid()).isEqualTo(20);
        assertThat(member.state.zxid()).isEqualTo(50);
        assertThat(member.failures).isEmpty();
    }

    private void fillOnce() {
        try {
            testHistory.fill(member, member.state.zxid() == 20 ? 3 : 0);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aPurgeContinuesAfterARestartFromItsSnapshot() throws IOException {
        group = new TestGroup(directory.resolve("group"), 1);
        RatisSettings.Storage storage = group.settings("n1").storage();
        HistoryFiles files = new HistoryFiles(directory, directory, () -> "");
        LogPurge purge = new LogPurge(storage, new HistoryDirectory(storage, files));
        purge.snapshotLoaded(2);
        purge.open(files.log());

        purge.purgeBefore(1);

        assertThat(purge.purgeableIndex(2)).isEqualTo(2);
    }

    @Test
    void aPurgeLeavesNoOverwrittenValueOnTheDisk() throws Exception {
        start(DAY_MS, 1L << 30);
        byte[] secret = "leaked-secret".getBytes(StandardCharsets.UTF_8);
        testHistory.propose(member, secret);
        testHistory.fill(member, 3);
        testHistory.propose(member, secret);
        member.node.takeSnapshot().get();
        testHistory.propose(member, new byte[0]);
        assertThat(keptFiles()).isNotEmpty();

        member.node.history().purge(member.node.status().term(), 120_000).get();

        assertThat(TestHistory.filesWith(group.directory("n1"), "leaked-secret"))
                .isEmpty();
        assertThat(keptFiles()).isEmpty();
        assertThat(testHistory.rejected(TestHistory.of(member), 33, 1)).hasSize(33);
        group.close("n1");
        restarted(33);
        testHistory.write(group.awaitLeader());
    }
}
