package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.HeldSnapshots;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-25: A committed entry is applied 100 ms late if the commit arrives just before the updater begins to wait.
 *
 * <p>Expected: an idle {@code StateMachineUpdater} applies a committed entry at once.
 *
 * <p>Actual: {@code StateMachineUpdater.waitForCommit} reads the commit index, and then calls
 * {@code AwaitForSignal.await}, which ignores earlier signals. A commit in between is noticed only when the wait times
 * out after 100 ms. The test holds the updater in that gap with a requested snapshot, but the gap also exists without
 * snapshots.
 */
class Rb25CommitAppliedLateTest {
    private static final long WAIT_TIMEOUT_MS = 100;
    private static final int COMMITS = 10;
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(5);

    @Test
    void aCommitIsAppliedWithoutWaitingForTheTimeout(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            HeldSnapshots snapshots = new HeldSnapshots();
            Server n1 = cluster.start("n1", snapshots);
            Requests leader = new Requests("n2", "n1", 1);
            n1.append(leader.append(null, 1, entry(1, 0), entry(1, 1)));
            Scenario.await("n1 has applied two entries", () -> n1.info().getLastAppliedIndex() == 1);

            // The bug delays every commit, whereas a busy machine delays only some, so the fastest one decides.
            long fastestMs = Long.MAX_VALUE;
            for (int i = 0; i < COMMITS; i++) {
                long index = 2 + i;
                // The updater itself makes the second request, and finds it after it has read the commit index.
                Gate first = cluster.newGate();
                Gate second = cluster.newGate();
                snapshots.request(first, SNAPSHOT_TIMEOUT).thenRun(() -> snapshots.request(second, SNAPSHOT_TIMEOUT));
                first.open();
                second.awaitArrival();
                n1.append(leader.append(TermIndex.valueOf(1, index - 1), index, entry(1, index)));

                Timestamp released = Timestamp.currentTime();
                second.open();
                Scenario.await("n1 has applied the entry", () -> n1.info().getLastAppliedIndex() == index);
                fastestMs = Math.min(fastestMs, released.elapsedTimeMs());
            }

            expect(fastestMs < WAIT_TIMEOUT_MS, "n1 applied each commit at least " + fastestMs + " ms late");
        }
    }
}
