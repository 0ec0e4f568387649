package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-11: A partitioned leader answers a linearizable read with stale data.
 *
 * <p>Expected: without leases, a leader confirms with a majority that it still leads after each read has arrived.
 *
 * <p>Actual: {@code ReadIndexHeartbeats.addAppendEntriesListener} skips the heartbeats if an earlier read has confirmed
 * the same commit index. A partitioned leader's commit index never changes, so it answers every read until it steps
 * down, even if another leader has committed writes meanwhile.
 */
class Rb11StaleLinearizableReadTest {
    @Test
    void aReadDoesNotMissACompletedWrite(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            RaftServerConfigKeys.Read.setOption(cluster.properties(), RaftServerConfigKeys.Read.Option.LINEARIZABLE);
            Server n1 = cluster.start("n1");
            Server n2 = cluster.start("n2");
            Server n3 = cluster.start("n3");
            n1.elect();
            Scenario.await(
                    "the followers have the leader's first entry",
                    () -> n2.log().getLastCommittedIndex() >= 0 && n3.log().getLastCommittedIndex() >= 0);
            Server.awaitSuccess(n1.readAsync());

            cluster.network().isolate("n1");
            n2.elect();
            n2.write("new");
            Scenario.require(n1.info().isLeader(), "n1 has not noticed the new leader");

            CompletableFuture<RaftClientReply> read = n1.readAsync();
            boolean isAnswered = Scenario.holdsWithin(Duration.ofSeconds(10), read::isDone)
                    && !read.isCompletedExceptionally()
                    && read.join().isSuccess();
            expect(!isAnswered, "the partitioned n1 answered a read after n2 had committed a write");
        }
    }
}
