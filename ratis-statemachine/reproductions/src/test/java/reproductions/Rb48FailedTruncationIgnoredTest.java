package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-48: A log truncation that fails with an I/O error is reported as complete.
 *
 * <p>Expected: the truncation's future fails, because the removed entries are still on disk.
 *
 * <p>Actual: {@code SegmentedRaftLogWorker.run} ignores the exception of any task whose end index is below
 * {@code lastWrittenIndex}, assuming that a snapshot has been installed. That is true of the end index of every
 * truncation that shortens a file. If an entry is appended next, the server closes without answering that append.
 */
class Rb48FailedTruncationIgnoredTest {
    @Test
    void aFailedTruncationIsReported(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0), entry(1, 1), entry(1, 2)));

            // A directory in place of the segment makes the truncation fail, as an I/O error would.
            Path segment = n1.currentDirectory().resolve("log_inprogress_0");
            Files.move(segment, directory.resolve("moved"));
            Files.createDirectory(segment);
            boolean hasFailed = Scenario.await(n1.log().truncate(1).handle((index, e) -> e != null));

            Scenario.require(Files.isDirectory(segment), "the segment has not been replaced");
            expect(hasFailed, "n1 reported the truncation as complete, although it could not open the segment");
        }
    }
}
