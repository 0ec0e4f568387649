package reproductions;

import static reproductions.support.Configurations.isJoint;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-28: A voter of only one half of a joint configuration does not vote.
 *
 * <p>Expected: every voter of either half votes, because a candidate needs a majority of each half.
 *
 * <p>Actual: {@code RaftServerImpl.start} leaves a member that is not in both halves in the state STARTING, in which it
 * fails every vote request until a leader contacts it. {@code RaftServerImpl.shouldSetFollower} keeps a promoted
 * listener a listener while the configuration is joint. In both tests the leader n1 fails while n4 becomes a voter, so
 * n2 and n3 are not a majority of the new half without n4, and no leader is elected.
 */
class Rb28NoVoteDuringJointConfigurationTest {
    private static final Members AFTER = voters("n1", "n2", "n3", "n4");
    private static final TermIndex JOINT = TermIndex.valueOf(1, 1);

    @Test
    void anAddedVoterVotesAfterARestart(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2", "n3");
        try (Cluster cluster = new Cluster(directory, before)) {
            startWithJointConfiguration(cluster, before);
            cluster.stop("n4");

            Server n4 = cluster.start("n4");

            Scenario.require(isJoint(n4), "n4 has read the joint configuration from its log");
            expect(grantsPreVote(n4), "the restarted n4 does not vote, although it is a voter of the new half");
        }
    }

    @Test
    void aPromotedListenerVotes(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2", "n3").withListeners("n4");
        try (Cluster cluster = new Cluster(directory, before)) {
            Server n4 = startWithJointConfiguration(cluster, before);

            // A follower rejects pre-votes for one election timeout after its leader's last request.
            boolean isGranted = Scenario.holdsWithin(Duration.ofSeconds(3), () -> grantsPreVote(n4));

            expect(isGranted, "the promoted n4 does not vote, although it is a voter of the new half");
        }
    }

    private static Server startWithJointConfiguration(Cluster cluster, Members before) throws IOException {
        Server n4 = cluster.start("n4");
        Requests leader = new Requests("n1", "n4", 1);
        n4.append(leader.append(null, configuration(1, 0, before), jointConfiguration(1, 1, before, AFTER)));
        return n4;
    }

    private static boolean grantsPreVote(Server n4) throws IOException {
        try {
            RequestVoteReplyProto reply = n4.raft().requestVote(new Requests("n2", "n4", 1).preVote(JOINT));
            return reply.getServerReply().getSuccess();
        } catch (ServerNotReadyException e) {
            return false;
        }
    }
}
