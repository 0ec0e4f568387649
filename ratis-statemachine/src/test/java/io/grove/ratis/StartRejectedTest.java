package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.Member;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.replication.ProposalException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the conditions under which a member refuses to start, each with a one-line message. */
@Tag("ensemble")
@Timeout(60)
class StartRejectedTest {
    private static final RatisSettings.Timing TIMING = new RatisSettings.Timing(60, 120, 2_000, 10_000, 1_500);

    @TempDir
    Path temporary;

    private Path data;
    private Member self;

    @BeforeEach
    void prepare() {
        data = temporary.resolve("data");
        self = TestPeers.next("n1");
    }

    @Test
    void directoryOfAnotherCluster() throws Exception {
        runOnce();

        assertThat(rejection(settings("c2", self)))
                .startsWith("OTHER_CLUSTER")
                .contains("'c1'")
                .contains("'c2'");
    }

    @Test
    void directoryOfAnotherMember() throws Exception {
        runOnce();
        Member other = TestPeers.at("n2", self.raftAddress());

        assertThat(rejection(settings("c1", other)))
                .startsWith("OTHER_MEMBER")
                .contains("'n1'")
                .contains("'n2'");
    }

    @Test
    void directoryWithALogButNoMarker() throws Exception {
        runOnce();
        Files.delete(data.resolve("grove.member"));

        assertThat(rejection(settings("c1", self))).startsWith("MARKER_MISSING");
    }

    @Test
    void directoryWithAMarkerButNoLog() throws Exception {
        runOnce();
        try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }

        assertThat(rejection(settings("c1", self))).startsWith("UNUSABLE_DATA").contains("its log is gone");
    }

    @Test
    void damagedMarker() throws Exception {
        runOnce();
        for (String damaged : List.of("", "format=\\u00zz")) {
            Files.writeString(data.resolve("grove.member"), damaged);

            assertThat(rejection(settings("c1", self)))
                    .startsWith("UNUSABLE_DATA")
                    .contains("grove.member");
        }
    }

    @Test
    void directoryInUse() throws Exception {
        RatisNode running = new TestMember(settings("c1", self)).node;
        running.start();
        try {
            Member sameDirectory = TestPeers.next(self.id().value());

            assertThat(rejection(settings("c1", sameDirectory))).startsWith("FOLDER_IN_USE");
        } finally {
            running.close();
        }
    }

    @Test
    void directoryThatCannotBeMade() throws Exception {
        Files.writeString(temporary.resolve("file"), "");
        data = temporary.resolve("file").resolve("data");

        assertThat(rejection(settings("c1", self))).startsWith("NOT_WRITABLE").contains(data.toString());
    }

    /** An unfinished snapshot is deleted before the member checks the free space. */
    @Test
    void tooLittleSpace() throws IOException {
        RatisSettings.Storage storage = new RatisSettings.Storage(
                data,
                new RatisSettings.Disk(Long.MAX_VALUE, 10_000),
                RatisSettings.Log.DEFAULT,
                RatisSettings.Snapshots.DEFAULT,
                null,
                0,
                RatisSettings.History.OFF);
        RatisSettings settings = new RatisSettings(
                "c1", self.id(), List.of(self), "127.0.0.1", storage, TIMING, PeerTls.OFF, PeerRoute.NONE);
        assertThat(rejection(settings)).startsWith("DISK_FULL").contains("MiB free");
        Path unfinished = Files.createDirectories(
                        data.resolve("raft").resolve("group").resolve("sm"))
                .resolve("snapshot.1_1.tmp");
        Files.writeString(unfinished, "half of it");

        assertThat(rejection(settings)).startsWith("DISK_FULL");
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void portInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(self.raftPort(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(rejection(settings("c1", self)))
                    .startsWith("PORT_IN_USE")
                    .contains(Integer.toString(taken.getLocalPort()));
        }
    }

    @Test
    void logWithAGapAfterTheSnapshot() throws Exception {
        runOnce();
        Path log = logDirectory();
        Files.move(log.resolve("log_inprogress_0"), log.resolve("log_inprogress_7"));

        assertThat(rejection(settings("c1", self))).startsWith("LOG_GAP").contains("entry 7");
    }

    @Test
    void damagedLog() throws Exception {
        runOnce();
        Path file = logDirectory().resolve("log_inprogress_0");
        byte[] bytes = Files.readAllBytes(file);
        bytes[12] ^= 1;
        Files.write(file, bytes);

        assertThat(rejection(settings("c1", self))).startsWith("LOG_DAMAGED").contains("log_inprogress_0");
    }

    /** The start succeeds, because a crash leaves such a record. */
    @Test
    void logWithATornRecordAtItsEndIsCutAndUsed() throws Exception {
        runOnce();
        Path file = logDirectory().resolve("log_inprogress_0");
        // A length of 5,000, of which one sector was written.
        byte[] torn = Arrays.copyOf(new byte[] {(byte) 0x88, 0x27, 0x08, 0x01, 0x10, 0x02}, 8_192);
        Files.write(file, torn, StandardOpenOption.APPEND);

        runOnce();

        TestMember back = new TestMember(settings("c1", self));
        back.node.start();
        await().atMost(TestGroup.LIMIT).until(() -> back.created.size() == 2);
        back.node.close();
    }

    @Test
    void logThatHasLostAcknowledgedEntries() throws Exception {
        runOnce();
        Path file = logDirectory().resolve("log_inprogress_0");
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 5));

        assertThat(rejection(settings("c1", self))).startsWith("LOG_SHORT");
    }

    @Test
    void failedStartReleasesTheDirectoryAndThePort() throws Exception {
        runOnce();
        rejection(settings("c2", self));

        runOnce();
    }

    private RatisSettings settings(String cluster, Member member) {
        RatisSettings.Storage storage = new RatisSettings.Storage(
                data,
                new RatisSettings.Disk(0, 10_000),
                RatisSettings.Log.DEFAULT,
                RatisSettings.Snapshots.DEFAULT,
                null,
                0,
                RatisSettings.History.OFF);
        return new RatisSettings(
                cluster, member.id(), List.of(member), "127.0.0.1", storage, TIMING, PeerTls.OFF, PeerRoute.NONE);
    }

    /**
     * Runs a member until it leads and has logged a write, and stops it once its whole log is committed. After a
     * machine pause it steps down, and then leads again.
     */
    private void runOnce() throws Exception {
        TestMember member = new TestMember(settings("c1", self));
        member.node.start();
        await().atMost(TestGroup.LIMIT).until(() -> member.leads() && isAcknowledged(member.create("/a")));
        await().atMost(TestGroup.LIMIT)
                .until(() -> member.node.status().committedIndex()
                        == member.node.logEnd().index());
        member.node.close();
        assertThat(member.failures).isEmpty();
    }

    private static boolean isAcknowledged(CompletableFuture<?> write) throws Exception {
        try {
            write.get(10, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(ProposalException.class);
            return false;
        }
    }

    private Path logDirectory() throws IOException {
        try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
            return groups.findFirst().orElseThrow().resolve("current");
        }
    }

    /** The reason and the message, which is one line. */
    private static String rejection(RatisSettings settings) {
        RatisNode node = new TestMember(settings).node;
        StartRejectedException rejected = catchThrowableOfType(StartRejectedException.class, node::start);
        assertThat(rejected).isNotNull();
        assertThat(rejected.getMessage()).doesNotContain("\n");
        assertThat(rejected.reason()).isNotNull().isInstanceOf(Reason.class);
        return rejected.reason() + " " + rejected.getMessage();
    }
}
