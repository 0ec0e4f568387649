package reproductions;

import static reproductions.support.Configurations.voterIds;
import static reproductions.support.Members.voters;
import static reproductions.support.Requests.configuration;
import static reproductions.support.Verdict.expectEqual;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reproductions.support.Cluster;
import reproductions.support.Gate;
import reproductions.support.Internals;
import reproductions.support.Members;
import reproductions.support.Requests;
import reproductions.support.Scenario;
import reproductions.support.Server;

/**
 * RB-45: A configuration from the log can overwrite the later one of an installed snapshot.
 *
 * <p>Expected: after a snapshot has been installed, a restart uses the snapshot's configuration or a later one.
 *
 * <p>Actual: {@code StateMachineUpdater} and {@code SnapshotInstallationHandler} write {@code raft-meta.conf} without a
 * common lock. The test delays the updater after it has read an older configuration entry, so that it writes last. If
 * the writes overlap instead, they share one temporary file, one rename fails, and the server may close.
 */
class Rb45AppliedConfigurationOverwritesSnapshotTest {
    @Test
    void aRestartKeepsTheConfigurationOfTheSnapshot(@TempDir Path directory) throws Exception {
        Members initial = voters("n1", "n2", "n3");
        try (Cluster cluster = new Cluster(directory, initial)) {
            Server n1 = cluster.start("n1");
            Gate updater = cluster.newGate();
            holdUpdaterAfterReading(n1, updater);
            Requests leader = new Requests("n2", "n1", 1);
            n1.append(leader.append(null, configuration(1, 0, initial)));
            n1.append(leader.append(TermIndex.valueOf(1, 0), 0));
            updater.awaitArrival();

            n1.raft()
                    .installSnapshot(leader.snapshot(TermIndex.valueOf(1, 100), "state").getFirst().toBuilder()
                            .setLastRaftConfigurationLogEntryProto(configuration(1, 50, voters("n1", "n2", "n4")))
                            .build());
            updater.open();
            Scenario.await("n1 has loaded the snapshot", () -> n1.info().getLastAppliedIndex() == 100);
            Scenario.require(voterIds(n1).contains("n4"), "n1 has adopted the snapshot's configuration");
            cluster.stop("n1");

            expectEqual(List.of("n1", "n2", "n4"), voterIds(cluster.start("n1")), "the configuration of n1");
        }
    }

    private static void holdUpdaterAfterReading(Server server, Gate gate) {
        Object updater = ((Supplier<?>) Internals.get(server.division(), "state", "stateMachineUpdater")).get();
        Object heldLog = Proxy.newProxyInstance(
                RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, (_, method, arguments) -> {
                    Object result = method.invoke(server.log(), arguments);
                    if (method.getName().equals("get")) {
                        gate.pass();
                    }
                    return result;
                });
        Internals.set(updater, "raftLog", heldLog);
    }
}
