package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-20: A candidate that once fails to write its own vote never asks for votes again.
 *
 * <p>Expected: the server stands for election again when its disk works, or it shuts down.
 *
 * <p>Actual: {@code LeaderElection.runImpl} logs the exception from {@code ServerState.initElection}, and its thread
 * exits. The server remains a candidate, with neither an election thread nor an election timer. If it has the only log
 * that can win, the group stays without a leader.
 */
class Rb20CandidateStuckAfterFailedWriteTest {
    @Test
    void aCandidateStandsAgainAfterAFailedWrite(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(150), Duration.ofMillis(300));
            Server n1 = cluster.start("n1");

            // A directory with the name of the temporary file makes the write fail, as a full disk would.
            Path obstacle = Files.createDirectory(n1.currentDirectory().resolve("raft-meta.tmp"));
            PlayedFollowers.play(cluster);
            Scenario.await(
                    "n1 has passed the pre-vote",
                    () -> n1.info().getCurrentTerm() > 0 || !n1.info().isAlive());
            // The term rises just before the write, so the fault has to last a little longer.
            Scenario.holdsWithin(Duration.ofSeconds(2), () -> n1.info().getCurrentTerm() > 1);
            Files.deleteIfExists(obstacle);

            boolean hasRecovered = Scenario.holdsWithin(
                    Duration.ofSeconds(5),
                    () -> n1.info().isLeader() || !n1.info().isAlive());
            expect(hasRecovered, "n1 is still a " + n1.info().getCurrentRole() + ", although its disk works again");
        }
    }
}
