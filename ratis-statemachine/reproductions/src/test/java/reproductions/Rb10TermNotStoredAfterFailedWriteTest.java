package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-10: After one failed write of the term, a follower acknowledges entries of a term that it has not stored.
 *
 * <p>Expected: a server stores a term before it acknowledges entries in that term. Otherwise it can accept a deposed
 * leader after a restart.
 *
 * <p>Actual: {@code RaftServerImpl.changeToFollowerAndPersistMetadata} writes {@code raft-meta} only if
 * {@code ServerState.updateCurrentTerm} has changed the term in memory. The leader's retry finds the term unchanged, so
 * the failed write is never repeated.
 */
class Rb10TermNotStoredAfterFailedWriteTest {
    @Test
    void theTermOfAcknowledgedEntriesSurvivesARestart(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            AppendEntriesRequestProto request = new Requests("n2", "n1", 2).append(null, entry(2, 0));

            // A directory with the name of the temporary file makes the write fail, as a full disk would.
            Path obstacle = Files.createDirectory(n1.currentDirectory().resolve("raft-meta.tmp"));
            boolean hasFailed =
                    Scenario.await(n1.raft().appendEntriesAsync(request).handle((reply, e) -> e != null));
            Scenario.require(hasFailed, "the first request fails");
            Files.deleteIfExists(obstacle);
            n1.append(request);
            cluster.stop("n1");

            expectEqual(2L, cluster.start("n1").info().getCurrentTerm(), "the term after the restart");
        }
    }
}
