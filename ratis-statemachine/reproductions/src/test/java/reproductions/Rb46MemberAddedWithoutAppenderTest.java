package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Network;
import reproductions.support.PlayedFollowers;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-46: A member whose log appender fails while it catches up is added without an appender.
 *
 * <p>Expected: the leader replaces the appender, or the addition fails.
 *
 * <p>Actual: {@code LeaderStateImpl.restart} creates a new appender only for a member of the current configuration.
 * {@code checkStaging} then finds no appender that lags, and completes the addition. The new member receives nothing
 * for the rest of the term.
 */
class Rb46MemberAddedWithoutAppenderTest {
    @Test
    void anAddedMemberHasAnAppender(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, voters("n1", "n2"))) {
            // The leader checks the progress of an addition after each maximum election timeout without events.
            cluster.setElectionTimeout(Duration.ofMillis(500), Duration.ofSeconds(1));
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine());
            Network.Rule unreachable = cluster.network().drop(call -> call.to().equals("n3"));
            CompletableFuture<RaftClientReply> addition = n1.setConfigurationAsync(voters("n1", "n2", "n3"));
            Scenario.await("n3 has an appender", () -> n1.appender("n3").isPresent());

            n1.failAppender("n3");
            cluster.network().remove(unreachable);

            boolean isAdded = Scenario.await(addition).isSuccess();
            expect(!isAdded || n1.appender("n3").isPresent(), "n3 is a voter, but n1 has no appender for it");
        }
    }
}
