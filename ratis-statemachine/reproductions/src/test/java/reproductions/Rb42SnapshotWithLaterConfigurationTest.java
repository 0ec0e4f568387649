package reproductions;

import static reproductions.support.Configurations.isJoint;
import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expect;
import static reproductions.support.Verdict.expectEqual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-42: A snapshot is sent with the leader's newest configuration, instead of the one that belongs to the snapshot.
 *
 * <p>Expected: a snapshot carries the configuration as of its last index (Raft thesis, section 5.1), and the follower
 * uses that configuration until its log contains a later one.
 *
 * <p>Actual: {@code LeaderProtoUtils.toInstallSnapshotRequestProtoBuilder} sends the newest configuration under its own
 * index, even if it is not committed. The follower stores it. When the entries after the snapshot arrive,
 * {@code ServerState.updateConfiguration} removes it, and the follower returns to its configuration from before the
 * snapshot. Both tests use a real leader, whose snapshot contains the addition of n4.
 */
class Rb42SnapshotWithLaterConfigurationTest {
    private static final Members INITIAL = voters("n1", "n2", "n3");
    private static final Members IN_SNAPSHOT = voters("n1", "n2", "n3", "n4");
    private static final TermIndex SNAPSHOT = TermIndex.valueOf(1, 100);

    @Test
    void aSnapshotIsSentWithACommittedConfiguration(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, INITIAL)) {
            Server n1 = electLeaderWithSnapshot(cluster);
            cluster.network().isolate("n2", "n4");
            n1.setConfigurationAsync(voters("n1", "n2", "n3"));
            Scenario.await("n1 has appended the joint configuration", () -> isJoint(n1));
            CompletableFuture<InstallSnapshotRequestProto> sent = new CompletableFuture<>();
            cluster.network().intercept(Call::isSnapshot, call -> {
                sent.complete(call.snapshot());
                throw new IOException("The request was dropped");
            });

            cluster.start("n3");

            long index =
                    Scenario.await(sent).getLastRaftConfigurationLogEntryProto().getIndex();
            long committed = n1.log().getLastCommittedIndex();
            expect(index <= committed, "n1 sent the configuration " + index + ", but has committed only " + committed);
        }
    }

    @Test
    void theFollowerKeepsTheConfigurationOfTheSnapshot(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, INITIAL)) {
            // Each request then has one entry, so the leader's newest configuration arrives in a later request.
            RaftServerConfigKeys.Log.Appender.setBufferElementLimit(cluster.properties(), 1);
            electLeaderWithSnapshot(cluster);
            // The connection to n3 fails after the first entry that follows the snapshot.
            AtomicBoolean isSnapshotSent = new AtomicBoolean();
            cluster.network().intercept(call -> call.to().equals("n3"), call -> {
                if (call.isSnapshot()) {
                    isSnapshotSent.set(true);
                } else if (isSnapshotSent.get()
                        && call.append().getPreviousLog().getIndex() > SNAPSHOT.getIndex()) {
                    throw new IOException("The request was dropped");
                }
                return cluster.network().deliver(call);
            });

            Server n3 = cluster.start("n3");

            Scenario.await("n3 has the entry after the snapshot", () -> n3.log().contains(TermIndex.valueOf(1, 101)));
            expectEqual(List.of("n1", "n2", "n3", "n4"), voterIds(n3), "the configuration of n3");
        }
    }

    /** The log of n1 has a write after the snapshot, and then the configuration with which n1 begins its term. */
    private static Server electLeaderWithSnapshot(Cluster cluster) throws IOException {
        PlayedFollowers.play(cluster, "n2", "n4");
        Server n1 = cluster.start("n1");
        Requests earlierLeader = new Requests("n2", "n1", 1);
        n1.raft()
                .installSnapshot(earlierLeader.snapshot(SNAPSHOT, "state").get(0).toBuilder()
                        .setLastRaftConfigurationLogEntryProto(configuration(1, 50, IN_SNAPSHOT))
                        .build());
        Scenario.await("n1 has loaded the snapshot", () -> n1.info().getLastAppliedIndex() == SNAPSHOT.getIndex());
        n1.append(earlierLeader.append(SNAPSHOT, entry(1, 101)));
        n1.elect();
        return n1;
    }
}
