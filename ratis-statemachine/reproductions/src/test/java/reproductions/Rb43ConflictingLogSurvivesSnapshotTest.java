package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.entry;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-43: A configuration that an installed snapshot has superseded returns at the next start.
 *
 * <p>Expected: a follower discards its whole log if its entry at the snapshot's last index has another term (Raft
 * thesis, section 5.1).
 *
 * <p>Actual: {@code SegmentedRaftLog.onSnapshotInstalled} compares only indices, and keeps a segment that extends past
 * the snapshot. At the next start, the member adopts the last configuration in that segment, which was never committed.
 */
class Rb43ConflictingLogSurvivesSnapshotTest {
    @Test
    void aRestartKeepsTheConfigurationOfTheSnapshot(@TempDir Path directory) throws Exception {
        Members members = voters("n1", "n2", "n3", "n4", "n5");
        try (Cluster cluster = new Cluster(directory, members)) {
            Server n1 = cluster.start("n1");
            LogEntryProto removal = jointConfiguration(1, 3, members, voters("n1", "n2", "n4", "n5"));
            n1.append(new Requests("n2", "n1", 1)
                    .append(null, configuration(1, 0, members), entry(1, 1), entry(1, 2), removal));
            // The next leader never had the entries 1 to 3 of term 1.
            Requests leader = new Requests("n3", "n1", 2);
            n1.raft()
                    .installSnapshot(leader.snapshot(TermIndex.valueOf(2, 2), "state").get(0).toBuilder()
                            .setLastRaftConfigurationLogEntryProto(configuration(2, 1, members))
                            .build());
            Scenario.await("n1 has loaded the snapshot", () -> n1.info().getLastAppliedIndex() == 2);
            Scenario.require(voterIds(n1).contains("n3"), "n1 has adopted the snapshot's configuration");

            cluster.stop("n1");
            Server restarted = cluster.start("n1");

            expectEqual(List.of("n1", "n2", "n3", "n4", "n5"), voterIds(restarted), "the configuration of n1");
        }
    }
}
