package io.grove.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grove.api.v1.CreateMode;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.SetRequest;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.testing.Flood;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that sends far more requests than a member accepts is rejected; the other clients continue. */
@Tag("ensemble")
class FloodTest {
    private static final Ticker TICKER = new SystemTicker();
    private static final int REQUESTS_MAX = 200;
    private static final long TIMEOUT_MS = 8_000;
    private static final Duration FLOOD = Duration.ofMillis(5 * TIMEOUT_MS / 4);

    private static final EventLoopGroup FLOOD_LOOP = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;
    private static String member;
    private static ManagedChannel flooding;

    @BeforeAll
    static void start() throws ServerStartException {
        ensemble = TestEnsemble.start(directory, 3, "--requests.in.flight.max=" + REQUESTS_MAX);
        // Floods a follower, because commands and heartbeats then go to the leader together.
        member = ensemble.awaitFollower();
        flooding = from("127.0.0.2");
        create("/flood");
        create("/calm");
    }

    @AfterAll
    static void stop() {
        flooding.shutdownNow();
        var _ = FLOOD_LOOP.shutdownGracefully();
        ensemble.close();
    }

    @Test
    void aFloodExpiresNoSessionAndOthersContinue() throws InterruptedException {
        List<StreamClient> calm = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            StreamClient stream = StreamClient.open(ensemble.channel(member), TIMEOUT_MS);
            stream.opened();
            stream.send(write(1, 1)
                    .setCreate(CreateRequest.newBuilder()
                            .setPath("/calm/" + i)
                            .setMode(CreateMode.CREATE_MODE_EPHEMERAL)));
            assertThat(stream.response(1).hasError()).isFalse();
            calm.add(stream);
        }
        StreamClient worker = StreamClient.open(ensemble.channel(member), TIMEOUT_MS);
        worker.opened();
        calm.add(worker);
        Flood flood = new Flood(flooding, "/flood", 3 * REQUESTS_MAX);
        ScheduledExecutorService hearts = Executors.newSingleThreadScheduledExecutor();
        List<Long> waitsMs;
        try {
            var _ = hearts.scheduleAtFixedRate(
                    () -> calm.forEach(StreamClient::heartbeat), 0, TIMEOUT_MS / 4, TimeUnit.MILLISECONDS);
            flood.begin();
            await().atMost(TestEnsemble.LONG).until(() -> flood.rejected() > 0);
            waitsMs = work(worker, TICKER.nanos() + FLOOD.toNanos());
        } finally {
            flood.end();
            hearts.shutdown();
            assertThat(hearts.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }

        await().atMost(TestEnsemble.LONG).until(flood::isOver);
        assertThat(flood.unexpected()).isEmpty();
        assertThat(flood.succeeded() + flood.rejected()).isEqualTo(flood.sent());
        assertThat(flood.succeeded()).as("a flood, too, gets its part").isPositive();
        assertThat(waitsMs)
                .as("writes of another client, one after the other")
                .hasSizeGreaterThan(3)
                .allSatisfy(waitMs -> assertThat(waitMs).isLessThan(TIMEOUT_MS));
        calm.remove(worker);
        for (int i = 0; i < calm.size(); i++) {
            calm.get(i).send(write(2, 2).setSet(set("/calm/" + i)));
            assertThat(calm.get(i).response(2).hasError())
                    .as("session %s lives", i)
                    .isFalse();
        }
    }

    /** Makes sequential writes, none of which may be rejected, and returns their latencies in milliseconds. */
    private static List<Long> work(StreamClient worker, long untilNanos) {
        List<Long> waitsMs = new ArrayList<>();
        for (int n = 1; TICKER.nanos() < untilNanos; n++) {
            long askedNanos = TICKER.nanos();
            worker.send(write(n, n).setSet(set("/calm")));
            assertThat(worker.response(n).hasError()).isFalse();
            waitsMs.add((TICKER.nanos() - askedNanos) / 1_000_000);
        }
        return waitsMs;
    }

    private static SetRequest.Builder set(String path) {
        return SetRequest.newBuilder().setPath(path).setData(ByteString.EMPTY);
    }

    private static Request.Builder write(long xid, long number) {
        return Request.newBuilder().setXid(xid).setWriteNumber(number);
    }

    private static void create(String path) {
        TreeServiceGrpc.TreeServiceBlockingStub tree = TreeServiceGrpc.newBlockingStub(ensemble.channel(member));
        tree.create(CreateRequest.newBuilder().setPath(path).build());
        assertThat(tree.exists(ExistsRequest.newBuilder().setPath(path).build()).hasStat())
                .isTrue();
    }

    /**
     * A flooding client's channel from this address. It has its own threads, as a separate process would, so that it
     * does not block the other clients.
     */
    private static ManagedChannel from(String address) {
        return NettyChannelBuilder.forAddress("127.0.0.1", ensemble.clientPort(member))
                .usePlaintext()
                .disableRetry()
                .eventLoopGroup(FLOOD_LOOP)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public InetSocketAddress createSocketAddress(
                            java.net.SocketAddress remote, io.grpc.Attributes attributes) {
                        return new InetSocketAddress(address, 0);
                    }
                })
                .build();
    }
}
