package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-47: The timer of a completed leadership transfer ends a later transfer.
 *
 * <p>Expected: a transfer fails with a timeout only when its own timeout has passed.
 *
 * <p>Actual: {@code TransferLeadership.start} never cancels a transfer's timer, and {@code complete} ends whichever
 * transfer is pending when the timer expires.
 */
class Rb47TransferEndedByEarlierTimerTest {
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void aTransferOutlastsTheTimeoutOfAnEarlierTransfer(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Server n2 = cluster.start("n2");
            n1.elect();

            Timestamp start = Timestamp.currentTime();
            Server.awaitSuccess(n1.transferLeadershipAsync("n2", FIRST_TIMEOUT));
            Scenario.await("n2 leads", n2.info()::isLeaderReady);
            Server.awaitSuccess(n2.transferLeadershipAsync("n1", HOUR));
            Scenario.await("n1 leads again", n1.info()::isLeaderReady);
            // This transfer stays pending, because n3 is down and lacks the log.
            CompletableFuture<RaftClientReply> last = n1.transferLeadershipAsync("n3", HOUR);
            Scenario.require(start.elapsedTimeMs() < FIRST_TIMEOUT.toMillis(), "the first timer is still running");

            boolean hasEnded = Scenario.holdsWithin(FIRST_TIMEOUT.multipliedBy(2), last::isDone);
            String failure = hasEnded ? String.valueOf(Scenario.await(last).getException()) : "";
            expect(!failure.contains("TIMED_OUT"), "a transfer with a timeout of one hour ended early: " + failure);
        }
    }
}
