package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-04: After a log truncation, the flush index covers entries that are not on disk.
 *
 * <p>Expected: the log's entries up to the flush index are durable. A leader counts its own flush index toward the
 * majority, and a follower limits its commit index with it.
 *
 * <p>Actual: {@code SegmentedRaftLog.truncateImpl} replaces the entries in the cache at once, but the flush index is
 * lowered only at the end of {@code SegmentedRaftLogWorker.TruncateLog.execute}. Until then, the flush index of the
 * removed entries applies to the new ones.
 */
class Rb04StaleFlushIndexTest {
    @Test
    void theFlushIndexExcludesEntriesThatReplaceTruncatedOnes(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Gate disk = cluster.newGate();
            Server n1 = cluster.start("n1", new SlowTruncation(disk));
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0), entry(1, 1), entry(1, 2)));

            n1.raft().appendEntriesAsync(new Requests("n3", "n1", 2).append(TermIndex.valueOf(1, 0), entry(2, 1)));
            disk.awaitArrival();

            // A correct log may delay the new entry until the truncation is complete.
            boolean isInLog =
                    Scenario.holdsWithin(Duration.ofSeconds(10), () -> n1.log().contains(TermIndex.valueOf(2, 1)));
            long flushIndex = n1.log().getFlushIndex();
            expect(
                    !isInLog || flushIndex < 1,
                    "the flush index is " + flushIndex + ", although entry 1 of term 2 has not been written");
        }
    }

    /** The log worker waits for this state machine's part of a truncation, and writes nothing meanwhile. */
    private static final class SlowTruncation extends TextStateMachine {
        private final Gate disk;

        SlowTruncation(Gate disk) {
            this.disk = disk;
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            return Scenario.inBackground(() -> {
                disk.pass();
                return null;
            });
        }
    }
}
