package io.grove.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.junit.jupiter.api.Test;

/** The order of responses, with a simulated Ratis. */
class RaftRequestHandlerTest {
    private final FakeRatis ratis = new FakeRatis();
    private final RaftRequestHandler responses =
            new RaftRequestHandler(ratis, ratis, () -> {}, (request, reply) -> reply);

    private static final class FakeRatis implements RaftServerProtocol, RaftServerAsynchronousProtocol {
        final Queue<CompletableFuture<AppendEntriesReplyProto>> appends = new ArrayDeque<>();
        final List<SnapshotChunkProto> parts = new ArrayList<>();
        boolean isDiskFull;

        @Override
        public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
            return appends.remove();
        }

        @Override
        public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
            if (isDiskFull) {
                throw new IOException("disk full");
            }
            parts.add(request.getSnapshotChunk());
            return InstallSnapshotReplyProto.newBuilder()
                    .setResult(InstallSnapshotResult.SUCCESS)
                    .build();
        }

        @Override
        public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
            throw new UnsupportedOperationException();
        }
    }

    private CompletableFuture<?> append(
            AppendEntriesRequestProto request, CompletableFuture<AppendEntriesReplyProto> result) throws IOException {
        ratis.appends.add(result);
        return responses.reply(new Frame(RaftCall.APPEND_ENTRIES.code(), request.toByteArray()));
    }

    private static AppendEntriesRequestProto entries() {
        return AppendEntriesRequestProto.newBuilder()
                .addEntries(LogEntryProto.newBuilder().setIndex(1))
                .build();
    }

    private static CompletableFuture<AppendEntriesReplyProto> yes() {
        return CompletableFuture.completedFuture(AppendEntriesReplyProto.getDefaultInstance());
    }

    private void part(String attempt, int index, boolean isLast) throws IOException {
        SnapshotChunkProto part = SnapshotChunkProto.newBuilder()
                .setRequestId(attempt)
                .setRequestIndex(index)
                .setDone(isLast)
                .build();
        InstallSnapshotRequestProto request =
                InstallSnapshotRequestProto.newBuilder().setSnapshotChunk(part).build();
        var _ = responses.reply(new Frame(RaftCall.INSTALL_SNAPSHOT.code(), request.toByteArray()));
    }

    /** RB-03: Ratis immediately acknowledges entries that it already has in memory. */
    @Test
    void resentEntriesAreAcknowledgedOnceOnDisk() throws IOException {
        CompletableFuture<AppendEntriesReplyProto> disk = new CompletableFuture<>();
        CompletableFuture<?> first = append(entries(), disk);
        CompletableFuture<?> again = append(entries(), yes());
        assertThat(again).isNotDone();
        disk.complete(AppendEntriesReplyProto.getDefaultInstance());
        assertThat(first).isCompleted();
        assertThat(again).isCompleted();
    }

    /** RB-53: Ratis can fail a reply although it has written the entries. */
    @Test
    void aFailedReplyDoesNotFailLaterAppends() throws IOException {
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        CompletableFuture<?> first = append(entries(), reply);
        reply.completeExceptionally(new IllegalStateException("the commit index has decreased"));
        assertThat(first).isCompletedExceptionally();
        assertThat(append(entries(), yes())).isCompleted();
    }

    @Test
    void rejectedAppendDoesNotDelayLaterAppends() throws IOException {
        assertThat(append(entries(), CompletableFuture.failedFuture(new IOException("not now"))))
                .isCompletedExceptionally();
        assertThat(append(entries(), yes())).isCompleted();
    }

    @Test
    void heartbeatsDoNotWaitForTheDisk() throws IOException {
        CompletableFuture<?> stalled = append(entries(), new CompletableFuture<>());
        assertThat(append(AppendEntriesRequestProto.getDefaultInstance(), yes()))
                .isCompleted();
        assertThat(stalled).isNotDone();
    }

    /** RB-23: Ratis would reject such a chunk, and leave the follower without an election timer. */
    @Test
    void chunksAfterFailedChunkDoNotReachRatis() throws IOException {
        part("a", 0, false);
        ratis.isDiskFull = true;
        assertThatThrownBy(() -> part("a", 1, false)).hasMessage("disk full");
        ratis.isDiskFull = false;

        assertThatThrownBy(() -> part("a", 2, false)).hasMessageContaining("without the chunks before it");
        assertThat(ratis.parts).hasSize(1);
    }

    @Test
    void repeatedChunksAreAcknowledgedAndInstalledOnce() throws IOException {
        for (int index : new int[] {0, 1, 2, 1, 2, 3, 3}) {
            part("a", index, index == 3);
        }

        assertThat(ratis.parts).extracting(SnapshotChunkProto::getRequestIndex).containsExactly(0, 1, 2, 3);
    }

    @Test
    void chunksOfAbandonedSnapshotAreRejected() throws IOException {
        part("a", 0, false);
        part("b", 0, false);
        assertThatThrownBy(() -> part("a", 1, true)).isInstanceOf(IOException.class);
        part("b", 1, true);
        assertThat(ratis.parts).extracting(SnapshotChunkProto::getRequestId).containsExactly("a", "b", "b");
    }
}
