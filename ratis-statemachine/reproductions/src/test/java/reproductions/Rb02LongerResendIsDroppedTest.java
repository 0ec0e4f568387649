package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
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
 * RB-02: A follower acknowledges entries that it never appends.
 *
 * <p>Expected: a successful reply means that all entries of the request are in the log.
 *
 * <p>Actual: if a request begins at the same index as one that is still being written, its additional entries are
 * dropped but acknowledged. A leader sends such a request when it retries after a timeout, and has more entries by
 * then. {@code ServerImplUtils.NavigableIndices.alreadyExists} compares only the first index.
 */
class Rb02LongerResendIsDroppedTest {
    @Test
    void allAcknowledgedEntriesAreInTheLog(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Gate disk = cluster.newGate();
            Server n1 = cluster.start("n1", new SlowFlushes(disk));
            Requests leader = new Requests("n2", "n1", 1);

            n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0)));
            disk.awaitArrival();
            CompletableFuture<AppendEntriesReplyProto> retry =
                    n1.raft().appendEntriesAsync(leader.append(null, entry(1, 0), entry(1, 1)));
            disk.open();

            long acknowledged = Scenario.await(retry).getMatchIndex();
            long last = n1.log().getNextIndex() - 1;
            expect(acknowledged <= last, "n1 acknowledged index " + acknowledged + ", but its log ends at " + last);
        }
    }
}
