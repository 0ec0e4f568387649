package reproductions;

import static reproductions.support.Requests.entry;
import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Server;

/**
 * RB-06: A follower commits a first entry that the leader does not have.
 *
 * <p>Expected: a follower commits only entries that a request proves to be equal to the leader's. A heartbeat without
 * a previous entry, which a leader sends while the follower's next index is 0, proves nothing.
 *
 * <p>Actual: the follower commits its own entry 0, which came from an earlier leader.
 * {@code ServerImplUtils.effectiveCommitIndex} uses index 0 instead of -1 for a missing previous entry.
 */
class Rb06CommitOfUnmatchedFirstEntryTest {
    @Test
    void aHeartbeatWithoutAPreviousEntryCommitsNothing(@TempDir Path directory) throws Exception {
        try (Cluster cluster = new Cluster(directory, Members.voters("n1", "n2", "n3", "n4", "n5"))) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, entry(1, 0)));

            // n4 and n5 have elected n3, and have stored its own entry 0.
            n1.append(new Requests("n3", "n1", 2).append(null, 0));

            expectEqual(-1L, n1.log().getLastCommittedIndex(), "the commit index");
        }
    }
}
