package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-29: A voter of only the old half of a joint configuration shuts down when its election timer expires.
 *
 * <p>Expected: any voter of either half may become leader (Raft thesis, section 4.3). The departing voter may have the
 * only log that can win, and its removal is not committed yet.
 *
 * <p>Actual: {@code LeaderElection.submitRequestAndWaitResult} looks for the candidate only in the new half, and
 * returns NOT_IN_CONF, for which {@code askForVotes} closes the server.
 */
class Rb29DepartingCandidateShutsDownTest {
    @Test
    void aVoterOfTheOldHalfAsksForVotes(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2", "n3");
        try (Cluster cluster = new Cluster(directory, before)) {
            Gate voteRequests = cluster.network().holdRequests(Call::isVote);
            Server n1 = cluster.start("n1");
            LogEntryProto removal = jointConfiguration(1, 1, before, voters("n2", "n3"));
            n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, before), removal));

            n1.expireElectionTimer();

            Scenario.await(
                    "n1 asks for votes or shuts down",
                    () -> voteRequests.isReached() || !n1.info().isAlive());
            expect(voteRequests.isReached(), "n1 shut down instead of asking for votes");
        }
    }
}
