package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static io.grove.ratis.PlayedPeers.N3;
import static io.grove.ratis.PlayedPeers.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.transport.LogCut;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.ratis.transport.UnguardedRpcType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ratis checks a leader's term under the server lock, and appends its entries after releasing that lock. A vote that
 * the member grants in between ignores those entries, although the leader may count them toward a commit.
 */
@Timeout(60)
class AppendGapTest {
    private static final TermIndex FIRST = TermIndex.valueOf(1, 0);

    private record Outcome(boolean isVoteGranted, AppendResult append) {}

    /** RB-01: The vote request has to wait for the entry, and the candidate's log is then too short. */
    @Test
    void noVoteIsGrantedBetweenTheTermCheckAndTheAppend(@TempDir Path directory) throws Exception {
        assertThat(voteDuringAnAppend(directory, new SocketRpcType()).isVoteGranted())
                .isFalse();
    }

    /** Shows that the race exists without {@code GuardedServer}; otherwise the test above would prove nothing. */
    @Test
    void plainRatisHasTheGap(@TempDir Path directory) throws Exception {
        assertThat(voteDuringAnAppend(directory, new UnguardedRpcType()))
                .isEqualTo(new Outcome(true, AppendResult.SUCCESS));
    }

    /** RB-01: The vote arrives while the entry waits for the disk. */
    @Test
    void entriesAreNotAcknowledgedAfterAnInterveningVote(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port);
                PeerLine candidate = new PeerLine(peers.port);
                LogStalls stalls = new LogStalls(peers.division)) {
            leader.append(peers.append(N2, 1, null, 1));
            LogStalls.Stall sync = stalls.nextSync();
            Future<AppendEntriesReplyProto> append = inBackground(() -> leader.append(peers.append(N2, 1, FIRST, 2)));
            sync.awaitBegun();
            assertThat(isVoteGranted(peers, candidate, TermIndex.valueOf(1, 1))).isTrue();

            sync.end();

            assertThat(append.get().getResult()).isEqualTo(AppendResult.NOT_LEADER);
        }
    }

    /** Shows why {@code AppendMessages} never sends a heartbeat that has a commit index but names no previous entry. */
    @Test
    void plainRatisCommitsAFirstEntryThatTheLeaderMayNotHave(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new UnguardedRpcType());
                PeerLine line = new PeerLine(peers.port)) {
            line.append(peers.append(N2, 1, null, 1));

            line.append(
                    peers.append(N3, 2, null, 0).toBuilder().setLeaderCommit(0).build());

            assertThat(peers.division.getRaftLog().getLastCommittedIndex()).isZero();
        }
    }

    /** RB-07: Simulates a pause of the vote-counting thread that lasts until another term has begun. */
    @Test
    void aMemberThatVotedForAnotherCandidateDoesNotLead(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port)) {
            leader.append(peers.append(N2, 1, null, 1));
            assertThat(isVoteGranted(peers, leader, FIRST)).isTrue();

            assertThatThrownBy(() -> peers.division
                            .getStateMachine()
                            .event()
                            .notifyLeaderChanged(peers.division.getMemberId(), PlayedPeers.N1))
                    .isInstanceOf(IllegalStateException.class);
            await().atMost(20, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(peers.failures)
                            .singleElement()
                            .asString()
                            .contains("election"));
        }
    }

    /** Requests a vote for n3 in term 2, until the member has missed its leader for long enough to consider it. */
    private static boolean isVoteGranted(PlayedPeers peers, PeerLine line, TermIndex last) {
        return await().atMost(TestGroup.LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> line.vote(peers.vote(N3, 2, last)), reply -> reply.getTerm() == 2)
                .getServerReply()
                .getSuccess();
    }

    /** Stalls an append behind the term check, and meanwhile requests a vote for a candidate that lacks the entry. */
    private static Outcome voteDuringAnAppend(Path directory, RpcType transport) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, transport);
                PeerLine leader = new PeerLine(peers.port);
                PeerLine candidate = new PeerLine(peers.port);
                LogStalls stalls = new LogStalls(peers.division)) {
            leader.append(peers.append(N2, 1, null, 1));
            LogStalls.Stall gap = stalls.nextAppend();
            Future<AppendEntriesReplyProto> append = inBackground(() -> leader.append(peers.append(N2, 1, FIRST, 2)));
            gap.awaitBegun();
            Future<Boolean> vote = inBackground(() -> isVoteGranted(peers, candidate, FIRST));
            gap.awaitAnsweredOrBlocked(vote);
            gap.end();
            return new Outcome(vote.get(), append.get().getResult());
        }
    }

    /**
     * Otherwise the next start would truncate entries that the member has kept, and that may have been committed since.
     */
    @Test
    void aRejectedAppendLeavesNoTruncationRecord(@TempDir Path own) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(own, new SocketRpcType());
                PeerLine line = new PeerLine(peers.port)) {
            line.append(peers.append(N2, 1, null, 3));
            var laterThanItsLeader =
                    peers.append(N3, 3, null, 3).toBuilder().setLeaderTerm(2).build();

            assertThatThrownBy(() -> line.append(laterThanItsLeader)).hasMessageContaining("Unexpected Term");

            Path log = peers.division
                    .getRaftStorage()
                    .getStorageDir()
                    .getCurrentDir()
                    .toPath();
            assertThat(LogCut.interrupted(log)).isEmpty();
        }
    }
}
