package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.entry;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expectEqual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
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
 * RB-41: A follower adopts the configuration of a snapshot that it has not installed.
 *
 * <p>Expected: a snapshot's configuration takes effect together with the snapshot. A request that the follower rejects
 * changes nothing.
 *
 * <p>Actual: {@code SnapshotInstallationHandler.installSnapshotImpl} adopts and stores the configuration in every
 * chunk, whatever the reply is. It also removes all later configurations, so a deposed leader can undo a change.
 */
class Rb41ConfigurationOfUninstalledSnapshotTest {
    private static final Members BEFORE = voters("n1", "n2", "n3");
    private static final Members AFTER = voters("n1", "n2", "n3", "n4");

    @Test
    void aDeposedLeadersSnapshotDoesNotChangeTheConfiguration(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, BEFORE)) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n3", "n1", 2)
                    .append(
                            null,
                            configuration(1, 0, BEFORE),
                            entry(1, 1),
                            configuration(2, 2, BEFORE),
                            jointConfiguration(2, 3, BEFORE, AFTER),
                            configuration(2, 4, AFTER)));
            Scenario.require(voterIds(n1).contains("n4"), "n1 has adopted the new configuration");

            InstallSnapshotResult result = sendFirstChunk(n1, TermIndex.valueOf(1, 1), configuration(1, 0, BEFORE));

            Scenario.require(result == InstallSnapshotResult.NOT_LEADER, "n1 rejects the leader of term 1");
            expectEqual(List.of("n1", "n2", "n3", "n4"), voterIds(n1), "the configuration of n1");
        }
    }

    @Test
    void anIncompleteTransferDoesNotChangeTheConfiguration(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, BEFORE)) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, BEFORE)));

            InstallSnapshotResult result = sendFirstChunk(n1, TermIndex.valueOf(1, 100), configuration(1, 50, AFTER));

            Scenario.require(result == InstallSnapshotResult.SUCCESS, "n1 accepts the chunk");
            expectEqual(List.of("n1", "n2", "n3"), voterIds(n1), "the configuration of n1");
        }
    }

    /** Sends the first of two chunks from n2, the leader of term 1. */
    private static InstallSnapshotResult sendFirstChunk(Server n1, TermIndex last, LogEntryProto configuration)
            throws IOException {
        InstallSnapshotRequestProto chunk = new Requests("n2", "n1", 1)
                .snapshot(last, "a", "b").get(0).toBuilder()
                        .setLastRaftConfigurationLogEntryProto(configuration)
                        .build();
        return n1.raft().installSnapshot(chunk).getResult();
    }
}
