package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-17: A leader that reaches no follower stays leader while it receives writes, or while it adds a member.
 *
 * <p>Expected: a leader steps down after an election timeout without replies from a majority, so that its clients look
 * for the new leader.
 *
 * <p>Actual: {@code LeaderStateImpl.EventProcessor} calls {@code checkLeadership} only after a whole election timeout
 * without events, and each flush of the leader's own log is an event. It also skips the check as long as a new member
 * is catching up.
 */
class Rb17PartitionedLeaderStaysTest {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PATIENCE = ELECTION_TIMEOUT.multipliedBy(4);

    @Test
    void aPartitionedLeaderStepsDownWhileItReceivesWrites(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), ELECTION_TIMEOUT);
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine());
            cluster.network().isolate("n1");

            boolean hasSteppedDown = Scenario.holdsWithin(PATIENCE, () -> {
                n1.writeAsync("a");
                return !n1.info().isLeader();
            });
            expect(hasSteppedDown, "n1 receives writes, and still leads after four election timeouts without a reply");
        }
    }

    @Test
    void aPartitionedLeaderStepsDownWhileItAddsAMember(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), ELECTION_TIMEOUT);
            // The long staging timeout stands for a new member that needs a long time to catch up.
            RaftServerConfigKeys.setStagingTimeout(cluster.properties(), TimeDuration.ONE_MINUTE);
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine());
            Gate newMember = cluster.network().holdRequests(call -> call.to().equals("n4"));
            n1.setConfigurationAsync(Members.voters("n1", "n2", "n3", "n4"));
            newMember.awaitArrival();
            cluster.network().isolate("n1");

            boolean hasSteppedDown =
                    Scenario.holdsWithin(PATIENCE, () -> !n1.info().isLeader());
            expect(hasSteppedDown, "n1 adds a member, and still leads after four election timeouts without a reply");
        }
    }
}
