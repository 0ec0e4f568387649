package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-15: A server cannot start after a power failure has torn the last record of its log.
 *
 * <p>Expected: an incomplete last record of the open segment is ignored, because it was never acknowledged.
 *
 * <p>Actual: {@code SegmentedRaftLogReader.readEntry} ignores such a record only if the file ends inside it. Segments
 * are preallocated with zeros, so the reader finds a wrong checksum instead, and the start fails. The corruption policy
 * {@code WARN_AND_RETURN} is no remedy: {@code LogSegment.loadSegment} then cuts a segment at any damaged record, even
 * if committed entries follow it.
 */
class Rb15TornLastRecordTest {
    private static final int SECTOR_BYTES = 512;

    @Test
    void aServerStartsAfterATornWrite(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Path segment = n1.currentDirectory().resolve("log_inprogress_0");
            Requests leader = new Requests("n2", "n1", 1);
            n1.append(leader.append(null, entry(1, 0)));
            byte[] before = Files.readAllBytes(segment);
            Scenario.require(before.length > 4 * SECTOR_BYTES, "the segment is preallocated");

            LogEntryProto.Builder large = entry(1, 1).toBuilder();
            large.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFromUtf8("x".repeat(2 * SECTOR_BYTES)));
            n1.append(leader.append(TermIndex.valueOf(1, 0), large.build()));
            byte[] after = Files.readAllBytes(segment);
            cluster.stop("n1");

            // This is the file after a power failure in which only the first sector of the second write was stored.
            byte[] torn = before.clone();
            System.arraycopy(after, 0, torn, 0, SECTOR_BYTES);
            Files.write(segment, torn);

            Throwable failure = Scenario.await(
                    Scenario.inBackground(() -> cluster.start("n1")).handle((server, e) -> e));
            while (failure != null && failure.getCause() != null) {
                failure = failure.getCause();
            }
            Scenario.require(failure == null || failure instanceof ChecksumException, "nothing else fails: " + failure);
            expect(failure == null, "n1 does not start: " + failure);
        }
    }
}
