package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.entry;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-40: A delayed duplicate of an earlier request makes a follower forget its newest configuration.
 *
 * <p>Expected: a member uses the newest configuration in its log. Entries that it already has change nothing.
 *
 * <p>Actual: {@code ServerState.updateConfiguration} removes all configurations from the request's first index onward,
 * even if the log is not truncated. The later configuration entries stay in the log, so the leader never resends them.
 */
class Rb40DuplicateRemovesConfigurationTest {
    @Test
    void aDuplicateRequestKeepsTheNewestConfiguration(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2", "n3");
        Members after = voters("n1", "n2", "n3", "n4");
        try (Cluster cluster = new Cluster(directory, before)) {
            Server n1 = cluster.start("n1");
            Requests leader = new Requests("n2", "n1", 1);
            n1.append(leader.append(null, configuration(1, 0, before)));
            AppendEntriesRequestProto write = leader.append(TermIndex.valueOf(1, 0), entry(1, 1));
            n1.append(write);
            n1.append(leader.append(
                    TermIndex.valueOf(1, 1), jointConfiguration(1, 2, before, after), configuration(1, 3, after)));
            Scenario.require(voterIds(n1).contains("n4"), "n1 has adopted the new configuration");

            n1.raft().appendEntries(write);

            Scenario.require(n1.log().contains(TermIndex.valueOf(1, 3)), "the new configuration is still in the log");
            expectEqual(List.of("n1", "n2", "n3", "n4"), voterIds(n1), "the configuration of n1");
        }
    }
}
