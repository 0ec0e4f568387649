package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import io.grove.api.v1.Capacity;
import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.command.FeatureLevel;
import io.grove.differential.WireConnection;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When one of three members stops, the other two have capacity for all clients admitted from one address. */
@Tag("ensemble")
class FailoverTest {
    /** Each member's connection limit. The ensemble admits 90% of two members' limits: 27 connections. */
    private static final int CONNECTIONS_MAX = 15;

    private static final int PER_ADDRESS_MAX = 4;
    private static final int TIMEOUT_MS = 60_000;

    private final Map<String, GroveServer> members = new TreeMap<>();
    private final List<AutoCloseable> connections = new ArrayList<>();
    private TestEnsemble ports;

    /** A gRPC session and a ZooKeeper session on one member, each with its own connection. */
    private record Sessions(String member, ManagedChannel channel, SessionCredential grpc, WireConnection zookeeper) {}

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        ports = TestEnsemble.of(
                directory,
                3,
                "--connections.per.address.max=" + PER_ADDRESS_MAX,
                "--streams.per.address.max=" + (PER_ADDRESS_MAX + 1),
                "--session.timeout.max=60s");
        for (String id : List.of("m1", "m2", "m3")) {
            GroveConfig config = ConfigLoader.load(ports.flags(id)).config();
            GroveServer member = new GroveServer(config, () -> config, end -> {}, FeatureLevel.KNOWN, CONNECTIONS_MAX);
            members.put(id, member);
            member.start();
        }
        await().atMost(TestEnsemble.LONG).until(() -> members.values().stream().allMatch(GroveServer::isReady));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable connection : connections) {
            connection.close();
        }
        members.values().forEach(GroveServer::close);
    }

    @Test
    void newSessionsStopEarlyEnoughThatAllSessionsSurviveAStoppedMember() throws Exception {
        List<Sessions> all = new ArrayList<>();
        for (int i = 0; i < PER_ADDRESS_MAX; i++) {
            all.addAll(openOnEachMember());
        }
        String leader = status(all.get(0).channel()).getLeader();
        String stopped = leader.equals("m1") ? "m2" : "m1";
        List<String> remaining =
                members.keySet().stream().filter(id -> !id.equals(stopped)).toList();

        // With 28 connections in the ensemble, a member that has only 8 of them opens no more sessions.
        for (int i = 0; i < 4; i++) {
            connections.add(new Socket(InetAddress.getLoopbackAddress(), ports.clientPort(stopped)));
        }
        ManagedChannel toM3 = all.get(2).channel();
        await().atMost(TestEnsemble.LONG)
                .untilAsserted(() -> assertThat(status(toM3).getCapacitiesList())
                        .contains(Capacity.newBuilder()
                                .setResource("connections")
                                .setUsed(8)
                                .setLimit(CONNECTIONS_MAX)
                                .setAdmissionLimit(7)
                                .setEnsembleShare(28.0 / CONNECTIONS_MAX)
                                .build()));
        assertThat(status(toM3).getCapacitiesList())
                .filteredOn(capacity -> capacity.getResource().endsWith("_per_address"))
                .as("all clients have one address")
                .hasSize(2)
                .allMatch(capacity -> capacity.getEnsembleShare() > 1);
        assertThat(StreamClient.open(toM3, TIMEOUT_MS).failure()).hasMessageContaining("for a failover");
        OpenSessionRequest unary = OpenSessionRequest.newBuilder()
                .setTimeout(Duration.newBuilder().setSeconds(10))
                .build();
        assertThatThrownBy(() -> SessionServiceGrpc.newBlockingStub(toM3).openSession(unary))
                .hasMessageContaining("for a failover");

        members.remove(stopped).close();

        List<Sessions> moving = all.stream()
                .filter(sessions -> sessions.member().equals(stopped))
                .toList();
        for (int i = 0; i < moving.size(); i++) {
            attach(moving.get(i), remaining.get(i % 2));
        }
        ManagedChannel newcomer = connect("m3");
        assertThat(StreamClient.open(newcomer, TIMEOUT_MS).failure()).hasMessageContaining("6 connections from");
        assertThat(status(newcomer).getConnections()).isEqualTo(12);
    }

    /**
     * Adds one connection to each member in turn. Between two reports, a member assumes that the others grow as it
     * does. If they were two connections ahead at the last report, it would count that growth twice, and refuse a
     * session.
     */
    private List<Sessions> openOnEachMember() {
        Map<String, ManagedChannel> channels = new TreeMap<>();
        Map<String, SessionCredential> grpc = new TreeMap<>();
        for (String member : members.keySet()) {
            ManagedChannel channel = connect(member);
            channels.put(member, channel);
            grpc.put(member, StreamClient.open(channel, TIMEOUT_MS).opened().getSession());
        }
        List<Sessions> opened = new ArrayList<>();
        for (String member : members.keySet()) {
            WireConnection zookeeper = WireConnection.open(ports.zookeeperPort(member), TIMEOUT_MS);
            connections.add(zookeeper);
            opened.add(new Sessions(member, channels.get(member), grpc.get(member), zookeeper));
        }
        return opened;
    }

    private void attach(Sessions sessions, String member) {
        StreamClient.attach(connect(member), sessions.grpc(), 0).opened();
        WireConnection zookeeper = sessions.zookeeper().attachAt(ports.zookeeperPort(member));
        connections.add(zookeeper);
        assertThat(zookeeper.sessionId()).isEqualTo(sessions.zookeeper().sessionId());
    }

    private ManagedChannel connect(String member) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", ports.clientPort(member))
                .usePlaintext()
                .build();
        connections.add(channel::shutdownNow);
        return channel;
    }

    private static GetStatusResponse status(ManagedChannel channel) {
        return ClusterServiceGrpc.newBlockingStub(channel).getStatus(GetStatusRequest.getDefaultInstance());
    }
}
