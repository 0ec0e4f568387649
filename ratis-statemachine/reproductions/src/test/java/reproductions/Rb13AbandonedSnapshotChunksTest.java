package reproductions;

import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-13: The chunks of an interrupted snapshot transfer stay on disk.
 *
 * <p>Expected: a follower removes the chunks of an abandoned transfer, at the latest when it has installed a newer
 * snapshot and restarted.
 *
 * <p>Actual: {@code SnapshotManager.appendSnapshot} creates a directory {@code tmp/snapshot-<request ID>} for each
 * transfer, and only a complete transfer renames it. The call of {@code File.deleteOnExit} has no effect, because the
 * directory is not empty. Each interrupted transfer thus leaks up to the size of a snapshot, until the disk is full.
 */
class Rb13AbandonedSnapshotChunksTest {
    @Test
    void theChunksOfAnAbandonedTransferAreRemoved(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Path received =
                    n1.division().getRaftStorage().getStorageDir().getTmpDir().toPath();

            // The leader n2 fails after the first of two chunks.
            n1.raft()
                    .installSnapshot(new Requests("n2", "n1", 1)
                            .snapshot(TermIndex.valueOf(1, 9), "a", "b")
                            .get(0));
            List<Path> abandoned;
            try (Stream<Path> files = Files.walk(received)) {
                abandoned = files.filter(Files::isRegularFile).toList();
            }
            Scenario.require(!abandoned.isEmpty(), "the first chunk is on disk");

            for (InstallSnapshotRequestProto chunk :
                    new Requests("n3", "n1", 2).snapshot(TermIndex.valueOf(2, 19), "c", "d")) {
                n1.raft().installSnapshot(chunk);
            }
            Scenario.await(
                    "n1 has loaded the next leader's snapshot",
                    () -> n1.stateMachine().texts().contains("d"));
            cluster.stop("n1");
            cluster.start("n1");

            expectEqual(
                    List.of(),
                    abandoned.stream()
                            .filter(Files::exists)
                            .map(received::relativize)
                            .toList(),
                    "the list of abandoned files");
        }
    }
}
