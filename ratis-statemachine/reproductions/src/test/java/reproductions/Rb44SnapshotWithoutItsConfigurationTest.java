package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-44: After a crash, a follower can have the leader's snapshot without the snapshot's configuration.
 *
 * <p>Expected: the configuration is part of the snapshot (Raft thesis, section 5.1), so both take effect together.
 *
 * <p>Actual: {@code SnapshotInstallationHandler} publishes the snapshot, and writes the configuration afterwards, to a
 * separate file. The test stops the server between the two steps, by making the second one fail.
 */
class Rb44SnapshotWithoutItsConfigurationTest {
    @Test
    void aSnapshotAndItsConfigurationTakeEffectTogether(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2", "n3"))) {
            Server n1 = cluster.start("n1");
            Path obstacle = Files.createDirectory(n1.currentDirectory().resolve("raft-meta.conf.tmp"));
            InstallSnapshotRequestProto request = new Requests("n4", "n1", 1)
                    .snapshot(TermIndex.valueOf(1, 100), "state").getFirst().toBuilder()
                            .setLastRaftConfigurationLogEntryProto(configuration(1, 50, voters("n1", "n4", "n5")))
                            .build();
            Scenario.require(fails(n1, request), "the configuration cannot be written");
            cluster.stop("n1");
            Files.delete(obstacle);

            Server restarted = cluster.start("n1");

            expect(
                    restarted.stateMachine().texts().isEmpty()
                            || voterIds(restarted).equals(List.of("n1", "n4", "n5")),
                    "n1 has the snapshot, but the voters " + voterIds(restarted));
        }
    }

    private static boolean fails(Server server, InstallSnapshotRequestProto request) {
        try {
            server.raft().installSnapshot(request);
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
