package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests installing a snapshot that overlaps the log, and an installation that fails. */
@Tag("ensemble")
@Timeout(60)
class InstallGapTest {
    private static final long TERM = 7;

    @TempDir
    Path directory;

    private Path made;

    @BeforeEach
    void makeDirectory() throws IOException {
        made = Files.createDirectory(directory.resolve("leader"));
    }

    private Path snapshot(TermIndex last) throws IOException {
        return SnapshotFiles.write(made, last, MachineState.EMPTY, () -> {})
                .getFile()
                .getPath();
    }

    private static SnapshotChunkProto.Builder part(InstallSnapshotRequestProto whole, int index) {
        return whole.getSnapshotChunk().toBuilder().setRequestIndex(index);
    }

    private static InstallSnapshotRequestProto with(
            InstallSnapshotRequestProto whole, SnapshotChunkProto.Builder part) {
        return whole.toBuilder().setSnapshotChunk(part).build();
    }

    /**
     * RB-05: When Ratis installs a snapshot, it drops everything that waits for the disk, even entries after the
     * snapshot; it would then acknowledge those entries when they are resent, although they are never written.
     */
    @Test
    void aSnapshotBehindTheEndOfTheLogIsNotInstalled() throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory.resolve("n1"), new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port)) {
            assertThat(leader.append(peers.append(N2, TERM, null, 10)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            TermIndex last = TermIndex.valueOf(TERM, 5);

            InstallSnapshotResult result = leader.install(peers.install(N2, TERM, "a", last, snapshot(last)))
                    .getResult();

            assertThat(result).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
            await().atMost(20, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(peers.state.zxid()).isEqualTo(6));
            assertThat(peers.division.getRaftLog().getNextIndex()).isEqualTo(10);
        }
    }

    /**
     * RB-52: Ratis would drop the queued work of its log writer. An entry of the same term would never be answered, and
     * an entry of a new term, which needs a new log file, would make Ratis shut down.
     */
    @ParameterizedTest
    @ValueSource(longs = {TERM - 1, TERM})
    void aSnapshotWaitsUntilEarlierEntriesAreWritten(long firstTerm) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory.resolve("n1"), new SocketRpcType());
                LogStalls stalls = new LogStalls(peers.division);
                PeerLine leader = new PeerLine(peers.port)) {
            LogStalls.Stall sync = stalls.nextSync();
            var _ = peers.send(peers.append(N2, firstTerm, null, 2));
            sync.awaitBegun();
            Future<?> queued = peers.send(peers.append(N2, TERM, TermIndex.valueOf(firstTerm, 1), 4));
            await().atMost(TestGroup.LIMIT)
                    .until(() -> peers.division.getRaftLog().getNextIndex() == 4);
            TermIndex last = TermIndex.valueOf(TERM, 100);
            InstallSnapshotRequestProto request = peers.install(N2, TERM, "a", last, snapshot(last));

            Future<InstallSnapshotReplyProto> installed = PlayedPeers.inBackground(() -> leader.install(request));
            await().atMost(TestGroup.LIMIT).until(() -> installed.isDone() || isWaitingForTheDisk());
            sync.end();

            assertThat(installed.get().getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
            assertThat(leader.append(peers.append(N2, TERM, last, 102)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(queued).succeedsWithin(TestGroup.LIMIT);
        }
    }

    private static boolean isWaitingForTheDisk() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getMethodName().equals("awaitLogWritten"));
    }

    /**
     * RB-12: The transfer ID is crafted to name the directory that Ratis moves away before it looks for the received
     * files.
     */
    @Test
    void aMemberResumesAfterAFailedSnapshotInstallation() throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory.resolve("n1"), new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port)) {
            TermIndex last = TermIndex.valueOf(TERM, 100);
            Path snapshot = snapshot(last);
            RaftStorageDirectory directories = peers.division.getRaftStorage().getStorageDir();
            InstallSnapshotRequestProto all = peers.install(N2, TERM, "a/../../sm", last, snapshot);

            assertThat(leader.install(with(all, part(all, 0).clearFileChunks().setDone(false)))
                            .getResult())
                    .isEqualTo(InstallSnapshotResult.SUCCESS);
            Files.createDirectories(directories.getTmpDir().toPath().resolve("snapshot-a"));
            assertThatThrownBy(() -> leader.install(with(all, part(all, 1)))).isInstanceOf(IOException.class);
            assertThat(peers.division.getStateMachine().getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
            assertThat(directories.getStateMachineDir()).exists();

            assertThat(leader.install(peers.install(N2, TERM, "b", last, snapshot))
                            .getResult())
                    .isEqualTo(InstallSnapshotResult.SUCCESS);
            assertThat(leader.append(peers.append(N2, TERM, last, 102)).getResult())
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(peers.failures).isEmpty();
        }
    }

    /** RB-13: The leader fails in the middle of a transfer, and the next leader needs no transfer. */
    @Test
    void partsOfAnInterruptedTransferAreRemoved() throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory.resolve("n1"), new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port)) {
            TermIndex last = TermIndex.valueOf(TERM, 100);
            InstallSnapshotRequestProto whole = peers.install(N2, TERM, "a", last, snapshot(last));
            InstallSnapshotRequestProto first = with(whole, part(whole, 0).setDone(false));
            Path received = peers.division
                    .getRaftStorage()
                    .getStorageDir()
                    .getTmpDir()
                    .toPath()
                    .resolve("snapshot-a");

            assertThat(leader.install(first).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
            assertThat(received).exists();
            leader.append(peers.append(N2, TERM + 1, null, 3));

            assertThat(received).doesNotExist();
        }
    }
}
