package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-48: After a truncation has failed to delete a log file, a follower acknowledges an entry that it has not written.
 *
 * <p>Expected: the leader's retry fails like its first attempt, because the entry is not on disk.
 *
 * <p>Actual: {@code SegmentedRaftLogWorker} fails the first append, but the server keeps running, and its cache already
 * has the new entry. With {@code raft.server.log.append-entries.compose.enabled=false}, which avoids RB-02, the retry
 * finds the entry there, writes nothing, and succeeds.
 */
class Rb48UnwrittenEntryAcknowledgedTest {
    @Test
    void anUnwrittenEntryIsNotAcknowledged(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.properties().setBoolean("raft.server.log.append-entries.compose.enabled", false);
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0), entry(1, 1), entry(1, 2)));

            // A directory that is not empty makes the deletion fail, as an I/O error would.
            Path segment = n1.currentDirectory().resolve("log_inprogress_0");
            Files.move(segment, directory.resolve("moved"));
            Files.createDirectories(segment.resolve("obstacle"));
            AppendEntriesRequestProto replacing = new Requests("n3", "n1", 2).append(null, entry(2, 0));
            Scenario.require(!isAcknowledged(n1, replacing), "the first attempt fails");

            boolean isRetryAcknowledged = isAcknowledged(n1, replacing);

            Scenario.require(Files.isDirectory(segment), "the segment has not been replaced");
            expect(!isRetryAcknowledged, "n1 acknowledged an entry that is in none of its files");
        }
    }

    private static boolean isAcknowledged(Server server, AppendEntriesRequestProto request) throws Exception {
        return Scenario.await(server.raft()
                .appendEntriesAsync(request)
                .handle((reply, failure) ->
                        failure == null && reply.getServerReply().getSuccess()));
    }
}
