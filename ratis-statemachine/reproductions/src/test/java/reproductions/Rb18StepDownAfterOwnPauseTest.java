package reproductions;

import static reproductions.support.Verdict.expect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Call;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Scenario;
import reproductions.support.Server;
import reproductions.support.TextStateMachine;

/**
 * RB-18: A leader steps down after a pause of its own process, even if no other member has replaced it.
 *
 * <p>Expected: after a pause, a leader gives its followers time to reply, and keeps leading if a majority still accepts
 * it.
 *
 * <p>Actual: {@code LeaderStateImpl.checkLeadership} counts the pause as silence of the followers. In addition,
 * {@code RaftServerProxy.handleJvmPause} deposes a leader after any pause longer than
 * {@code raft.server.leaderelection.leader.step-down.wait-time}, even if the leader is the only member.
 *
 * <p>The tests stop their own JVM with SIGSTOP, so they need a POSIX shell.
 */
class Rb18StepDownAfterOwnPauseTest {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofSeconds(3);

    @Test
    void aLeaderWaitsForItsFollowersAfterAPause(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(200), ELECTION_TIMEOUT);
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                    cluster.properties(), TimeDuration.ONE_MINUTE);
            Server n1 = PlayedFollowers.startLeader(cluster, "n1", new TextStateMachine());

            // Replies that take half an election timeout are in time, but cannot overtake the check after the pause.
            cluster.network().holdRequests(Call::isAppend);
            pauseThisProcess();

            boolean hasSteppedDown = Scenario.holdsWithin(
                    ELECTION_TIMEOUT.dividedBy(2), () -> !n1.info().isLeader());
            expect(!hasSteppedDown, "n1 stepped down after its pause, before its followers had time to reply");
        }
    }

    @Test
    void theOnlyMemberKeepsLeadingAfterAPause(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1"))) {
            RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                    cluster.properties(), TimeDuration.ONE_SECOND.multiply(2));
            Server n1 = cluster.start("n1");
            n1.elect();

            pauseThisProcess();

            boolean hasSteppedDown =
                    Scenario.holdsWithin(Duration.ofSeconds(5), () -> !n1.info().isLeader());
            expect(!hasSteppedDown, "n1 stepped down after its pause, although it is the only member");
        }
    }

    private static void pauseThisProcess() throws IOException, InterruptedException {
        long pid = ProcessHandle.current().pid();
        String script = "kill -STOP " + pid + " && { sleep " + PAUSE.toSeconds() + "; kill -CONT " + pid + "; }";
        Scenario.require(new ProcessBuilder("sh", "-c", script).start().waitFor() == 0, "a shell can pause this JVM");
    }
}
