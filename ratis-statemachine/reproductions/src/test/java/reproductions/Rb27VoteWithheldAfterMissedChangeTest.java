package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Server;

/**
 * RB-27: A member that has missed a configuration change withholds its vote.
 *
 * <p>Expected: a member decides a vote by term and log, without consulting its own configuration, which may be out of
 * date (Raft thesis, section 4.1).
 *
 * <p>Actual: {@code VoteContext.checkConf} rejects a candidate that is not a voter in the member's configuration, and
 * {@code VoteContext.decideVote} rejects every candidate if the member is a listener. If the candidate needs this vote,
 * no leader is elected although a majority is running, and without a leader the member never learns of the change.
 */
class Rb27VoteWithheldAfterMissedChangeTest {
    private static final TermIndex CANDIDATES_LAST_ENTRY = TermIndex.valueOf(1, 10);

    @Test
    void aVoterVotesForAMemberThatWasAddedWhileItWasDown(@TempDir Path directory) throws Exception {
        Members known = voters("n1", "n2", "n3");
        try (Cluster cluster = new Cluster(directory, known)) {
            Server n1 = restartWith(cluster, known);

            RequestVoteReplyProto reply =
                    n1.raft().requestVote(new Requests("n4", "n1", 2).vote(CANDIDATES_LAST_ENTRY));

            expect(reply.getServerReply().getSuccess(), "n1 rejected n4, which has a later term and a longer log");
        }
    }

    @Test
    void aListenerThatWasPromotedWhileItWasDownVotes(@TempDir Path directory) throws Exception {
        Members known = voters("n2", "n3").withListeners("n1");
        try (Cluster cluster = new Cluster(directory, known)) {
            Server n1 = restartWith(cluster, known);

            // A candidate asks only its voters, so the request shows that the log of n3 contains the promotion.
            Requests candidate = new Requests("n3", "n1", 1);
            RequestVoteReplyProto reply = n1.raft().requestVote(candidate.preVote(CANDIDATES_LAST_ENTRY));

            expect(reply.getServerReply().getSuccess(), "n1 rejected the pre-vote of n3, which has a longer log");
        }
    }

    /** After the restart, n1 knows no leader that would be a reason to reject a candidate. */
    private static Server restartWith(Cluster cluster, Members known) throws IOException {
        cluster.start("n1").append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, known)));
        cluster.stop("n1");
        return cluster.start("n1");
    }
}
