package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.ProposalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots are taken without pausing the apply thread, used at startup, and sent to lagging members. */
@Tag("ensemble")
@Timeout(60)
class RatisSnapshotsTest {
    private static final int KIB = 1 << 10;

    @TempDir
    Path directory;

    @Test
    void memberRestartsFromSnapshotAndTheLogAfterIt() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember first = group.awaitLeader();
            first.create("/a", "/b").get(10, TimeUnit.SECONDS);

            long index = first.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            first.create("/c").get(10, TimeUnit.SECONDS);
            long digest = first.state.digest();
            group.kill("n1");
            TestMember second = group.start("n1");

            assertThat(index).isPositive();
            // A single member elects itself immediately, and may already have applied the entry after the snapshot.
            assertThat(second.state.zxid()).as("restored before start returned").isIn(2L, 3L);
            group.awaitEqual(3);
            assertThat(second.created).as("what the log had behind it").containsExactly("/c");
            assertThat(second.state.digest()).isEqualTo(digest);
        }
    }

    /**
     * More log entries are retained than follow the snapshot that the member started from. Ratis used to stop a member
     * in this case.
     */
    @Test
    void memberThatRestartedFromASnapshotCanTakeAnotherSnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.log = new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 10, Long.MAX_VALUE);
            TestMember first = group.start("n1");
            group.awaitLeader();
            for (int i = 0; i < 20; i++) {
                first.create("/a" + i).get(10, TimeUnit.SECONDS);
            }
            long index = first.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            group.kill("n1");
            TestMember second = group.start("n1");
            group.awaitLeader();

            second.create("/b").get(10, TimeUnit.SECONDS);

            assertThat(second.node.takeSnapshot().get(10, TimeUnit.SECONDS)).isGreaterThan(index);
            second.create("/c").get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void snapshotIsTakenWhenEnoughEntriesWereApplied() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.snapshots = new RatisSettings.Snapshots(10, Long.MAX_VALUE, Long.MAX_VALUE, 2, Long.MAX_VALUE);
            TestMember only = group.start("n1");
            group.awaitLeader();

            for (int i = 0; i < 20; i++) {
                only.create("/n" + i).get(10, TimeUnit.SECONDS);
            }

            await().atMost(TestGroup.LIMIT)
                    .until(() ->
                            only.meters.get("grove.raft.snapshot.index").gauge().value() >= 10);
        }
    }

    @Test
    void membersStaggerTheirSnapshots() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.snapshots = new RatisSettings.Snapshots(300, Long.MAX_VALUE, Long.MAX_VALUE, 2, Long.MAX_VALUE);
            group.start();

            for (int entries = 120; entries <= 320; entries += 100) {
                fillUpTo(group, entries);
                int expected = entries / 100;
                await().atMost(TestGroup.LIMIT)
                        .until(() -> group.ids().stream()
                                        .filter(id -> !snapshotFiles(group, id).isEmpty())
                                        .count()
                                == expected);
            }
        }
    }

    private static void fillUpTo(TestGroup group, int index) throws Exception {
        TestMember leader;
        do {
            leader = group.awaitLeader();
            isAccepted(leader, 1, "/same");
        } while (leader.meters.get("grove.raft.commit.index").gauge().value() < index);
    }

    @Test
    void snapshotIsTakenWhenEnoughBytesWereLogged() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.snapshots = new RatisSettings.Snapshots(Long.MAX_VALUE, 100 * KIB, Long.MAX_VALUE, 2, Long.MAX_VALUE);
            TestMember only = group.start("n1");
            group.awaitLeader();
            only.create("/small").get(10, TimeUnit.SECONDS);
            assertThat(snapshotFiles(group, "n1")).isEmpty();

            only.node.propose(TestMember.batch(200 * KIB, "/large")).get(10, TimeUnit.SECONDS);

            await().atMost(TestGroup.LIMIT)
                    .until(() -> !snapshotFiles(group, "n1").isEmpty());
        }
    }

    @Test
    void concurrentRequestsShareOneSnapshotAndAnUnchangedStateNeedsNone() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            only.create("/a").get(10, TimeUnit.SECONDS);

            var first = only.node.takeSnapshot();
            var second = only.node.takeSnapshot();

            assertThat(first.get(10, TimeUnit.SECONDS)).isEqualTo(second.get(10, TimeUnit.SECONDS));
            assertThat(only.node.takeSnapshot().get(10, TimeUnit.SECONDS)).isEqualTo(first.get());
            assertThat(snapshotFiles(group, "n1")).hasSize(1);
        }
    }

    @Test
    void oldSnapshotsAndTheLogTheyCoverAreRemoved() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();

            for (int round = 0; round < 4; round++) {
                fill(group, "/r" + round, 3);
                only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            }

            await().atMost(TestGroup.LIMIT)
                    .until(() -> snapshotFiles(group, "n1").size() == 2);
            await().atMost(TestGroup.LIMIT)
                    .until(() -> only.meters
                                    .get("grove.raft.log.start.index")
                                    .gauge()
                                    .value()
                            > 5);
        }
    }

    /** The count limits alone would keep a hundred entries and three snapshots. */
    @Test
    void sizeLimitsBoundRetainedSnapshotsAndLog() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.log = new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 100, 2 << 20);
            group.snapshots = new RatisSettings.Snapshots(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 3, 1);
            TestMember only = group.start("n1");
            group.awaitLeader();

            for (int round = 0; round < 4; round++) {
                fill(group, "/r" + round, 3);
                only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            }

            await().atMost(TestGroup.LIMIT)
                    .until(() -> snapshotFiles(group, "n1").size() == 2);
            Path log = snapshotFiles(group, "n1").get(0).getParent().resolveSibling("current");
            await().atMost(TestGroup.LIMIT).until(() -> bytesOf(log) <= 3 << 20);
            long digest = only.state.digest();
            group.kill("n1");
            assertThat(group.start("n1").state.digest()).isEqualTo(digest);
        }
    }

    private static long bytesOf(Path logDirectory) throws IOException {
        long bytes = 0;
        for (LogFiles.LogFile file : LogFiles.list(logDirectory)) {
            bytes += Files.size(file.path());
        }
        return bytes;
    }

    @Test
    void laggingMemberGetsTheLeadersSnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            fill(group, "/first", 1);
            String lagging = killFollower(group);
            fill(group, "/while-away", 6);
            purgeLogs(group, 3);
            long zxid = group.awaitLeader().state.zxid();

            TestMember back = group.start(lagging);
            group.awaitEqual(zxid);
            fill(group, "/later", 1);
            zxid = group.awaitLeader().state.zxid();

            group.awaitEqual(zxid);
            assertThat(back.restores)
                    .as("at start, and by the leader's snapshot")
                    .hasValue(2);
            assertThat(back.created).doesNotContain("/while-away0").contains("/later0");
            assertThat(back.failures).isEmpty();

            long digest = back.state.digest();
            group.kill(lagging);
            TestMember again = group.start(lagging);
            group.awaitEqual(zxid);
            assertThat(again.state.digest()).isEqualTo(digest);
        }
    }

    private static String killFollower(TestGroup group) {
        group.awaitEqual(group.awaitLeader().state.zxid());
        String id = group.idOf(group.anyFollower());
        group.kill(id);
        return id;
    }

    /**
     * Takes a snapshot on every member, because any member may lead later, and waits until each log begins after the
     * index.
     */
    private static Set<Long> purgeLogs(TestGroup group, long index) throws Exception {
        group.awaitEqual(group.awaitLeader().state.zxid());
        Set<Long> snapshots = new HashSet<>();
        for (TestMember member : group.members()) {
            snapshots.add(member.node.takeSnapshot().get(10, TimeUnit.SECONDS));
            await().atMost(TestGroup.LIMIT).until(() -> logStart(member) > index);
        }
        return snapshots;
    }

    /** The leader has taken another snapshot before the member has the entries after the one that it received. */
    @Test
    void aMemberNeedsNoSecondSnapshotToCatchUp() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            fill(group, "/first", 1);
            String lagging = killFollower(group);
            fill(group, "/while-away", 6);
            Set<Long> snapshots = purgeLogs(group, 3);
            long term = group.awaitLeader().node.status().term();
            CountDownLatch installed = new CountDownLatch(1);
            CountDownLatch released = new CountDownLatch(1);
            // The first append request after the snapshot is held back, because a response to it would make the leader
            // treat the member as caught up.
            AtomicBoolean isSent = new AtomicBoolean();
            CodeInjectionForTesting.put(
                    "RaftServerImpl.installSnapshot",
                    (self, leader, args) -> lagging.equals(self.toString()) && isSent.getAndSet(true));
            CodeInjectionForTesting.put("RaftServerImpl.appendEntries", (self, leader, args) -> {
                if (lagging.equals(self.toString())
                        && isSent.get()
                        && args[0] instanceof TermIndex previous
                        && snapshots.contains(previous.getIndex())) {
                    installed.countDown();
                    return hasPassed(released);
                }
                return false;
            });
            try {
                TestMember back = group.start(lagging);
                assertThat(installed.await(20, TimeUnit.SECONDS)).isTrue();
                fill(group, "/meanwhile", 6);
                group.awaitLeader().node.takeSnapshot().get(10, TimeUnit.SECONDS);
                released.countDown();

                group.awaitEqual(group.awaitLeader().state.zxid());
                // The log of another leader may begin later, so that it has to send its snapshot, too.
                long elections = group.awaitLeader().node.status().term() - term;
                assertThat(back.restores.get()).isBetween(2, 2 + (int) elections);
            } finally {
                CodeInjectionForTesting.remove("RaftServerImpl.installSnapshot");
                CodeInjectionForTesting.remove("RaftServerImpl.appendEntries");
            }
        }
    }

    private static boolean hasPassed(CountDownLatch latch) {
        try {
            return latch.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static double logStart(TestMember member) {
        return member.meters.get("grove.raft.log.start.index").gauge().value();
    }

    @Test
    void damagedSnapshotIsSetAsideAndThePreviousSnapshotIsUsed() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.log = new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 1_000, Long.MAX_VALUE);
            TestMember only = group.start("n1");
            group.awaitLeader();
            only.create("/a").get(10, TimeUnit.SECONDS);
            only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            only.create("/b").get(10, TimeUnit.SECONDS);
            only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            long digest = only.state.digest();
            group.kill("n1");
            Path newest = snapshotFiles(group, "n1").get(1);
            flipByte(newest, 3);

            TestMember back = group.start("n1");

            group.awaitEqual(2);
            assertThat(back.state.digest()).isEqualTo(digest);
            assertThat(newest).doesNotExist();
            assertThat(newest.resolveSibling(newest.getFileName() + ".corrupt")).exists();
        }
    }

    /**
     * A full disk leaves the MD5 file empty, and some copies of a directory lack it. The snapshot has its own
     * checksums.
     */
    @Test
    void snapshotWithoutItsMd5FileIsUsed() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            purgeLog(group, only);
            long digest = only.state.digest();
            long zxid = only.state.zxid();
            group.kill("n1");
            Path newest = snapshotFiles(group, "n1").get(1);
            Path md5 = newest.resolveSibling(newest.getFileName() + ".md5");
            String content = Files.readString(md5);
            Files.writeString(md5, "");

            TestMember back = group.start("n1");

            group.awaitEqual(zxid);
            assertThat(back.state.digest()).isEqualTo(digest);
            assertThat(md5).hasContent(content);
        }
    }

    /** Simulates a file with the wrong owner: even root cannot open a link that points to itself. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a symbolic link")
    void snapshotThatCannotBeOpenedIsNotTakenForDamaged() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            purgeLog(group, only);
            long zxid = only.state.zxid();
            group.kill("n1");
            Path newest = snapshotFiles(group, "n1").get(1);
            Path elsewhere = Files.move(newest, directory.resolve("elsewhere"));
            Files.createSymbolicLink(newest, newest);

            assertThatThrownBy(() -> group.start("n1"))
                    .isInstanceOf(StartRejectedException.class)
                    .hasMessageContaining("cannot be read")
                    .hasMessageContaining(newest.toString())
                    .hasMessageNotContaining("Exception");

            Files.move(elsewhere, newest, StandardCopyOption.REPLACE_EXISTING);
            group.start("n1");
            group.awaitEqual(zxid);
        }
    }

    /** Killed after Ratis had moved the directory of snapshots away, and before it had moved the received one there. */
    @Test
    void crashInTheMiddleOfAnInstallLosesNoSnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            purgeLog(group, only);
            long digest = only.state.digest();
            long zxid = only.state.zxid();
            group.kill("n1");
            Path raft = snapshotFiles(group, "n1").get(0).getParent().getParent();
            Files.move(raft.resolve("sm"), raft.resolve("sm.tmp20260101_000000"));
            Path received = Files.createDirectories(raft.resolve("tmp").resolve("snapshot-1"));
            Files.writeString(received.resolve("snapshot.1_900"), "half of it");

            TestMember back = group.start("n1");

            group.awaitEqual(zxid);
            assertThat(back.state.digest()).isEqualTo(digest);
            assertThat(received).doesNotExist();
            assertThat(raft.resolve("sm.tmp20260101_000000")).doesNotExist();
        }
    }

    /** Ratis would start, and search for the missing entries forever. */
    @Test
    void damagedSnapshotPreventsStartIfTheLogDoesNotReachThePreviousSnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            purgeLog(group, only);
            group.kill("n1");
            flipByte(snapshotFiles(group, "n1").get(1), 3);

            for (int start = 0; start < 2; start++) {
                assertThatThrownBy(() -> group.start("n1"))
                        .isInstanceOf(StartRejectedException.class)
                        .hasMessageContaining("entries are missing");
            }
        }
    }

    /** The other members have everything: they continue, and take nothing from the damaged member. */
    @Test
    void memberOfThreeWithADamagedSnapshotAfterAPurgeIsRejected() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember follower = group.anyFollower();
            String damaged = group.idOf(follower);
            purgeLog(group, follower);
            group.kill(damaged);
            flipByte(snapshotFiles(group, damaged).get(1), 3);

            assertThatThrownBy(() -> group.start(damaged))
                    .isInstanceOf(StartRejectedException.class)
                    .hasMessageContaining("entries are missing");

            fill(group, "/later", 1);
            group.awaitEqual(group.awaitLeader().state.zxid());
        }
    }

    /** The member would vote, although it has forgotten entries that it had acknowledged. */
    @Test
    void memberWhoseStateIsLostIsRejected() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember only = group.awaitLeader();
            only.create("/a").get(10, TimeUnit.SECONDS);
            only.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            group.kill("n1");
            Path snapshot = snapshotFiles(group, "n1").get(0);
            flipByte(snapshot, 3);
            // The state after a snapshot installation: no log yet.
            Files.delete(snapshot.getParent().resolveSibling("current").resolve("log_inprogress_0"));

            for (int start = 0; start < 2; start++) {
                assertThatThrownBy(() -> group.start("n1"))
                        .isInstanceOf(StartRejectedException.class)
                        .hasMessageContaining("must not vote again");
            }
        }
    }

    /**
     * The snapshot directory is absent while Ratis installs the leader's snapshot, and a new directory would block the
     * installation.
     */
    @Test
    void snapshotWriterDoesNotRecreateAMissingDirectory() {
        Path gone = directory.resolve("gone");

        assertThatThrownBy(() -> SnapshotFiles.write(gone, TermIndex.valueOf(1, 1), MachineState.EMPTY, () -> {}))
                .isInstanceOf(IOException.class);
        assertThat(gone).doesNotExist();
    }

    /** Leaves two snapshots, and a log that reaches back to the newer one only. */
    private static void purgeLog(TestGroup group, TestMember member) throws Exception {
        for (int round = 0; round < 3; round++) {
            fill(group, "/r" + round, 3);
            group.awaitEqual(group.awaitLeader().state.zxid());
            member.node.takeSnapshot().get(10, TimeUnit.SECONDS);
        }
        double newest = member.meters.get("grove.raft.snapshot.index").gauge().value();
        await().atMost(TestGroup.LIMIT).until(() -> logStart(member) >= newest - 1);
    }

    /** Writes large entries, so that log files are closed and can be purged. */
    private static void fill(TestGroup group, String prefix, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            String path = prefix + i;
            // A leader whose process was paused for longer than the election timeout steps down, even when it is alone.
            // Its uncommitted entries are then resubmitted to the next leader.
            await().atMost(TestGroup.LIMIT)
                    .pollInterval(1, TimeUnit.MILLISECONDS)
                    .until(() -> isAccepted(group.awaitLeader(), 600 * KIB, path));
        }
    }

    private static boolean isAccepted(TestMember leader, int bytes, String path) throws Exception {
        try {
            leader.node.propose(TestMember.batch(bytes, path)).get(10, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            assertThat(e.getCause())
                    .isInstanceOfSatisfying(
                            ProposalException.class,
                            rejected -> assertThat(rejected.reason()).isEqualTo(ProposalException.Reason.NOT_LEADER));
            return false;
        }
    }

    private static void flipByte(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }

    /** A member's snapshot files, oldest first. */
    private static List<Path> snapshotFiles(TestGroup group, String id) {
        try (Stream<Path> files = Files.walk(group.directory(id).resolve("raft"))) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"))
                    .sorted((a, b) -> Long.compare(index(a), index(b)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long index(Path snapshot) {
        String name = snapshot.getFileName().toString();
        return Long.parseLong(name.substring(name.indexOf('_') + 1));
    }
}
