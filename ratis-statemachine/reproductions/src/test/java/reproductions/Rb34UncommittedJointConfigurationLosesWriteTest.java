package reproductions;

import static reproductions.support.Configurations.isJoint;
import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Network;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-34: A new leader drops the old half of an uncommitted joint configuration, and an acknowledged write is lost.
 *
 * <p>Expected: a leader needs majorities of both halves until the joint configuration is committed (Raft thesis,
 * section 4.3).
 *
 * <p>Actual: {@code LeaderStateImpl.StartupLogEntry} appends only the new half, which takes effect at once. Here five
 * voters shrink to three. The leader n1 then commits with n2 alone, while n3, n4 and n5, which have never seen the
 * change, are a majority of the old configuration and elect another leader.
 */
class Rb34UncommittedJointConfigurationLosesWriteTest {
    @Test
    void aLaterLeaderHasEveryAcknowledgedWrite(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2", "n3", "n4", "n5"))) {
            // Without metadata entries, all logs are equal as soon as they have the leader's first entry.
            cluster.properties().setBoolean("raft.server.log.log-metadata.enabled", false);
            Network network = cluster.network();
            Server n3 = cluster.start("n3");
            List<Server> followers = List.of(cluster.start("n2"), n3, cluster.start("n4"), cluster.start("n5"));
            Server beforeRestart = cluster.start("n1");
            beforeRestart.elect();
            Scenario.await(
                    "all followers have the first entry",
                    () -> followers.stream().allMatch(follower -> follower.log().getFlushIndex() == 0));

            Network.Rule isolation = network.isolate("n1");
            beforeRestart.setConfigurationAsync(voters("n1", "n2", "n3"));
            Scenario.await(
                    "n1 has stored the joint configuration",
                    () -> beforeRestart.log().getFlushIndex() == 1);
            cluster.stop("n1");
            network.remove(isolation);

            // The votes of n2 and n3 are majorities of both halves. Afterwards, n1 reaches only n2.
            network.drop(call -> call.from().equals("n1")
                    && !call.to().equals("n2")
                    && !(call.isVote() && call.to().equals("n3")));
            Server n1 = cluster.start("n1");
            Scenario.require(isJoint(n1), "n1 has read the joint configuration from its log");
            n1.expireElectionTimer();
            Scenario.await("n1 wins the election", () -> n1.info().isLeader());
            network.isolate("n1", "n2");
            boolean isAcknowledged =
                    Scenario.holdsWithin(Duration.ofSeconds(10), () -> n1.info().isLeaderReady())
                            && Scenario.await(n1.writeAsync("first")).isSuccess();

            n3.elect();
            n3.write("second");

            List<String> texts = n3.stateMachine().texts();
            expect(
                    !isAcknowledged || texts.contains("first"),
                    "n1 acknowledged the write 'first', but the later leader n3 has applied only " + texts);
        }
    }
}
