package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A listener is promoted to voter while its election timer waits for Ratis's lock (RB-32). The test makes both the
 * timer and the promotion wait for that lock.
 */
@Tag("ensemble")
@Timeout(60)
class PromotionGapTest {
    /** Plain Ratis hangs if the promotion gets the lock before the timer, which happens about every other time. */
    @RepeatedTest(4)
    void aListenerBecomesAVoterWhileItsTimerWaitsForTheLock(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType(), RaftPeerRole.LISTENER);
                PeerLine leader = new PeerLine(peers.port)) {
            assertThat(leader.append(peers.append(N2, 1, null, 1)).getResult()).isEqualTo(AppendResult.SUCCESS);
            FutureTask<AppendEntriesReplyProto> promotion =
                    new FutureTask<>(() -> leader.append(peers.promotion(N2, 1, TermIndex.valueOf(1, 0))));
            synchronized (peers.division) {
                await().atMost(20, TimeUnit.SECONDS).until(() -> isTimerBlocked(peers));
                new Thread(promotion).start();
                await().atMost(20, TimeUnit.SECONDS).until(() -> peers.appendsHeard.get() == 2);
            }

            assertThat(promotion.get(20, TimeUnit.SECONDS).getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(peers.division.getInfo().isListener()).isFalse();
            // The test's leader sends no heartbeats, so the new voter is a follower only until its election timeout.
            await().atMost(20, TimeUnit.SECONDS).until(peers.division.getInfo()::isCandidate);
        }
    }

    private static boolean isTimerBlocked(PlayedPeers peers) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals(peers.division.getMemberId() + "-FollowerState")
                        && thread.getState() == Thread.State.BLOCKED);
    }
}
