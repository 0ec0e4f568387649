package reproductions;

import static reproductions.support.Configurations.isJoint;
import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Network;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-36: If a leader restarts while it removes itself, no leader is elected again.
 *
 * <p>Expected: a member that is not in its newest configuration still stands for election until that configuration is
 * committed (Raft thesis, section 4.2.2).
 *
 * <p>Actual: {@code RaftServerImpl.start} gives such a member no election timer, and {@code LeaderElection} would shut
 * it down with NOT_IN_CONF. Here only n1 has the new configuration. The remaining n2 has the joint configuration, so it
 * needs the vote of n1, whose log is longer. Both members are running, and neither can win.
 */
class Rb36NoLeaderAfterSelfRemovalTest {
    /** All timers have the same range, so a timer of n1 would expire many times during these elections. */
    private static final int FAILED_ELECTIONS = 15;

    @Test
    void aLeaderIsElectedWhenAllMembersAreRunning(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2"))) {
            Network network = cluster.network();
            cluster.start("n2");
            Server leader = cluster.start("n1");
            leader.elect();
            Network.Rule loss = network.drop(Rb36NoLeaderAfterSelfRemovalTest::hasNewConfiguration);
            leader.setConfigurationAsync(voters("n2"));
            Scenario.await(
                    "n1 has stored the new configuration",
                    () -> voterIds(leader).equals(List.of("n2"))
                            && !isJoint(leader)
                            && leader.log().getFlushIndex() == leader.log().getNextIndex() - 1);
            cluster.stop("n1");
            cluster.stop("n2");
            network.remove(loss);

            AtomicInteger elections = new AtomicInteger();
            network.intercept(call -> call.isVote() && call.from().equals("n2"), call -> {
                elections.incrementAndGet();
                return network.deliver(call);
            });
            cluster.setElectionTimeout(Duration.ofMillis(200), Duration.ofMillis(400));
            Server n1 = cluster.start("n1");
            Server n2 = cluster.start("n2");

            Scenario.await(
                    "a member leads, or n2 has lost many elections",
                    () -> n1.info().isLeader() || n2.info().isLeader() || elections.get() > FAILED_ELECTIONS);
            expect(elections.get() <= FAILED_ELECTIONS, "n2 loses every election, and n1 does not become leader");
        }
    }

    private static boolean hasNewConfiguration(Call call) {
        return call.isAppend()
                && call.append().getEntriesList().stream()
                        .map(LogEntryProto::getConfigurationEntry)
                        .anyMatch(members -> members.getPeersCount() == 1 && members.getOldPeersCount() == 0);
    }
}
