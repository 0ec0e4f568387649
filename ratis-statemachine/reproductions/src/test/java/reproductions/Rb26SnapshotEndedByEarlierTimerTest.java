package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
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
 * RB-26: The timer of a completed snapshot request ends a later request.
 *
 * <p>Expected: a snapshot request fails with a timeout only when its own timeout has passed.
 *
 * <p>Actual: {@code SnapshotManagementRequestHandler.takingSnapshotAsync} never cancels a request's timer, and
 * {@code timeout} fails whichever request is pending when the timer expires. The caller gets an error for the
 * snapshot, although the state machine completes it.
 */
class Rb26SnapshotEndedByEarlierTimerTest {
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(3);

    @Test
    void aSnapshotOutlastsTheTimeoutOfAnEarlierRequest(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            HeldSnapshots snapshots = new HeldSnapshots();
            Server n1 = cluster.start("n1", snapshots);
            n1.append(new Requests("n2", "n1", 1).append(null, 1, entry(1, 0), entry(1, 1)));
            Scenario.await("n1 has applied two entries", () -> n1.info().getLastAppliedIndex() == 1);

            Timestamp start = Timestamp.currentTime();
            Gate quick = cluster.newGate();
            quick.open();
            Server.awaitSuccess(snapshots.request(quick, FIRST_TIMEOUT));
            Gate slow = cluster.newGate();
            CompletableFuture<RaftClientReply> second = snapshots.request(slow, Duration.ofHours(1));
            slow.awaitArrival();
            Scenario.require(start.elapsedTimeMs() < FIRST_TIMEOUT.toMillis(), "the first timer is still running");

            Scenario.holdsWithin(FIRST_TIMEOUT.multipliedBy(2), second::isDone);
            slow.open();

            Throwable failure = Scenario.await(second.handle((reply, e) -> e));
            expect(failure == null, "a request with a timeout of one hour failed within seconds: " + failure);
        }
    }
}
