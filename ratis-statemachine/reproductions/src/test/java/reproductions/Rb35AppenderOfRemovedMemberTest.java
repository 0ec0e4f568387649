package reproductions;

import static reproductions.support.Configurations.isJoint;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expect;
import static reproductions.support.Verdict.expectEqual;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.PlayedFollowers;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-35: A new leader that completes a removal keeps the removed member's log appender.
 *
 * <p>Expected: the leader stops replicating to the removed member, as it does when it has begun the removal itself.
 *
 * <p>Actual: {@code LeaderStateImpl} creates appenders for both halves of the joint configuration. Its
 * {@code StartupLogEntry} then appends the new half without calling {@code updateSenders}. The removed member receives
 * entries for the rest of the term, and adding its ID again fails, because {@code SenderList.addAll} finds a duplicate.
 */
class Rb35AppenderOfRemovedMemberTest {
    private static final Members ALL = voters("n1", "n2", "n3");

    @Test
    void theLeaderHasNoAppenderForTheRemovedMember(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, ALL)) {
            Server n1 = completeRemovalOfN3(cluster);

            expectEqual(1, n1.info().getFollowerNextIndices().length, "the number of appenders of n1");
        }
    }

    @Test
    void theRemovedMemberCanBeAddedAgain(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, ALL)) {
            Server n1 = completeRemovalOfN3(cluster);

            Throwable failure = Scenario.await(
                    n1.setConfigurationAsync(ALL).handle((reply, e) -> e != null ? e : reply.getException()));

            expect(failure == null, "n3 could not be added again: " + failure);
        }
    }

    private static Server completeRemovalOfN3(Cluster cluster) throws IOException {
        PlayedFollowers.play(cluster, "n2", "n3");
        Server n1 = cluster.start("n1");
        LogEntryProto removal = jointConfiguration(1, 1, ALL, voters("n1", "n2"));
        n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, ALL), removal));
        n1.elect();
        Scenario.await(
                "the new configuration is committed",
                () -> !isJoint(n1)
                        && n1.log().getLastCommittedIndex()
                                >= n1.division().getRaftConf().getLogEntryIndex());
        return n1;
    }
}
