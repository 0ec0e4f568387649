package reproductions;

import static reproductions.support.Verdict.expect;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.Replies;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-07: A candidate becomes the leader of a term in which it has no votes.
 *
 * <p>Expected: votes for term 1 can make a server the leader of term 1 only.
 *
 * <p>Actual: {@code LeaderElection} checks the term without the server lock, and {@code RaftServerImpl.changeToLeader}
 * then checks only that the server is a candidate. If the election thread is delayed between the two until the server
 * has begun a pre-vote in a later term, the server leads that term beside its elected leader.
 */
class Rb07LeaderWithoutVotesTest {
    @Test
    void votesOfAnEarlierTermElectNoLeader(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Gate votes = cluster.newGate();
            cluster.network().intercept(Call::isVote, call -> {
                if (!call.vote().getPreVote()) {
                    votes.pass();
                }
                return Replies.vote(call, true);
            });
            n1.expireElectionTimer();
            votes.awaitArrival();
            cluster.network().holdRequests(call -> call.isVote() && call.vote().getCandidateTerm() > 1);

            // Holding the server lock delays the election thread. Calls on the division itself stay on this thread.
            CompletableFuture<AppendEntriesReplyProto> heartbeat;
            synchronized (n1.division()) {
                votes.open();
                Scenario.await("the election thread waits for the lock", Rb07LeaderWithoutVotesTest::isElectionBlocked);
                heartbeat = ((RaftServerAsynchronousProtocol) n1.division())
                        .appendEntriesAsync(new Requests("n3", "n1", 2).append(TermIndex.valueOf(2, 0)));
                Scenario.require(n1.info().getCurrentTerm() == 2, "n1 follows n3 in term 2");
                n1.expireElectionTimer();
            }

            // Ratis replies to the heartbeat when the first election thread has exited.
            Scenario.await(heartbeat);
            expect(!n1.info().isLeader(), "n1 leads term " + n1.info().getCurrentTerm() + " with the votes of term 1");
        }
    }

    private static boolean isElectionBlocked() {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .anyMatch(thread -> thread.getThreadName().contains("LeaderElection")
                        && Thread.currentThread().getName().equals(thread.getLockOwnerName()));
    }
}
