package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.HeartbeatRequest;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.api.v1.WatchMode;
import io.grove.api.v1.WatchRequest;
import io.grove.api.v1.WatchServiceGrpc;
import io.grove.differential.WireConnection;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The per-address and per-connection limits on the gRPC and ZooKeeper ports. */
class ClientLimitsTest {
    private static final int CONNECTIONS_MAX = 3;
    private static final int STREAMS_MAX = 4;
    private static final int CALLS_MAX = 2;

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<WireConnection> wires = new ArrayList<>();

    @BeforeAll
    static void start() throws ServerStartException {
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--connections.per.address.max=" + CONNECTIONS_MAX,
                "--streams.per.address.max=" + STREAMS_MAX,
                "--calls.per.connection.max=" + CALLS_MAX,
                "--watches.bytes.max=64KiB");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @AfterEach
    void disconnect() {
        channels.forEach(ManagedChannel::shutdownNow);
        wires.forEach(WireConnection::close);
        await().atMost(TestEnsemble.LONG).until(() -> metric("grove_capacity_used{resource=\"connections\"}") == 0);
    }

    @Test
    void callsPerConnectionAreLimited() {
        ManagedChannel channel = connected();
        StreamClient first = StreamClient.open(channel, 10_000);
        first.opened();
        StreamClient.open(channel, 10_000).opened();

        assertRejected(rejectionOf(channel), "calls");
        assertRejected(StreamClient.open(channel, 10_000).failure(), "calls");

        first.close();
        first.completion();
        await().atMost(TestEnsemble.LONG).until(() -> isServed(channel));
    }

    @Test
    void streamsPerAddressAreLimited() {
        List<StreamClient> streams = new ArrayList<>();
        for (int i = 0; i < STREAMS_MAX; i++) {
            ManagedChannel channel = i % 2 == 0 ? connected() : channels.get(channels.size() - 1);
            streams.add(StreamClient.open(channel, 10_000));
            streams.get(i).opened();
        }
        ManagedChannel channel = connected();

        assertRejected(StreamClient.open(channel, 10_000).failure(), "streams");
        assertThat(isServed(channel)).as("unary calls are no streams").isTrue();

        streams.get(0).cancel();
        await().atMost(TestEnsemble.LONG)
                .until(() -> StreamClient.open(channel, 10_000).isOpened());
    }

    @Test
    void connectionsPerAddressAreLimited() throws Exception {
        for (int i = 0; i < CONNECTIONS_MAX; i++) {
            ManagedChannel channel = connected();
            await().atMost(TestEnsemble.LONG).until(() -> isServed(channel));
        }
        ManagedChannel tooMany = connected();
        double before = rejections("connections");

        assertRejected(rejectionOf(tooMany), "connections");
        assertRejected(StreamClient.open(tooMany, 10_000).failure(), "connections");
        assertThat(rejections("connections")).isEqualTo(before + 2);

        channels.get(0).shutdownNow();
        await().atMost(TestEnsemble.LONG).until(() -> isServed(tooMany));
    }

    @Test
    void clientsThatContinueASessionMayUseTwiceAsManyConnections() {
        SessionCredential session =
                StreamClient.open(connected(), 30_000).opened().getSession();
        HeartbeatRequest heartbeat =
                HeartbeatRequest.newBuilder().setSession(session).build();
        for (int i = 1; i < CONNECTIONS_MAX; i++) {
            ask(connected());
        }
        // Neither a rejected client nor a health check holds on to a connection slot reserved for clients that continue
        // a session.
        assertRejected(StreamClient.open(connected(), 10_000).failure(), "connections");
        assertThat(HealthGrpc.newBlockingStub(connected())
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus())
                .isEqualTo(ServingStatus.SERVING);

        for (int i = 0; i < CONNECTIONS_MAX; i++) {
            ManagedChannel channel = connected();
            assertThat(SessionServiceGrpc.newBlockingStub(channel)
                            .heartbeat(heartbeat)
                            .getLeaseMs())
                    .isPositive();
            ask(channel);
        }

        assertRejected(StreamClient.attach(connected(), session, 0).failure(), "connections");
    }

    @Test
    void onlyAResumedWatchMayExceedTheLimits() {
        ManagedChannel channel = connected();
        for (int i = 0; i < CALLS_MAX; i++) {
            StreamClient.open(channel, 10_000).opened();
        }
        WatchRequest.Builder watch = WatchRequest.newBuilder().setPath("/").setMode(WatchMode.WATCH_MODE_PERSISTENT);
        WatchServiceGrpc.WatchServiceBlockingStub watches = WatchServiceGrpc.newBlockingStub(channel);

        assertRejected(
                catchThrowableOfType(
                        StatusRuntimeException.class,
                        () -> watches.watch(watch.build()).next()),
                "calls");
        assertThat(watches.watch(watch.setFromZxid(1).build())).hasNext();
    }

    @Test
    void zooKeeperClientsThatAttachMayExceedTheLimit() {
        int port = ensemble.zookeeperPort("m1");
        for (int i = 0; i < CONNECTIONS_MAX; i++) {
            wires.add(WireConnection.open(port, 30_000));
        }

        assertThatThrownBy(() -> WireConnection.open(port, 30_000)).isInstanceOf(UncheckedIOException.class);
        try (WireConnection attached = wires.get(0).attachAt(port)) {
            assertThat(attached.sessionId()).isEqualTo(wires.get(0).sessionId());
        }
    }

    @Test
    void watchesThatTheZooKeeperPortRejectsAreCounted() throws Exception {
        WireConnection wire = WireConnection.open(ensemble.zookeeperPort("m1"), 30_000);
        wires.add(wire);
        String tooLong = "/" + "x".repeat(64 << 10);
        wire.send(OpCode.exists, new org.apache.zookeeper.proto.ExistsRequest(tooLong, true));
        assertThat(wire.receive().header().getErr())
                .as("a code that no client takes for a lost connection")
                .isEqualTo(KeeperException.Code.BADARGUMENTS.intValue());
        assertThat(rejections("watches_bytes")).isEqualTo(1);
        assertThat(metric("grove_capacity_admission_limit{resource=\"watches_bytes\"}"))
                .isEqualTo(64 << 10);

        wire.send(OpCode.setWatches, new SetWatches(0, List.of(), List.of(tooLong), List.of()));

        assertThat(wire.receive()).isNull();
        assertThat(rejections("watches_bytes")).isEqualTo(2);
    }

    private ManagedChannel connected() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", ensemble.clientPort("m1"))
                .usePlaintext()
                .disableRetry()
                .build();
        channels.add(channel);
        return channel;
    }

    private static boolean isServed(ManagedChannel channel) {
        try {
            ask(channel);
            return true;
        } catch (StatusRuntimeException rejected) {
            assertThat(rejected.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
        }
    }

    private static StatusRuntimeException rejectionOf(ManagedChannel channel) {
        try {
            ask(channel);
        } catch (StatusRuntimeException rejected) {
            return rejected;
        }
        throw new AssertionError("the call was not refused");
    }

    private static void ask(ManagedChannel channel) {
        assertThat(TreeServiceGrpc.newBlockingStub(channel)
                        .exists(ExistsRequest.newBuilder().setPath("/").build())
                        .hasStat())
                .isTrue();
    }

    private static void assertRejected(StatusRuntimeException rejected, String limit) {
        com.google.rpc.Status status = StatusProto.fromThrowable(rejected);
        assertThat(rejected.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        ErrorInfo info = detail(status, ErrorInfo.class);
        assertThat(info.getReason()).isEqualTo("OVERLOADED");
        assertThat(info.getMetadataOrThrow("limited_by")).isEqualTo(limit);
        RetryInfo retry = detail(status, RetryInfo.class);
        assertThat(retry.getRetryDelay().getSeconds() * 1_000
                        + retry.getRetryDelay().getNanos() / 1_000_000)
                .isPositive();
    }

    private static <T extends com.google.protobuf.Message> T detail(com.google.rpc.Status status, Class<T> type) {
        for (Any any : status.getDetailsList()) {
            if (any.is(type)) {
                try {
                    return any.unpack(type);
                } catch (InvalidProtocolBufferException e) {
                    throw new AssertionError(e);
                }
            }
        }
        throw new AssertionError("no " + type.getSimpleName() + " in " + status);
    }

    private static double rejections(String limit) throws Exception {
        return metric("grove_overloaded_total{limit=\"" + limit + "\"}");
    }

    private static double metric(String series) throws Exception {
        String scrape = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                                        + ensemble.server("m1").adminPort() + "/metrics"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
        return scrape.lines()
                .filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
