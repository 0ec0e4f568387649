package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-14: A crash during a log truncation leaves a segment that the server can no longer find.
 *
 * <p>Expected: a server that crashes at any step of a truncation has a usable log after its restart.
 *
 * <p>Actual: {@code SegmentedRaftLogWorker.TruncateLog} shortens a segment, and then renames it. After a crash in
 * between, {@code LogSegment.loadSegment} reports the file as corrupted and continues, but does not rename it.
 * {@code LogSegment.getFile} derives the name from the entries that were loaded, so later accesses use a file that does
 * not exist. For example, the server shuts down whenever a leader truncates that segment again.
 */
class Rb14CrashDuringTruncationTest {
    @Test
    void theLogIsUsableAfterAnInterruptedTruncation(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            // Each term begins a segment, so the files are log_0-2 and log_inprogress_3.
            Server crashed = cluster.start("n1");
            crashed.append(
                    new Requests("n2", "n1", 2).append(null, entry(1, 0), entry(1, 1), entry(1, 2), entry(2, 3)));

            // A file with the segment's new name stops the server just before the rename, as a crash would.
            Path obstacle = Files.createFile(crashed.currentDirectory().resolve("log_0-1"));
            Path segment = crashed.currentDirectory().resolve("log_0-2");
            long wholeBytes = Files.size(segment);
            crashed.raft().appendEntriesAsync(new Requests("n3", "n1", 3).append(TermIndex.valueOf(1, 1), entry(3, 2)));
            Scenario.await("n1 has shut down", () -> crashed.info().getLifeCycleState() == LifeCycle.State.CLOSED);
            Scenario.require(Files.size(segment) < wholeBytes, "the segment is shortened, but has its old name");
            cluster.stop("n1");
            Files.delete(obstacle);

            Server n1 = cluster.start("n1");
            CompletableFuture<AppendEntriesReplyProto> append = n1.raft()
                    .appendEntriesAsync(new Requests("n2", "n1", 4).append(TermIndex.valueOf(1, 0), entry(4, 1)));
            Scenario.await(
                    "n1 has replied or shut down",
                    () -> append.isDone() || !n1.info().isAlive());

            expect(
                    n1.info().isAlive() && !append.isCompletedExceptionally(),
                    "n1 cannot truncate the segment again after its restart");
        }
    }
}
