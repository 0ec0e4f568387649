package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Requests.entry;
import static reproductions.support.Requests.jointConfiguration;
import static reproductions.support.Verdict.expectEqual;

import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-39: A follower ignores a configuration that arrives in a request that truncates its log.
 *
 * <p>Expected: a member uses the newest configuration in its log. With an older one, it counts the wrong majorities as
 * a candidate, and can be elected by voters that have been removed.
 *
 * <p>Actual: {@code RaftServerImpl.appendEntriesAsync} adopts the request's configurations before it appends the
 * entries. The append truncates the conflicting entries, and {@code notifyTruncatedLogEntry} removes all configurations
 * from that index onward, including those that were just adopted.
 */
class Rb39TruncationRemovesNewConfigurationTest {
    @Test
    void aConfigurationThatReplacesAnEntryTakesEffect(@TempDir Path directory) throws Exception {
        Members before = voters("n1", "n2", "n3");
        Members after = voters("n1", "n2", "n3", "n4");
        try (Cluster cluster = new Cluster(directory, before)) {
            Server n1 = cluster.start("n1");
            n1.append(new Requests("n2", "n1", 1).append(null, configuration(1, 0, before), entry(1, 1)));

            n1.append(new Requests("n3", "n1", 2)
                    .append(
                            TermIndex.valueOf(1, 0),
                            configuration(2, 1, before),
                            jointConfiguration(2, 2, before, after),
                            configuration(2, 3, after)));

            Scenario.require(n1.log().contains(TermIndex.valueOf(2, 3)), "the new configuration is in the log");
            expectEqual(List.of("n1", "n2", "n3", "n4"), voterIds(n1), "the configuration of n1");
        }
    }
}
