package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expectEqual;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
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
 * RB-22: After a leadership transfer, a candidate that reaches no voter raises its term forever.
 *
 * <p>Expected: only the first round of a requested election skips the pre-vote, so a partitioned candidate raises its
 * term once.
 *
 * <p>Actual: {@code LeaderElection.skipPreVote} applies to all rounds, and a round whose requests time out is followed
 * by the next round. When the partition ends, the candidate's high term deposes the leader that the others have
 * elected.
 */
class Rb22TermRisesWithoutPreVoteTest {
    @Test
    void aPartitionedCandidateRaisesItsTermOnce(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(300), Duration.ofMillis(600));
            AtomicInteger rounds = new AtomicInteger();
            Gate partition = cluster.newGate();
            cluster.network().intercept(Call::isVote, call -> {
                if (call.to().equals("n2")) {
                    rounds.incrementAndGet();
                }
                partition.pass();
                throw new IOException("The request timed out");
            });
            Server n1 = cluster.start("n1");
            Requests leader = new Requests("n2", "n1", 1);
            TermIndex last = TermIndex.valueOf(1, 0);
            n1.append(leader.append(null, entry(1, 0)));

            StartLeaderElectionRequestProto transfer = StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(leader.header())
                    .setLeaderLastEntry(last.toProto())
                    .build();
            // Only a follower accepts the transfer. The heartbeat makes n1 a follower again if its timer has expired.
            Scenario.await("n1 accepts the transfer", () -> {
                n1.append(leader.append(last));
                return n1.raft().startLeaderElection(transfer).getServerReply().getSuccess();
            });
            int earlierRounds = rounds.get();
            Scenario.await("n1 has asked for votes four times", () -> rounds.get() >= earlierRounds + 4);

            expectEqual(2L, n1.info().getCurrentTerm(), "the term of the partitioned n1");
        }
    }
}
