package io.grove.ratis;

import static io.grove.ratis.ListEntries.entry;
import static io.grove.ratis.PlayedPeers.N2;
import static io.grove.ratis.PlayedPeers.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.directory.StorageCheck;
import io.grove.ratis.transport.LogCut;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SentParts;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.ratis.transport.UnguardedRpcType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A member's member list must be the newest one in its log or snapshot. The "plain" rows show where plain Ratis
 * violates this.
 */
@Timeout(60)
class ListGapTest {
    private static final TermIndex SECOND = TermIndex.valueOf(1, 1);

    @TempDir
    Path directory;

    private PlayedPeers peers;
    private PeerLine line;

    /** Starts n1 with the voters 1, 2 and 3, and two entries of the first term. */
    private void start(String ratis) throws IOException {
        peers = new PlayedPeers(
                directory.resolve("n1"), ratis.equals("plain") ? new UnguardedRpcType() : new SocketRpcType());
        line = new PeerLine(peers.port);
        assertThat(line.append(peers.append(N2, 1, null, 2)).getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    @AfterEach
    void close() throws IOException {
        peers.mayContinue.complete(null);
        line.close();
        peers.close();
    }

    private void append(RaftPeerId leader, long term, TermIndex previous, LogEntryProto... entries) throws IOException {
        AppendEntriesReplyProto reply = line.append(peers.append(leader, term, previous, 0).toBuilder()
                .addAllEntries(List.of(entries))
                .build());
        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(reply.getMatchIndex()).isEqualTo(previous.getIndex() + entries.length);
    }

    private InstallSnapshotRequestProto snapshot(long term, TermIndex last, LogEntryProto list) throws IOException {
        Path made = Files.createDirectory(directory.resolve("leader"));
        Path file = SnapshotFiles.write(made, last, MachineState.EMPTY, () -> {})
                .getFile()
                .getPath();
        return peers.install(N2, term, "a", last, file).toBuilder()
                .setLastRaftConfigurationLogEntryProto(list)
                .build();
    }

    private void install(InstallSnapshotRequestProto request) throws IOException {
        assertThat(line.install(request).getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
        await().atMost(TestGroup.LIMIT)
                .until(() -> peers.division.getStateMachine().getLifeCycleState() == LifeCycle.State.RUNNING);
    }

    private String voters() {
        return ListEntries.voters(peers.division.getRaftConf());
    }

    /** Covers RB-39. */
    @ParameterizedTest
    @CsvSource({"guarded, 1 2 3 4", "plain, 1 2 3"})
    void aMemberListAppendedWithALogTruncationTakesEffect(String ratis, String expected) throws Exception {
        start(ratis);

        append(N3, 2, TermIndex.valueOf(1, 0), entry(2, 1, "1 2 3 4"));

        assertThat(voters()).isEqualTo(expected);
    }

    /** Ratis rejects a request that begins with a committed entry, and the leader resends the rest. */
    @Test
    void aRejectedAppendTruncatesNothing() throws Exception {
        start("guarded");
        TermIndex first = TermIndex.valueOf(1, 0);
        line.append(peers.append(N2, 1, first, 0).toBuilder().setLeaderCommit(0).build());

        var reply = line.append(peers.append(N3, 1, null, 1).toBuilder()
                .setLeaderTerm(2)
                .addEntries(entry(2, 1, "1 2 3 4"))
                .build());

        assertThat(reply.getResult()).isEqualTo(AppendResult.INCONSISTENCY);
        assertThat(peers.division.getRaftLog().contains(SECOND)).isTrue();
        Path logDirectory =
                peers.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        assertThat(LogCut.file(logDirectory)).doesNotExist();
        append(N3, 2, first, entry(2, 1, "1 2 3 4"));
        assertThat(voters()).isEqualTo("1 2 3 4");
    }

    /** Covers RB-40. */
    @ParameterizedTest
    @CsvSource({"guarded, 1 2 3 4", "plain, 1 2 3"})
    void resentEarlierEntriesKeepTheNewestMemberList(String ratis, String expected) throws Exception {
        start(ratis);
        append(N2, 1, SECOND, entry(1, 2, "1 2 3 4"));

        assertThat(line.append(peers.append(N2, 1, null, 2)).getMatchIndex()).isEqualTo(1);

        assertThat(voters()).isEqualTo(expected);
    }

    /** Covers RB-41. */
    @ParameterizedTest
    @CsvSource({"guarded, 1 2 3 4", "plain, 1 2"})
    void aDeposedLeadersSnapshotDoesNotChangeTheMemberList(String ratis, String expected) throws Exception {
        start(ratis);
        append(N3, 2, SECOND, entry(2, 2, "1 2 3 4"));

        var reply = line.install(snapshot(1, TermIndex.valueOf(1, 100), entry(1, 1, "1 2")));

        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);
        assertThat(voters()).isEqualTo(expected);
    }

    /** Covers RB-41. */
    @ParameterizedTest
    @CsvSource({"guarded, 1 2 3", "plain, 1 4 5"})
    void anIncompleteSnapshotTransferDoesNotChangeTheMemberList(String ratis, String expected) throws Exception {
        start(ratis);
        var whole = snapshot(1, TermIndex.valueOf(1, 100), entry(1, 50, "1 4 5"));

        install(whole.toBuilder()
                .setSnapshotChunk(whole.getSnapshotChunk().toBuilder().setDone(false))
                .build());

        assertThat(voters()).isEqualTo(expected);
    }

    /** Covers RB-42. */
    @ParameterizedTest
    @CsvSource({"guarded, 1 4 5", "plain, 1 2 3"})
    void aSnapshotsMemberListFromALaterIndexSurvivesAppends(String ratis, String expected) throws Exception {
        start(ratis);
        TermIndex last = TermIndex.valueOf(1, 100);
        install(snapshot(1, last, entry(1, 200, "1 4 5")));

        assertThat(line.append(peers.append(N2, 1, last, 102)).getResult()).isEqualTo(AppendResult.SUCCESS);

        assertThat(voters()).isEqualTo(expected);
    }

    /** RB-42: The sole old voter elects itself, but cannot commit the joint list or a later one. */
    @Test
    void aSnapshotIsSentWithACommittedList() throws Exception {
        start("guarded");
        line.append(peers.append(N2, 1, SECOND, 0).toBuilder()
                .addEntries(entry(1, 2, "1"))
                .addEntries(entry(1, 3, "1 > 1 2"))
                .setLeaderCommit(2)
                .build());
        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getInfo().getLastAppliedIndex() == 2);
        Path made = Files.createDirectory(directory.resolve("leader"));
        SnapshotInfo snapshot = SnapshotFiles.write(made, SECOND, MachineState.EMPTY, () -> {});

        assertThat(SentParts.listIndex(peers.division, snapshot)).isEqualTo(2);
    }

    /** RB-43: At the next start, Ratis uses the last member list that remains in the log. */
    @ParameterizedTest
    @CsvSource({"guarded, false", "plain, true"})
    void aSnapshotRemovesAConflictingMemberListFromTheLog(String ratis, boolean isKept) throws Exception {
        start(ratis);
        append(N2, 1, SECOND, entry(1, 2, "1 2 3"), entry(1, 3, "1 2 3 > 1 2"), entry(1, 4, "1 2"));

        install(snapshot(2, TermIndex.valueOf(2, 3), entry(2, 2, "1 2 3")));

        assertThat(voters()).isEqualTo("1 2 3");
        assertThat(peers.division.getRaftLog().contains(TermIndex.valueOf(1, 4)))
                .isEqualTo(isKept);
    }

    /** RB-44: The stored list must not replace the one that belongs to the member's own snapshot and log. */
    @Test
    void aFailedInstallationKeepsTheStoredMemberList() throws Exception {
        start("guarded");
        append(N2, 1, SECOND, entry(1, 2, "1 2 3 4"));
        commit(TermIndex.valueOf(1, 2));
        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getInfo().getLastAppliedIndex() == 2);
        InstallSnapshotRequestProto.Builder damaged =
                snapshot(1, TermIndex.valueOf(1, 100), entry(1, 50, "1 4 5")).toBuilder();
        damaged.getSnapshotChunkBuilder().getFileChunksBuilder(0).setData(ByteString.copyFromUtf8("damaged"));

        assertThatThrownBy(() -> line.install(damaged.build())).isInstanceOf(IOException.class);
        assertThat(voters()).isEqualTo("1 2 3 4");
        assertThat(storedListIndex()).hasValue(2);

        SnapshotFiles.finishInstall(groupDirectory());
        assertThat(storedListIndex()).as("at the next start").hasValue(2);
    }

    /** RB-44: The member crashes when the snapshot is in place, but not loaded yet. */
    @Test
    void theNextStartStoresTheMemberListOfAnInstalledSnapshot() throws Exception {
        start("guarded");
        commitWithoutApplying(SECOND);
        var reply = line.install(snapshot(1, TermIndex.valueOf(1, 100), entry(1, 50, "1 4 5")));
        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);

        SnapshotFiles.finishInstall(groupDirectory());

        assertThat(storedListIndex()).hasValue(50);
    }

    /** RB-45: The apply thread writes the file for each list in the log, so no other thread may write it. */
    @Test
    void onlyTheApplyThreadWritesTheMemberListFile() throws Exception {
        start("guarded");
        append(N2, 1, SECOND, entry(1, 2, "1 2 3 4"));
        commitWithoutApplying(TermIndex.valueOf(1, 2));

        var reply = line.install(snapshot(1, TermIndex.valueOf(1, 100), entry(1, 50, "1 4 5")));

        assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
        assertThat(voters()).isEqualTo("1 4 5");
        assertThat(storedListIndex()).isEmpty();
        peers.mayContinue.complete(null);
        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getInfo().getLastAppliedIndex() == 100);
        assertThat(storedListIndex()).hasValue(50);
    }

    private Path groupDirectory() {
        return peers.division.getRaftStorage().getStorageDir().getRoot().toPath();
    }

    private OptionalLong storedListIndex() throws IOException {
        Path file = StorageCheck.configurationFile(groupDirectory().resolve("current"));
        return Files.exists(file) ? StorageCheck.configurationIndex(Files.readAllBytes(file)) : OptionalLong.empty();
    }

    private void commit(TermIndex last) throws IOException {
        line.append(peers.append(N2, 1, last, 0).toBuilder()
                .setLeaderCommit(last.getIndex())
                .build());
    }

    private void commitWithoutApplying(TermIndex last) throws IOException {
        peers.mayContinue = new CompletableFuture<>();
        commit(last);
        await().atMost(TestGroup.LIMIT).until(() -> peers.state.zxid() > 0);
        assertThat(peers.division.getRaftLog().getLastCommittedIndex()).isEqualTo(last.getIndex());
    }

    /** RB-48: A directory in place of the log file makes the truncation fail, which Ratis ignores. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({"2, the file is shortened", "0, the file is deleted"})
    void aSnapshotIsNotInstalledIfTheConflictingEntriesStayOnDisk(long cut, String unused) throws Exception {
        start("guarded");
        append(N2, 1, SECOND, entry(1, 2, "1 2 3"), entry(1, 3, "1 2 3 > 1 2"), entry(1, 4, "1 2"));
        Path current =
                peers.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        Files.move(current.resolve("log_inprogress_0"), directory.resolve("moved"));
        Files.createDirectories(current.resolve("log_inprogress_0/obstacle"));
        InstallSnapshotRequestProto request = snapshot(2, TermIndex.valueOf(2, 3), entry(2, cut, "1 2 3"));

        assertThatThrownBy(() -> line.install(request)).hasMessageContaining("could not be truncated");

        await().atMost(TestGroup.LIMIT).until(() -> !peers.failures.isEmpty());
        assertThat(LogCut.interrupted(current)).hasValue(cut);
        assertThatThrownBy(() -> line.install(request))
                .as("a retry before the process has exited")
                .hasMessageContaining("could not be truncated");
    }
}
