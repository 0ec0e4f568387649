package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The official client of ZooKeeper, unmodified, on three members. */
@Tag("ensemble")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OfficialClientOnGroveTest implements OfficialClientTck {
    private final List<ZooKeeper> clients = new ArrayList<>();
    private TestEnsemble ensemble;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(directory, 3, "--zookeeper.watch.replay=true");
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    @AfterEach
    void closeClients() throws InterruptedException {
        for (ZooKeeper client : clients) {
            client.close();
        }
        clients.clear();
    }

    @Override
    public String address(int member) {
        return "127.0.0.1:" + ensemble.zookeeperPort("m" + member);
    }

    @Override
    public void closeLater(ZooKeeper client) {
        clients.add(client);
    }

    @Test
    void watchesSurviveAMoveToAnotherMemberAndDeliverWhatTheyMissed() throws Exception {
        Events session = new Events();
        ZooKeeper watching =
                connect(IntStream.rangeClosed(1, 3).mapToObj(this::address).collect(Collectors.joining(",")), session);
        ZooKeeper other = connect(3);
        for (String path : List.of("/w", "/w/data", "/w/gone", "/w/quiet", "/w/all")) {
            OfficialClientTck.create(other, path);
        }
        other.getData("/w/all", false, null);
        watching.sync("/", (code, path, context) -> {}, null);
        Events events = new Events();
        watching.getData("/w/data", events.all::add, null);
        watching.exists("/w/gone", events.all::add);
        watching.getData("/w/quiet", events.all::add, null);
        watching.exists("/w/new", events.all::add);
        Events persistent = new Events();
        watching.addWatch("/w/all", persistent.all::add, AddWatchMode.PERSISTENT_RECURSIVE);

        // The client has to reconnect to another member with the same session, and misses the changes made meanwhile.
        String served = served(watching);
        ensemble.stopMember(served);
        ZooKeeper rest = connect(Integer.parseInt(ensemble.running().get(0).substring(1)));
        rest.setData("/w/data", new byte[1], -1);
        rest.delete("/w/gone", -1);
        OfficialClientTck.create(rest, "/w/new");
        OfficialClientTck.create(rest, "/w/all/child");

        assertThat(List.of(events.nextChange(), events.nextChange(), events.nextChange()))
                .containsExactlyInAnyOrder("NodeDataChanged /w/data", "NodeDeleted /w/gone", "NodeCreated /w/new");
        await().atMost(TestEnsemble.LONG)
                .until(() -> persistent.all.stream()
                        .anyMatch(event ->
                                event.getType() == EventType.NodeCreated && "/w/all/child".equals(event.getPath())));
        rest.setData("/w/quiet", new byte[1], -1);
        assertThat(events.nextChange()).isEqualTo("NodeDataChanged /w/quiet");
        ensemble.startMember(served);
        ensemble.awaitReady();
    }

    @Test
    void aRequestForSaslFails() throws Exception {
        AppConfigurationEntry login = new AppConfigurationEntry(
                DigestLoginModule.class.getName(),
                LoginModuleControlFlag.REQUIRED,
                Map.of("username", "user", "password", "secret"));
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return name.equals("Client") ? new AppConfigurationEntry[] {login} : null;
            }
        });
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.fips-mode", "false");
        Queue<KeeperState> states = new ConcurrentLinkedQueue<>();
        try {
            ZooKeeper client = new ZooKeeper(address(1), 10_000, event -> states.add(event.getState()), config);
            closeLater(client);
            await().atMost(TestEnsemble.LONG).until(() -> states.contains(KeeperState.AuthFailed));
            assertThat(client.getState().isAlive()).isFalse();
        } finally {
            Configuration.setConfiguration(null);
        }
    }

    private String served(ZooKeeper client) {
        return ensemble.running().stream()
                .filter(member -> client.toString().contains(":" + ensemble.zookeeperPort(member)))
                .findFirst()
                .orElseThrow();
    }
}
