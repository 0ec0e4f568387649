package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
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
 * RB-52: A follower shuts down if it installs a snapshot while its log worker has unfinished tasks.
 *
 * <p>Expected: a follower with a slow disk installs a snapshot that replaces its whole log, and continues.
 *
 * <p>Actual: {@code SegmentedRaftLogWorker.syncWithSnapshot} clears the queue, including the task that creates the next
 * segment file. The worker is then told to finalize that file, finds none, and closes the server. If only writes are
 * dropped, the server keeps running, but their requests never complete, which disables its election timer.
 */
class Rb52SnapshotBreaksBusyLogWorkerTest {
    @Test
    void aFollowerWithASlowDiskSurvivesASnapshot(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.properties().setBoolean("raft.server.log.append-entries.compose.enabled", false);
            Gate disk = cluster.newGate();
            Server n1 = cluster.start("n1", new SlowFlushes(disk));
            Requests leader = new Requests("n2", "n1", 2);
            n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0)));
            disk.awaitArrival();
            // An entry of a new term begins a new segment, as an entry after a full segment does.
            n1.raft().appendEntriesAsync(leader.append(TermIndex.valueOf(1, 0), entry(2, 1)));
            Scenario.await("both entries are in the cache", () -> n1.log().getNextIndex() == 2);

            TermIndex snapshot = TermIndex.valueOf(2, 9);
            n1.raft().installSnapshot(leader.snapshot(snapshot, "state").get(0));
            n1.raft().appendEntriesAsync(leader.append(snapshot, entry(2, 10)));
            disk.open();

            Scenario.await(
                    "n1 writes the next entry or shuts down",
                    () -> n1.log().getFlushIndex() == 10 || !n1.info().isAlive());
            expect(n1.info().isAlive(), "n1 shut down after it had installed the snapshot");
        }
    }
}
