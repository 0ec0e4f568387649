package io.grove.ratis.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.machine.Restoration;
import io.grove.ratis.RatisMembershipTest;
import io.grove.ratis.TestGroup;
import io.grove.ratis.TestMember;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.MemberId;
import io.grove.snapshot.SnapshotSamples;
import io.grove.testing.States;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** New Raft groups that start from a backup. */
@Tag("ensemble")
@Timeout(120)
class RestoreTest {
    @TempDir
    Path directory;

    private final MachineState old = States.rich();

    @Test
    void allMembersBeginWithTheBackupAndContinue() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 3)) {
            group.restoreFrom = backup("backup", old);
            group.start();
            MachineState begin = Restoration.of(old);
            group.members().forEach(member -> assertThat(member.state.zxid()).isGreaterThanOrEqualTo(begin.zxid()));

            group.awaitLeader().create("/after").get(10, TimeUnit.SECONDS);

            group.awaitEqual(begin.zxid() + 1);
        }
    }

    @Test
    void restoredStateSurvivesRestartsWithAndWithoutRestoreSetting() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 1)) {
            group.restoreFrom = backup("backup", old);
            group.start().awaitLeader().create("/after").get(10, TimeUnit.SECONDS);
            long zxid = group.member("n1").state.zxid();

            group.kill("n1");
            group.start("n1");
            group.awaitLeader();
            group.awaitEqual(zxid);
            group.kill("n1");
            group.restoreFrom = null;
            group.start("n1");
            group.awaitLeader();
            group.awaitEqual(zxid);
        }
    }

    @Test
    void initialMembersTakeTimeFromDirectoryNumbersUnlessAnyIsFromEarlierVersion() throws Exception {
        long nowMs = TestGroup.START_MS - 1;

        assertThat(firstZxids(
                        "dated",
                        DirectoryNumber.at(nowMs),
                        DirectoryNumber.at(2 * nowMs),
                        DirectoryNumber.at(nowMs - 9)))
                .containsOnly(nowMs * 1_000);
        assertThat(firstZxids("mixed", DirectoryNumber.at(nowMs), 4711, DirectoryNumber.at(nowMs)))
                .containsOnly(Restoration.of(old).zxid());
    }

    /**
     * Each initial member restores independently. n1 restores twice, as after a crash before its snapshot got its final
     * name.
     */
    private List<Long> firstZxids(String name, long n1, long n2, long n3) throws Exception {
        List<Long> zxids = new ArrayList<>();
        try (TestGroup group = new TestGroup(directory.resolve(name), 3)) {
            group.restoreFrom = backup("backup", old);
            for (String id : List.of("n1", "n2", "n3", "n1")) {
                try (StorageGuard guard = StorageGuard.enter(group.settings(id), FeatureLevel.KNOWN)) {
                    if (!guard.standing().isAdmitted()) {
                        guard.begin(Map.of(new MemberId("n1"), n1, new MemberId("n2"), n2, new MemberId("n3"), n3));
                    }
                    SingleFileSnapshotInfo written = guard.toRestore().writeTo(directory);
                    zxids.add(SnapshotFiles.read(written, FeatureLevel.KNOWN)
                            .state()
                            .zxid());
                }
            }
        }
        return zxids;
    }

    @Test
    void aSnapshotOfTheRestoredGroupIsTaken() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 3)) {
            group.restoreFrom = backup("backup", old);
            group.start().awaitLeader().create("/after").get(10, TimeUnit.SECONDS);
            TestMember leader = group.awaitLeader();
            leader.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            leader.create("/more").get(10, TimeUnit.SECONDS);

            group.awaitEqual(Restoration.of(old).zxid() + 2);
        }
    }

    @Test
    void membersWithDifferentBackupsGetDifferentGroupIds() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 3)) {
            group.restoreFrom = backup("one", old);
            group.start("n1");
            group.restoreFrom = backup("other", States.after(old, new Command.Barrier()));
            group.start("n2");
            group.restoreFrom = null;
            group.start("n3");

            assertThat(group.members().stream()
                            .map(member -> member.node.groupId())
                            .distinct())
                    .hasSize(3);
        }
    }

    @Test
    void damagedBackupsAreRejectedAndLeaveNothingBehind() throws Exception {
        byte[] good = SnapshotSamples.bytes(old);
        byte[] flipped = good.clone();
        flipped[good.length / 2] ^= 1;
        byte[] newer = SnapshotSamples.bytes(States.after(old, new Command.RaiseFeatureLevel(FeatureLevel.KNOWN + 1)));
        try (TestGroup group = new TestGroup(directory.resolve("group"), 1)) {
            group.restoreFrom = directory.resolve("none");
            assertRejected(group, Reason.BAD_BACKUP, "cannot be read");
            group.restoreFrom = Files.write(directory.resolve("flipped"), flipped);
            assertRejected(group, Reason.BAD_BACKUP, "damaged");
            group.restoreFrom = Files.write(directory.resolve("cut"), Arrays.copyOf(good, good.length - 1));
            assertRejected(group, Reason.BAD_BACKUP, "truncated");
            group.restoreFrom = Files.write(directory.resolve("newer"), newer);
            assertRejected(group, Reason.BAD_BACKUP, "feature level");

            group.restoreFrom = backup("good", old);
            group.start("n1");
            assertThat(group.member("n1").state.zxid()).isEqualTo(TestGroup.START_MS * 1_000);
        }
    }

    @Test
    void aDirectoryThatIsInUseIsNotRestoredInto() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 1)) {
            group.start().awaitLeader().create("/mine").get(10, TimeUnit.SECONDS);
            group.kill("n1");
            group.restoreFrom = backup("backup", old);

            assertRejected(group, Reason.NOT_EMPTY, "a restore needs an empty directory");

            group.restoreFrom = null;
            group.start("n1");
            group.awaitLeader();
            assertThat(group.member("n1").created).containsExactly("/mine");
        }
    }

    /**
     * An added member gets all its data from the other members. The restore setting may be the same on all members, and
     * may stay set.
     */
    @Test
    void addedMemberRestartsWithRestoreSetting() throws Exception {
        try (TestGroup group = new TestGroup(directory.resolve("group"), 1)) {
            group.restoreFrom = backup("backup", old);
            group.start().awaitLeader().create("/after").get(10, TimeUnit.SECONDS);
            group.join("n2");
            group.kill("n2");
            TestMember added = group.join("n2");
            RatisMembershipTest.addListener(group, added);
            await().atMost(TestGroup.LIMIT).until(added.node::isAdmitted);
            long zxid = group.awaitLeader().state.zxid();
            group.awaitEqual(zxid);
            group.kill("n2");

            assertThat(group.join("n2").node.isAdmitted()).isTrue();
            group.awaitEqual(zxid);

            group.kill("n2");
            group.restoreFrom = backup("other", States.after(old, new Command.Barrier()));
            assertThatThrownBy(() -> group.join("n2")).hasMessageContaining("a restore needs an empty directory");
        }
    }

    private static void assertRejected(TestGroup group, Reason reason, String message) {
        assertThatThrownBy(() -> group.start("n1"))
                .isInstanceOfSatisfying(
                        StartRejectedException.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason))
                .hasMessageContaining(message);
    }

    private Path backup(String name, MachineState state) throws IOException {
        return Files.write(directory.resolve(name), SnapshotSamples.bytes(state));
    }
}
