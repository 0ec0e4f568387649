package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.SlowFlushes;

/**
 * RB-03: A follower acknowledges a resent entry before the entry is on disk.
 *
 * <p>Expected: a successful reply means that the request's entries survive a power failure.
 *
 * <p>Actual: with {@code raft.server.log.append-entries.compose.enabled=false}, which avoids RB-02, the follower
 * replies at once. {@code SegmentedRaftLog.appendImpl} skips the entries that are in its cache, and returns no future
 * for their pending writes.
 */
class Rb03ResendAcknowledgedBeforeFlushTest {
    @Test
    void aResentEntryIsAcknowledgedOnlyAfterItsFlush(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.properties().setBoolean("raft.server.log.append-entries.compose.enabled", false);
            Gate disk = cluster.newGate();
            Server n1 = cluster.start("n1", new SlowFlushes(disk));
            Requests leader = new Requests("n2", "n1", 1);

            n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0)));
            disk.awaitArrival();
            CompletableFuture<AppendEntriesReplyProto> retry =
                    n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0)));

            boolean isAcknowledged = Scenario.holdsWithin(Duration.ofSeconds(10), retry::isDone)
                    && Scenario.await(retry).getServerReply().getSuccess();
            Scenario.require(n1.log().getFlushIndex() < 0, "the entry has not been flushed");
            expect(!isAcknowledged, "n1 acknowledged entry 0 before flushing it");
        }
    }
}
