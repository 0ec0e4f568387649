package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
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
 * RB-01: A server acknowledges an entry of an old term after it has voted in a newer term.
 *
 * <p>Expected: of an append in term 1 and a vote request in term 2 from a candidate that lacks the appended entry, at
 * most one succeeds. Otherwise the old leader can commit an entry that the new leader does not have.
 *
 * <p>Actual: both succeed. {@code RaftServerImpl.appendEntriesAsync} checks the leader's term under the server lock,
 * but appends the entries after releasing it. The gap is widest on a candidate, where the method also waits for the
 * election thread to exit.
 */
class Rb01AppendAfterVoteTest {
    @Test
    void anAppendAndALaterTermsVoteDoNotBothSucceed(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Requests leader = new Requests("n2", "n1", 1);
            TermIndex last = TermIndex.valueOf(1, 0);
            n1.append(leader.append(null, entry(1, 0)));

            // The election thread cannot exit while it waits for the replies to its pre-vote requests.
            Gate preVotes = cluster.network().holdRequests(Call::isVote);
            n1.expireElectionTimer();
            preVotes.awaitArrival();
            CompletableFuture<AppendEntriesReplyProto> append =
                    Scenario.inBackground(() -> n1.raft().appendEntries(leader.append(last, entry(1, 1))));
            Scenario.await("the append has ended the candidacy", n1.info()::isFollower);

            CompletableFuture<RequestVoteReplyProto> vote =
                    Scenario.inBackground(() -> n1.raft().requestVote(new Requests("n3", "n1", 2).vote(last)));
            // A correct server may delay the vote until the append is complete.
            Scenario.holdsWithin(Duration.ofSeconds(10), vote::isDone);
            preVotes.open();

            boolean isGranted = Scenario.await(vote).getServerReply().getSuccess();
            boolean isAcknowledged = Scenario.await(append).getServerReply().getSuccess();
            expect(
                    !(isGranted && isAcknowledged),
                    "n1 acknowledged entry 1 of term 1, and voted in term 2 for a candidate without that entry");
        }
    }
}
