package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.DirectoryRejectedException;
import io.grove.ratis.directory.DirectoryRejectedException.Reason;
import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.MemberMemory;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.replication.EnsembleId;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovering the state from the data directory of a real, stopped member with two snapshots and a log. */
@Timeout(120)
class StoppedMemberTest {
    @TempDir
    Path temporary;

    private Path data;
    private TestMember member;
    private MachineState all;

    @BeforeEach
    void fillADirectory() throws Exception {
        data = temporary.resolve("data");
        Member self = TestPeers.next("n1");
        RatisSettings.Storage storage = new RatisSettings.Storage(
                data,
                new RatisSettings.Disk(0, 10_000),
                // As by default, the log reaches back to the snapshot before the newest.
                new RatisSettings.Log(1 << 20, 1 << 20, 64 << 10, 100, Long.MAX_VALUE),
                TestGroup.ON_DEMAND,
                null,
                0,
                RatisSettings.History.OFF);
        member = new TestMember(new RatisSettings(
                "lost",
                self.id(),
                List.of(self),
                "127.0.0.1",
                storage,
                new RatisSettings.Timing(60, 600, 2_000, 10_000, 1_500),
                PeerTls.OFF,
                PeerRoute.NONE));
        member.node.start();
        await().atMost(TestGroup.LIMIT).until(member::leads);
        for (int i = 0; i < 6; i++) {
            member.node.propose(TestMember.batch(300 << 10, "/n" + i, "/m" + i)).get(10, TimeUnit.SECONDS);
            if (i < 2) {
                member.node.takeSnapshot().get(10, TimeUnit.SECONDS);
            }
        }
        all = member.state;
    }

    private void stop() {
        member.node.close();
    }

    @Test
    void readsTheWholeStateWithoutModifyingTheDirectory() throws Exception {
        EnsembleId ensemble = member.node.ensemble().orElseThrow();
        stop();
        Map<Path, String> before = files();

        StoppedMember found = StoppedMember.read(data);

        assertThat(found.state().digest()).isEqualTo(all.digest());
        assertThat(found.committedZxid()).isEqualTo(all.zxid());
        assertThat(found.cluster() + " " + found.member()).isEqualTo("lost n1");
        assertThat(found.ensemble()).contains(ensemble);
        assertThat(found.damage()).isEmpty();
        assertThat(found.remarks()).isEmpty();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void needsNothingButTheSnapshotAndTheLog() throws Exception {
        stop();
        for (Path file : files().keySet()) {
            String name = file.getFileName().toString();
            if (!name.startsWith("log_") && !name.matches("snapshot\\.\\d+_\\d+")) {
                Files.delete(file);
            }
        }
        Files.move(group().resolve("sm"), group().resolve("sm.tmp17"));

        StoppedMember found = StoppedMember.read(data);

        assertThat(found.state().digest()).isEqualTo(all.digest());
        assertThat(found.damage()).isEmpty();
        assertThat(found.committedZxid())
                .as("without its memory, the member knows only of its snapshot")
                .isEqualTo(4);
    }

    @Test
    void reportsWhichEntriesMayBeUncommitted() throws Exception {
        stop();
        MemberMemory memory = MemberMemory.read(data);
        new MemberMemory(
                        memory.term(),
                        memory.votedFor(),
                        memory.committedIndex() - 1,
                        memory.configurationIndex(),
                        memory.configuration(),
                        memory.others())
                .write(data);

        StoppedMember found = StoppedMember.read(data);

        assertThat(found.state().digest()).isEqualTo(all.digest());
        assertThat(found.committedZxid()).isEqualTo(all.zxid() - 2);
    }

    /** The entries were being truncated because a later leader did not have them. */
    @Test
    void skipsEntriesThatWereBeingTruncated() throws Exception {
        stop();
        long last = MemberMemory.read(data).committedIndex();
        Files.writeString(group().resolve("current").resolve("grove.cut"), last + "\n");

        assertThat(StoppedMember.read(data).state().zxid()).isEqualTo(all.zxid() - 2);
    }

    @Test
    void logDamageLosesOnlyLaterEntries() throws Exception {
        stop();
        Path last = LogFiles.list(group().resolve("current")).stream()
                .reduce((one, other) -> other)
                .orElseThrow()
                .path();
        byte[] bytes = Files.readAllBytes(last);
        bytes[100] ^= 4;
        Files.write(last, bytes);

        StoppedMember found = StoppedMember.read(data);

        assertThat(found.damage().orElseThrow()).contains(last.toString(), "damaged at byte 8");
        assertThat(found.state().zxid()).isBetween(4L, all.zxid() - 2);
        Files.delete(last);
        assertThat(StoppedMember.read(data).damage().orElseThrow()).contains("this member had committed entries up to");
    }

    @Test
    void fallsBackToThePreviousSnapshotIfTheNewestIsDamaged() throws Exception {
        stop();
        Path newest = SnapshotFiles.list(group().resolve("sm")).get(0).getFile().getPath();
        Files.write(newest, new byte[] {1, 2, 3});

        StoppedMember found = StoppedMember.read(data);

        assertThat(found.damage()).isEmpty();
        assertThat(found.state().digest()).isEqualTo(all.digest());
        assertThat(found.remarks()).singleElement().asString().contains(newest.toString());
    }

    @Test
    void rejectsADirectoryThatIsInUseOrHasNoMemberData() throws Exception {
        assertThat(rejection(data)).isEqualTo(Reason.FOLDER_IN_USE);
        stop();
        assertThat(rejection(temporary)).isEqualTo(Reason.NO_MEMBER);
        assertThat(rejection(temporary.resolve("none"))).isEqualTo(Reason.NO_MEMBER);
        for (Path file : files().keySet()) {
            if (file.startsWith(group())) {
                Files.delete(file);
            }
        }
        assertThat(rejection(data)).isEqualTo(Reason.NO_DATA);
    }

    private static Reason rejection(Path directory) {
        return catchThrowableOfType(DirectoryRejectedException.class, () -> StoppedMember.read(directory))
                .reason();
    }

    private Path group() throws IOException {
        return SnapshotFiles.entries(data.resolve("raft"), "").get(0);
    }

    /** Returns all files with their size and modification time, to detect writes. */
    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> found = Files.walk(data)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return files;
    }
}
