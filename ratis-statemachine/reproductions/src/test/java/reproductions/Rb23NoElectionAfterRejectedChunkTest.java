package reproductions;

import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-23: A follower that has rejected a snapshot chunk never stands for election.
 *
 * <p>Expected: a follower becomes a candidate after an election timeout without requests from a leader.
 *
 * <p>Actual: {@code SnapshotInstallationHandler.checkAndInstallSnapshot} records {@code INSTALL_SNAPSHOT_START}, and
 * rejects a chunk that follows a failed one before the {@code try} block that records
 * {@code INSTALL_SNAPSHOT_COMPLETE}. {@code FollowerState.outstandingOp} stays positive, which disables the election
 * timer. A leader that streams chunks without waiting for replies sends such a chunk after any failure.
 */
class Rb23NoElectionAfterRejectedChunkTest {
    @Test
    void aFollowerStandsForElectionAfterAFailedTransfer(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(150), Duration.ofMillis(300));
            // Without replies, a candidate remains a candidate, so the test cannot miss the change of role.
            cluster.network().holdRequests(Call::isVote);
            Server n1 = cluster.start("n1");

            // A file in place of the directory for received chunks makes the first chunk fail, as a full disk would.
            Path obstacle = Files.createFile(
                    n1.division().getRaftStorage().getStorageDir().getTmpDir().toPath());
            List<InstallSnapshotRequestProto> chunks =
                    new Requests("n2", "n1", 1).snapshot(TermIndex.valueOf(1, 9), "a", "b");
            Scenario.require(fails(n1, chunks.get(0)), "the first chunk fails");
            Files.delete(obstacle);
            Scenario.require(fails(n1, chunks.get(1)), "the second chunk is rejected");

            boolean isCandidate = Scenario.holdsWithin(Duration.ofSeconds(5), n1.info()::isCandidate);
            expect(isCandidate, "n1 is still a follower, although its leader has been silent for 5 seconds");
        }
    }

    private static boolean fails(Server server, InstallSnapshotRequestProto chunk) {
        try {
            return !server.raft().installSnapshot(chunk).getServerReply().getSuccess();
        } catch (IOException e) {
            return true;
        }
    }
}
