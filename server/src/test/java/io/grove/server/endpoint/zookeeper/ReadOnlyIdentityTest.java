package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.server.endpoint.zookeeper.SecuredClients.Client;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member without a leader still requires and verifies authentication. */
@Tag("ensemble")
final class ReadOnlyIdentityTest {
    private static final int CHILDREN = 2_000;

    @Test
    void onlyClientsThatHaveAuthenticatedRead(@TempDir Path directory) throws Exception {
        try (SecuredClients clients = new SecuredClients(directory, 3)) {
            ZooKeeper writer = clients.bySasl("kafka").zk();
            writer.create("/own", new byte[] {1}, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            writer.multi(IntStream.range(0, CHILDREN)
                    .mapToObj(i -> Op.create("/own/" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
            writer.close();
            clients.ensemble().stopMember("m2");
            clients.ensemble().stopMember("m3");
            await().atMost(TestEnsemble.LONG)
                    .until(() -> !clients.ensemble().server("m1").isReady());

            ZooKeeper kafka = clients.bySasl("kafka").after(KeeperState.ConnectedReadOnly);
            ZooKeeper solr = clients.bySasl("solr").after(KeeperState.ConnectedReadOnly);
            ZooKeeper stranger = clients.stranger().after(KeeperState.ConnectedReadOnly);
            Client unknown = clients.byDigest("billing:grove-secret-unknown");

            assertThat(kafka.getData("/own", false, null)).containsExactly(1);
            assertThat(kafka.getChildren("/own", false)).as("an expensive read").hasSize(CHILDREN);
            assertThatThrownBy(() -> solr.getData("/own", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> stranger.exists("/", false))
                    .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
            clients.bySasl("kafka", "guess").after(KeeperState.AuthFailed);
            unknown.after(KeeperState.Disconnected);
            assertThat(unknown.states()).as("the member may only be behind").doesNotContain(KeeperState.AuthFailed);
        }
    }
}
