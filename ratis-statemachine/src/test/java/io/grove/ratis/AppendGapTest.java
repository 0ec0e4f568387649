package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static io.grove.ratis.PlayedPeers.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.transport.LogCut;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.ratis.transport.UnguardedRpcType;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * When entries reach a candidate, Ratis makes it a follower and waits for its election to end before appending them. A
 * vote that the member grants meanwhile begins a new term, in which those entries must be neither acknowledged nor
 * appended.
 */
@Tag("ensemble")
@Timeout(120)
class AppendGapTest {
    /** Plain Ratis nearly always shows the gap in the first round. */
    private static final int GUARDED_ROUNDS = 3;

    private static final int UNGUARDED_ROUNDS_MAX = 50;

    /** Grove ends the candidacy before Ratis gets the entry. Either request may then win, but never both. */
    @Test
    void entriesAreNotAcknowledgedAfterAnInterveningVote(@TempDir Path directory) throws Exception {
        assertThat(isAcknowledgedInNewTerm(directory, new SocketRpcType(), GUARDED_ROUNDS))
                .isFalse();
    }

    /** Shows that the race exists without {@code GuardedServer}; otherwise the tests above would prove nothing. */
    @Test
    void plainRatisHasTheGap(@TempDir Path directory) throws Exception {
        assertThat(isAcknowledgedInNewTerm(directory, new UnguardedRpcType(), UNGUARDED_ROUNDS_MAX))
                .isTrue();
    }

    /** Shows why {@code AppendMessages} never sends a heartbeat that has a commit index but names no previous entry. */
    @Test
    void plainRatisCommitsAFirstEntryThatTheLeaderMayNotHave(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new UnguardedRpcType());
                PeerLine line = new PeerLine(peers.port)) {
            long term = lead(peers, line).getTerm();

            line.append(peers.append(N3, term + 1, null, 0).toBuilder()
                    .setLeaderCommit(0)
                    .build());

            assertThat(peers.division.getRaftLog().getLastCommittedIndex()).isZero();
        }
    }

    /** Simulates a pause of the vote-counting thread that lasts until another term has begun. */
    @Test
    void aMemberThatVotedForAnotherCandidateDoesNotLead(@TempDir Path directory) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, new SocketRpcType());
                PeerLine leader = new PeerLine(peers.port)) {
            TermIndex last = lead(peers, leader);
            await().atMost(20, TimeUnit.SECONDS).until(() -> isVoteGranted(peers, leader, last));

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

    private static boolean isVoteGranted(PlayedPeers peers, PeerLine line, TermIndex last) throws Exception {
        return line.vote(peers.vote(N3, last.getTerm() + 1, last))
                .getServerReply()
                .getSuccess();
    }

    /**
     * Sends a candidate an entry and then a vote request, and returns whether both have succeeded in any round. The
     * vote would not be granted if the entry were already in the log.
     */
    private static boolean isAcknowledgedInNewTerm(Path directory, RpcType transport, int rounds) throws Exception {
        try (PlayedPeers peers = new PlayedPeers(directory, transport);
                PeerLine leader = new PeerLine(peers.port);
                PeerLine other = new PeerLine(peers.port)) {
            for (int round = 0; round < rounds; round++) {
                TermIndex last = lead(peers, leader);
                await().atMost(20, TimeUnit.SECONDS)
                        .pollInterval(1, TimeUnit.MILLISECONDS)
                        .until(() -> peers.division.getInfo().isCandidate());
                FutureTask<AppendEntriesReplyProto> late = new FutureTask<>(
                        () -> leader.append(peers.append(N2, last.getTerm(), last, last.getIndex() + 2)));
                new Thread(late).start();
                await().atMost(20, TimeUnit.SECONDS)
                        .pollInterval(1, TimeUnit.MILLISECONDS)
                        .until(() -> late.isDone() || peers.division.getInfo().isFollower());
                boolean isInGap = !late.isDone() && isVoteGranted(peers, other, last);
                AppendEntriesReplyProto reply = late.get(20, TimeUnit.SECONDS);
                if (isInGap) {
                    boolean isAcknowledged = reply.getResult() == AppendResult.SUCCESS;
                    assertThat(peers.division.getRaftLog().getNextIndex() > last.getIndex() + 1)
                            .as("an entry of the old term is in the log")
                            .isEqualTo(isAcknowledged);
                    if (isAcknowledged) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Makes n2 the leader of a new term, and returns its first entry in that term. */
    private static TermIndex lead(PlayedPeers peers, PeerLine leader) throws Exception {
        while (true) {
            long term = peers.division.getInfo().getCurrentTerm() + 1;
            TermIndex last = peers.division.getRaftLog().getLastEntryTermIndex();
            long next = last == null ? 0 : last.getIndex() + 1;
            if (leader.append(peers.append(N2, term, last, next + 1)).getResult() == AppendResult.SUCCESS) {
                return TermIndex.valueOf(term, next);
            }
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
