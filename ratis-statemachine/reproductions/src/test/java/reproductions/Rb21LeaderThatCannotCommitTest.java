package reproductions;

import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Replies;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-21: A leader that cannot commit keeps leading.
 *
 * <p>Expected: within a few election timeouts, a leader either commits a write or steps down, so that another member
 * can lead.
 *
 * <p>Actual: {@code LeaderStateImpl.checkLeadership} looks only at the time of each follower's last reply, even if that
 * reply was a rejection. It also ignores the leader's own disk, although {@code RaftLogBase.updateCommitIndex} commits
 * nothing beyond the leader's flush index. The leader's requests keep the followers from electing another leader.
 */
class Rb21LeaderThatCannotCommitTest {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PATIENCE = ELECTION_TIMEOUT.multipliedBy(4);

    @Test
    void aLeaderWhoseEntriesAreRejectedStepsDown(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), ELECTION_TIMEOUT);
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine());

            // A real follower replies like this while its state machine is downloading a snapshot.
            cluster.network().intercept(Call::hasEntries, call -> {
                // The leader retries at once, so a network without latency would make it spin.
                Thread.sleep(20);
                return Replies.appended(call).toBuilder()
                        .setServerReply(Replies.header(call, false))
                        .setResult(AppendResult.INCONSISTENCY)
                        .setNextIndex(call.append().getEntries(0).getIndex())
                        .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                        .build();
            });

            expect(commitsOrStepsDown(n1), "n1 keeps leading, although its followers reject all entries");
        }
    }

    @Test
    void aLeaderWithAStalledDiskCommitsOrStepsDown(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), ELECTION_TIMEOUT);
            Gate disk = cluster.newGate();
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine() {
                /** The log worker calls this method before each flush. Only the leader's first entry gets through. */
                @Override
                public CompletableFuture<Void> flush(long index) {
                    if (index > 0) {
                        disk.pass();
                    }
                    return CompletableFuture.completedFuture(null);
                }
            });

            expect(commitsOrStepsDown(n1), "n1 keeps leading, although its stalled disk prevents every commit");
        }
    }

    private static boolean commitsOrStepsDown(Server leader) throws IOException {
        CompletableFuture<RaftClientReply> write = leader.writeAsync("a");
        // A leader that steps down answers its pending writes with a NotLeaderException.
        return Scenario.holdsWithin(PATIENCE, write::isDone);
    }
}
