package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-31: A listener that is catching up elects itself, because an old configuration names its ID as a voter.
 *
 * <p>Expected: a member that was started as a listener stays one while the leader reports that it is initializing. The
 * old configurations in the log describe an earlier member with the same ID, whose log and votes it does not have.
 *
 * <p>Actual: {@code ServerState.updateConfiguration} makes it a follower with an election timer as soon as it receives
 * such a configuration. Here n1 was the only initial member, was removed, and is added again with an empty disk. Its
 * connection to the leader n2 fails after the first entry. It then leads beside n2, and acknowledges writes that the
 * group never gets.
 */
class Rb31JoiningListenerElectsItselfTest {
    @Test
    void aListenerThatIsCatchingUpDoesNotLead(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n2").withListeners("n1"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), Duration.ofMillis(400));
            // The timer must not expire while the member changes its role, because that causes the deadlock of RB-32.
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(cluster.properties(), TimeDuration.ONE_DAY);
            RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(cluster.properties(), TimeDuration.ONE_DAY);
            Server n1 = cluster.start("n1");
            Scenario.require(n1.info().isListener(), "n1 starts as a listener");

            AppendEntriesRequestProto first =
                    new Requests("n2", "n1", 2).append(null, configuration(1, 0, voters("n1")));
            n1.append(first.toBuilder().setInitializing(true).build());

            boolean isAcknowledged =
                    Scenario.holdsWithin(Duration.ofSeconds(10), () -> n1.info().isLeaderReady())
                            && Scenario.await(n1.writeAsync("lost")).isSuccess();
            expect(!isAcknowledged, "the joining n1 elected itself, and acknowledged a write that no voter has");
        }
    }
}
