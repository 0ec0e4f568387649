package io.grove.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.shares.FailoverReserve.Load;
import io.grove.server.testing.TestEnsemble;
import io.grove.server.time.SystemTicker;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The connection limit that the gRPC and ZooKeeper ports share. Only Linux has several loopback addresses. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have only one loopback address")
class ConnectionLimitTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ConnectionLimit limit = new ConnectionLimit(18, new SystemTicker(), new ServerMeters(registry));
    private final EventLoops loops = new EventLoops();
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        loops.close();
    }

    @Test
    void aLeakLeavesConnectionsForOtherAddressesAndTheTotalIsLimited() throws IOException {
        Server grpc = loops.serve(NettyServerBuilder.forAddress(ANY_PORT), limit)
                .build()
                .start();
        try {
            SocketAddress first = grpc.getListenSockets().get(0);
            SocketAddress second = handshakeServer();
            for (int i = 0; i < 8; i++) {
                assertThat(isServed("127.0.0.1", first)).isTrue();
                assertThat(isServed("127.0.0.1", second)).isTrue();
            }

            assertThat(isServed("127.0.0.1", first)).isFalse();
            assertThat(isServed("127.0.0.1", second)).isFalse();
            assertThat(isServed("127.0.0.2", first)).isTrue();
            assertThat(isServed("127.0.0.3", second)).isTrue();
            assertThat(isServed("127.0.0.4", first)).isFalse();
            assertThat(registry.get("grove.overloaded")
                            .tag("limit", "connections")
                            .counter()
                            .count())
                    .isEqualTo(3);

            for (Socket socket : sockets) {
                socket.close();
            }
            await().atMost(TestEnsemble.LONG).until(() -> isServed("127.0.0.1", first));
        } finally {
            grpc.shutdownNow();
        }
    }

    @Test
    void newSessionsShareTheAdmissionLimitByAddress() throws IOException {
        SocketAddress server = handshakeServer();
        for (int i = 0; i < 10; i++) {
            assertThat(isServed("127.0.0.1", server)).isTrue();
        }
        assertThat(limit.admitsSession("127.0.0.1")).isTrue();

        assertThat(isServed("127.0.0.2", server)).isTrue();
        limit.reserve().update(List.of(new Load(10, 18), new Load(10, 18)));
        assertThat(limit.reserve().admissionLimit()).isEqualTo(11);
        assertThat(limit.admitsSession("127.0.0.1")).isFalse();
        assertThat(limit.admitsSession("127.0.0.2")).isTrue();

        assertThat(isServed("127.0.0.3", server)).isTrue();
        assertThat(limit.admitsSession("127.0.0.3")).isFalse();

        limit.sessionAttached();
        assertThat(limit.admitsSession("127.0.0.3")).isTrue();
    }

    @Test
    void theLimitFollowsTheHeapAndLeavesFileDescriptors() {
        long files =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount();

        assertThat(ConnectionLimit.maxOfProcess(1 << 20)).isEqualTo(32);
        assertThat(ConnectionLimit.maxOfProcess(Long.MAX_VALUE)).isBetween(1L, files - files / 8);
    }

    /** Starts a server that, like a gRPC server, sends data to each client that it accepts. */
    private SocketAddress handshakeServer() {
        return loops.server(limit)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]));
                    }
                })
                .bind(ANY_PORT)
                .syncUninterruptibly()
                .channel()
                .localAddress();
    }

    private boolean isServed(String from, SocketAddress server) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setSoTimeout((int) TestEnsemble.LONG.toMillis());
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(server);
        return socket.getInputStream().read() >= 0;
    }
}
