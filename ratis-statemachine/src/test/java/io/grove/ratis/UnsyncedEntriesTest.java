package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.transport.SocketRpcType;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower acknowledges only synced entries, even if Ratis reports success for others. */
@Timeout(60)
class UnsyncedEntriesTest {
    private static final String WRITER_START = "SegmentedRaftLogWorker.runWorker";

    @TempDir
    Path directory;

    /** RB-04: Ratis treats entry 0 as synced from the start, and postpones its sync while more entries are queued. */
    @Test
    void theFirstEntryIsNotAcknowledgedBeforeItsSync() throws Exception {
        CompletableFuture<Boolean> queued = new CompletableFuture<>();
        CodeInjectionForTesting.put(WRITER_START, (_, _, _) -> queued.join());
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType());
                LogStalls stalls = new LogStalls(peers.division)) {
            stalls.nextSync();
            Future<?> first = peers.send(peers.append(N2, 1, null, 1));
            awaitInLog(peers, 0);
            var _ = peers.send(peers.append(N2, 1, TermIndex.valueOf(1, 0), 2));
            awaitInLog(peers, 1);

            queued.complete(true);

            assertThatThrownBy(first::get).hasMessageContaining("entry 0 is not on the disk yet");
        } finally {
            queued.complete(true);
            CodeInjectionForTesting.remove(WRITER_START);
        }
    }

    /** RB-03: The member exits a moment after the failure. Until then, Ratis has the entries in memory. */
    @Test
    void resentEntriesAreNotAcknowledgedAfterAFailedSync() throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType());
                LogStalls stalls = new LogStalls(peers.division)) {
            assertThat(peers.send(peers.append(N2, 1, null, 1))).succeedsWithin(TestGroup.LIMIT);
            stalls.nextSync().fail();
            AppendEntriesRequestProto request = peers.append(N2, 1, TermIndex.valueOf(1, 0), 2);
            assertThat(peers.send(request)).failsWithin(TestGroup.LIMIT);

            Future<?> resent = peers.send(request);

            assertThatThrownBy(resent::get).hasMessageContaining("entry 1 is not on the disk yet");
        }
    }

    private static void awaitInLog(PlayedPeers peers, long index) {
        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getRaftLog().getNextIndex() > index);
    }
}
