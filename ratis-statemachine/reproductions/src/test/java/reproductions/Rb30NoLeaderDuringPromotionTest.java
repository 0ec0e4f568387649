package reproductions;

import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expect;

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
 * RB-30: The winner of an election cannot lead while a listener is being promoted.
 *
 * <p>Expected: the winner appends its first entry, and completes the change.
 *
 * <p>Actual: in the joint configuration, the promoted member is a listener of the old half and a voter of the new half.
 * The constructor of {@code LeaderStateImpl} calls {@code addSenders} for the voters and for the listeners, and throws
 * because of the duplicate ID. The server keeps the role LEADER, but has no leader state and sends nothing. The same
 * happens to every later winner that has this configuration.
 */
class Rb30NoLeaderDuringPromotionTest {
    @Test
    void theWinnerOfAnElectionLeads(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2").withListeners("n3");
        try (Cluster cluster = new Cluster(directory, before)) {
            PlayedFollowers.play(cluster, "n2", "n3");
            Server n1 = cluster.start("n1");
            LogEntryProto promotion = jointConfiguration(1, 1, before, voters("n1", "n2", "n3"));
            n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, before), promotion));

            n1.expireElectionTimer();
            Scenario.await("n1 wins the election", () -> n1.info().isLeader());

            // A server changes its role and appends its first entry in one step under this lock.
            synchronized (n1.division()) {
                long lastTerm = n1.log().getLastEntryTermIndex().getTerm();
                expect(lastTerm > 1, "n1 won the election, but failed before it appended an entry of its term");
            }
        }
    }
}
