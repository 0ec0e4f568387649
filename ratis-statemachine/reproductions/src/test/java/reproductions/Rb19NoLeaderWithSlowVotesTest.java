package reproductions;

import static reproductions.support.Verdict.expect;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Replies;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-19: No leader is elected if a vote takes longer than the election timeout.
 *
 * <p>Expected: a candidate for which every member votes becomes leader, also if the voters' disks are slow.
 *
 * <p>Actual: {@code LeaderElection.waitForResults} waits for one election timeout. The candidate then discards the
 * outstanding requests, and asks again in a new term, for which each voter has to sync its vote again. The wait never
 * grows, and no setting lengthens it without also delaying every failover.
 */
class Rb19NoLeaderWithSlowVotesTest {
    private static final Duration VOTE_LATENCY = Duration.ofSeconds(1);

    @Test
    void slowVotersElectALeader(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3"))) {
            cluster.setElectionTimeout(Duration.ofMillis(150), Duration.ofMillis(300));
            PlayedFollowers.play(cluster);
            // Only real votes are slow, because a voter writes nothing for a pre-vote.
            cluster.network().intercept(call -> call.isVote() && !call.vote().getPreVote(), call -> {
                Thread.sleep(VOTE_LATENCY.toMillis());
                return Replies.vote(call, true);
            });
            Server n1 = cluster.start("n1");
            Scenario.await("n1 has passed the pre-vote", () -> n1.info().getCurrentTerm() > 0);

            boolean isElected = Scenario.holdsWithin(VOTE_LATENCY.multipliedBy(8), n1.info()::isLeader);
            expect(
                    isElected,
                    "n1 was granted every vote, but has not become leader in "
                            + n1.info().getCurrentTerm() + " terms");
        }
    }
}
