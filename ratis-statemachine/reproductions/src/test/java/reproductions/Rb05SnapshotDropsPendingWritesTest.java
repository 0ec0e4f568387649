package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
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
 * RB-05: Installing a snapshot cancels the pending writes of entries that follow the snapshot.
 *
 * <p>Expected: a follower writes every entry that it acknowledges.
 *
 * <p>Actual: {@code SegmentedRaftLogWorker.syncWithSnapshot} clears the whole write queue, but the later entries stay
 * in the cache. When the leader sends them again, the follower finds them there and never writes them. With
 * {@code raft.server.log.append-entries.compose.enabled=false}, which avoids RB-02, it acknowledges them.
 */
class Rb05SnapshotDropsPendingWritesTest {
    @Test
    void acknowledgedEntriesAfterASnapshotAreWritten(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.properties().setBoolean("raft.server.log.append-entries.compose.enabled", false);
            // The log worker then reaches the gate after entry 0, while the other entries are still in its queue.
            RaftServerConfigKeys.Log.setForceSyncNum(cluster.properties(), 1);
            Gate disk = cluster.newGate();
            Server n1 = cluster.start("n1", new SlowFlushes(disk));
            Requests leader = new Requests("n2", "n1", 1);
            n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0), entry(1, 1), entry(1, 2)));
            disk.awaitArrival();
            Scenario.await("all entries are in the cache", () -> n1.log().getNextIndex() == 3);

            TermIndex snapshot = TermIndex.valueOf(1, 1);
            n1.raft().installSnapshot(leader.snapshot(snapshot, "state").get(0));
            disk.open();
            n1.append(leader.append(snapshot, entry(1, 2)));

            // The wait separates this bug from RB-03, in which the entry is written after the reply.
            boolean isWritten =
                    Scenario.holdsWithin(Duration.ofSeconds(5), () -> n1.log().getFlushIndex() >= 2);
            expect(isWritten, "n1 acknowledged entry 2, but never wrote it");
        }
    }
}
