package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static io.grove.ratis.PlayedPeers.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.transport.LogCut;
import io.grove.ratis.transport.SocketRpcType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * RB-04: entries that replace a truncated part of the log must not count as synced because the removed entries were.
 * The member has synced ten entries of term 1, and the leader of term 2 keeps only the first.
 */
@Timeout(60)
class TruncationGapTest {
    private static final TermIndex KEPT = TermIndex.valueOf(1, 0);

    @TempDir
    Path directory;

    private PlayedPeers peers;
    private LogStalls stalls;
    private RaftLog log;

    @BeforeEach
    void start() throws Exception {
        peers = new PlayedPeers(directory, new SocketRpcType());
        stalls = new LogStalls(peers.division);
        log = peers.division.getRaftLog();
        assertThat(peers.send(peers.append(N2, 1, null, 10)).get().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    @AfterEach
    void close() throws IOException {
        stalls.close();
        peers.close();
    }

    @Test
    void anUnsyncedEntryIsNotCommittedDuringATruncation() throws Exception {
        LogStalls.Stall truncation = stalls.nextTruncation();
        Future<AppendEntriesReplyProto> replacing = append(KEPT);
        truncation.awaitBegun();
        awaitInLog(1);

        truncation.awaitAnsweredOrBlocked(peers.send(peers.append(N3, 2, TermIndex.valueOf(2, 1), 0).toBuilder()
                .setLeaderCommit(1)
                .build()));

        assertThat(log.getLastCommittedIndex()).isLessThan(1);
        truncation.end();
        assertThat(replacing.get().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    /**
     * Ratis postpones a sync while more entries are queued. Until its first sync after a truncation, it reports the
     * written entries as synced if the log once was synced beyond them.
     */
    @Test
    void anUnsyncedEntryIsNotAcknowledgedAfterATruncation() throws Exception {
        LogStalls.Stall truncation = stalls.nextTruncation();
        Future<Long> truncated = log.truncate(1);
        Future<AppendEntriesReplyProto> first = append(KEPT);
        awaitInLog(1);
        var _ = append(TermIndex.valueOf(2, 1));
        awaitInLog(2);
        stalls.nextSync();

        truncation.end();

        assertThat(truncated).succeedsWithin(TestGroup.LIMIT);
        assertThatThrownBy(first::get).hasMessageContaining("entry 1 is not on the disk yet");
    }

    /** RB-48: A directory in place of the log file makes the truncation fail, which Ratis ignores. */
    @Test
    void aFailedTruncationStopsTheMemberAndKeepsItsMarker() throws Exception {
        Path current =
                peers.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        Path segment = current.resolve("log_inprogress_0");
        Files.move(segment, directory.resolve("moved"));
        Files.createDirectory(segment);

        Future<AppendEntriesReplyProto> replacing = append(KEPT);

        assertThat(replacing).failsWithin(TestGroup.LIMIT);
        await().atMost(TestGroup.LIMIT).until(() -> !peers.failures.isEmpty());
        assertThat(LogCut.interrupted(current)).hasValue(1);
    }

    /** RB-48: A directory that is not empty makes the deletion of the log file fail. */
    @Test
    void aFailedDeletionOfAWholeFileStopsTheMember() throws Exception {
        Path current = obstructDeletion();

        Future<AppendEntriesReplyProto> replacing = peers.send(peers.append(N3, 2, null, 1));

        assertThat(replacing).failsWithin(TestGroup.LIMIT);
        await().atMost(TestGroup.LIMIT).until(() -> !peers.failures.isEmpty());
        assertThat(LogCut.interrupted(current)).hasValue(0);
    }

    /**
     * RB-48: The process exits a moment after the failure. Until then, Ratis has the new entry in its cache, and would
     * acknowledge it without writing it.
     */
    @Test
    void nothingIsAcknowledgedBetweenAFailedTruncationAndTheExit() throws Exception {
        obstructDeletion();
        AppendEntriesRequestProto request = peers.append(N3, 2, null, 1);
        assertThat(peers.send(request)).failsWithin(TestGroup.LIMIT);

        Future<AppendEntriesReplyProto> retry = peers.send(request);
        Future<AppendEntriesReplyProto> heartbeat = peers.send(peers.append(N3, 2, TermIndex.valueOf(2, 0), 0));

        assertThatThrownBy(retry::get).hasMessageContaining("could not be truncated");
        assertThatThrownBy(heartbeat::get).hasMessageContaining("could not be truncated");
    }

    /** Replaces the only log file with a directory that cannot be deleted, and returns the log's directory. */
    private Path obstructDeletion() throws IOException {
        Path current =
                peers.division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        Path segment = current.resolve("log_inprogress_0");
        Files.move(segment, directory.resolve("moved"));
        Files.createDirectories(segment.resolve("obstacle"));
        return current;
    }

    /** Sends the entry of term 2 that follows {@code previous}. */
    private Future<AppendEntriesReplyProto> append(TermIndex previous) {
        return peers.send(peers.append(N3, 2, previous, previous.getIndex() + 2));
    }

    private void awaitInLog(long index) {
        await().atMost(TestGroup.LIMIT).until(() -> log.contains(TermIndex.valueOf(2, index)));
    }
}
