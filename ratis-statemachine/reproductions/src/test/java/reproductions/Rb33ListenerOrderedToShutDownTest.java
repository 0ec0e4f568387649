package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Requests;
import reproductions.support.Server;

/**
 * RB-33: A leader orders a listener of its own configuration to shut down.
 *
 * <p>Expected: a leader orders only a removed member to shut down. A listener can become a candidate through a
 * promotion that was never committed, and that the current leader does not have.
 *
 * <p>Actual: {@code RaftServerImpl.shouldSendShutdown} looks for the candidate only among the voters. It sets
 * {@code shouldShutdown} in the reply, for which the candidate's {@code LeaderElection} closes its server.
 */
class Rb33ListenerOrderedToShutDownTest {
    @Test
    void aLeaderDoesNotOrderItsListenerToShutDown(@TempDir Path directory) throws Exception {
        Members members = voters("n1", "n2").withListeners("n3");
        try (Cluster cluster = new Cluster(directory, members)) {
            PlayedFollowers.play(cluster, "n2");
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, members)));
            n1.elect();

            // The candidate's log must end before the leader's first entry, which repeats the configuration.
            Requests candidate = new Requests("n3", "n1", 1);
            RequestVoteReplyProto reply = n1.raft().requestVote(candidate.preVote(TermIndex.valueOf(1, 0)));

            expect(!reply.getShouldShutdown(), "n1 ordered its listener n3 to shut down");
        }
    }
}
