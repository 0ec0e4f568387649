package io.grove.ratis;

import static io.grove.ratis.PlayedPeers.N2;
import static io.grove.ratis.PlayedPeers.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.inside.ElectionState;
import io.grove.ratis.transport.Incarnations;
import io.grove.ratis.transport.PeerLine;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.ratis.transport.UnguardedRpcType;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests elections with an outdated or joint member list. n1 is real, and has received one member list from n2. */
@Tag("ensemble")
@Timeout(60)
class VoteGapTest {
    private static final RaftPeerId N4 = RaftPeerId.valueOf("n4");
    private static final TermIndex LIST = TermIndex.valueOf(1, 1);

    @TempDir
    Path directory;

    private PlayedPeers peers;
    private PeerLine line;
    private DivisionInfo info;

    private void start(RpcType transport, String list) throws IOException {
        start(transport, list, Incarnations.UNKNOWN);
    }

    private void start(RpcType transport, String list, long admission) throws IOException {
        peers = new PlayedPeers(directory, transport);
        peers.admission = admission;
        line = new PeerLine(peers.port);
        info = peers.division.getInfo();
        var request = peers.append(N2, 1, null, 1).toBuilder().addEntries(ListEntries.entry(1, 1, list));
        assertThat(line.append(request.build()).getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    @AfterEach
    void close() throws IOException {
        line.close();
        peers.close();
    }

    private boolean grantsVote(RaftPeerId candidate, long term, TermIndex last) throws IOException {
        return line.vote(peers.vote(candidate, term, last)).getServerReply().getSuccess();
    }

    private boolean grantsPreVote(RaftPeerId candidate) throws IOException {
        return line.vote(peers.vote(candidate, 1, LIST).toBuilder()
                        .setPreVote(true)
                        .build())
                .getServerReply()
                .getSuccess();
    }

    /** RB-27: In n1's member list, the candidate n4 is absent or a listener, or n1 itself is a listener or absent. */
    @ParameterizedTest
    @ValueSource(strings = {"1 2 3", "1 2 3 +4", "2 3 4 +1", "2 3 4"})
    void aMemberVotesRegardlessOfItsMemberList(String list) throws Exception {
        start(new SocketRpcType(), list);

        await().atMost(TestGroup.LIMIT).until(() -> grantsPreVote(N4));

        assertThat(info.getCurrentTerm()).isEqualTo(1);
        assertThat(grantsVote(N4, 2, LIST)).isTrue();
        assertThat(grantsVote(N4, 2, LIST)).as("the same vote again").isTrue();
        assertThat(grantsVote(N3, 2, LIST)).as("a second vote in the term").isFalse();
        assertThat(grantsVote(N4, 1, LIST)).as("a vote in an earlier term").isFalse();
        var written = peers.division.getRaftStorage().getMetadataFile().getMetadata();
        assertThat(written.getTerm()).isEqualTo(2);
        assertThat(written.getVotedFor()).isEqualTo(N4);
    }

    @Test
    void plainRatisRejectsAnUnknownCandidate() throws Exception {
        start(new UnguardedRpcType(), "1 2 3");

        assertThat(grantsVote(N4, 2, TermIndex.valueOf(1, 100))).isFalse();
    }

    @Test
    void plainRatisGivesNoVoteAsAListener() throws Exception {
        peers = new PlayedPeers(directory, new UnguardedRpcType(), RaftPeerRole.LISTENER);
        line = new PeerLine(peers.port);

        assertThat(grantsPreVote(N2)).isFalse();
    }

    @Test
    void aRemovedMemberGetsNoVoteAndChangesNoTerm() throws Exception {
        start(new SocketRpcType(), "1 2 3");
        await().atMost(TestGroup.LIMIT).until(() -> grantsPreVote(N4));

        assertThat(grantsVote(N4, 9, TermIndex.valueOf(1, 0))).isFalse();

        assertThat(info.getCurrentTerm()).isEqualTo(1);
    }

    /** Covers RB-29. */
    @Test
    void aLeavingVoterStandsForElection() throws Exception {
        start(new SocketRpcType(), "1 2 3 > 2 3");

        await().atMost(TestGroup.LIMIT).until(info::isCandidate);

        assertThat(ListEntries.voters(peers.division.getRaftConf())).isEqualTo("1 2 3");
    }

    @Test
    void theVoterThatLeavesGetsAVoteOnlyWithALongerLog() throws Exception {
        start(new SocketRpcType(), "1 2 3 4 > 1 2 3");
        await().atMost(TestGroup.LIMIT).until(info::isCandidate);

        assertThat(grantsPreVote(N4)).isFalse();
        assertThat(grantsVote(N4, 2, LIST)).isFalse();
        assertThat(grantsVote(N4, 2, TermIndex.valueOf(1, 2))).isTrue();
    }

    @Test
    void plainRatisShutsTheVoterDownThatLeaves() throws Exception {
        start(new UnguardedRpcType(), "1 2 3 > 2 3");

        await().atMost(TestGroup.LIMIT).until(() -> !peers.failures.isEmpty());

        assertThat(peers.failures.get(0)).contains("Ratis shut itself down");
    }

    /** RB-30: Ratis lets the only old voter win without votes, which is safe: it is in every majority. */
    @Test
    void aLeaderIsElectedDuringAPromotion() throws Exception {
        start(new SocketRpcType(), "1 +2 > 1 2");

        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getRaftConf().getLogEntryIndex() > 1);

        assertThat(peers.division.getRaftConf().getPreviousPeers()).isEmpty();
    }

    @Test
    void plainRatisFailsToLeadDuringAPromotion() throws Exception {
        // The member is marked as joining, because otherwise Grove would correct the member list before it requests
        // votes.
        start(new UnguardedRpcType(), "1 +2 > 1 2", Incarnations.JOINING);

        await().atMost(TestGroup.LIMIT).until(info::isLeader);

        // Ratis becomes leader under this lock, so taking it waits until that step is over.
        synchronized (peers.division) {
            assertThat(info.getRoleInfoProto().hasLeaderInfo()).isFalse();
            assertThat(peers.division.getRaftLog().getNextIndex()).isEqualTo(2);
        }
    }

    /** The reason why Grove changes one voter at a time: no other member has the joint list here. */
    @Test
    void plainRatisDropsTheOldHalfOfAJointListThatIsNotCommitted() throws Exception {
        start(new UnguardedRpcType(), "1 > 1 2");

        await().atMost(TestGroup.LIMIT).until(() -> peers.division.getRaftLog().getNextIndex() > 2);

        assertThat(peers.division.getRaftLog().get(2).getConfigurationEntry().getOldPeersList())
                .isEmpty();
        assertThat(peers.division.getRaftLog().getLastCommittedIndex()).isNegative();
    }

    /** Covers RB-33. */
    @Test
    void aLeaderDoesNotOrderAListenerToShutDown() throws Exception {
        assertThat(responseOfALeaderToAListener(new SocketRpcType()).getShouldShutdown())
                .isFalse();
    }

    @Test
    void plainRatisOrdersAListenerToShutDown() throws Exception {
        assertThat(responseOfALeaderToAListener(new UnguardedRpcType()).getShouldShutdown())
                .isTrue();
    }

    private RequestVoteReplyProto responseOfALeaderToAListener(RpcType transport) throws IOException {
        start(transport, "1 +3");
        await().atMost(TestGroup.LIMIT).until(info::isLeaderReady);
        return line.vote(peers.vote(N3, 1, LIST).toBuilder().setPreVote(true).build());
    }

    /** RB-31: The member has received only the beginning of the log, in which an earlier n1 was the only voter. */
    @Test
    void aMemberThatIsBeingAddedNeitherStandsNorVotes() throws Exception {
        start(new SocketRpcType(), "1", Incarnations.JOINING);

        assertThat(new ElectionState(peers.division).hasTimer()).isFalse();
        assertThatThrownBy(() -> grantsVote(N4, 2, LIST)).hasMessageContaining("has no vote");
    }

    @Test
    void plainRatisElectsAMemberThatIsBeingAdded() throws Exception {
        start(new UnguardedRpcType(), "1", Incarnations.JOINING);

        await().atMost(TestGroup.LIMIT).until(info::isLeaderReady);

        assertThat(peers.division.getRaftLog().getLastCommittedIndex()).isEqualTo(2);
    }
}
