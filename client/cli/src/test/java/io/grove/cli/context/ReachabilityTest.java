package io.grove.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.cli.context.Reachability.ConnectionRefused;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.MemberAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Detecting whether any member accepts connections, and how long the check waits. */
@Timeout(60)
class ReachabilityTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Holds a port on which no process listens. */
    private final Socket holder = new Socket();

    private MemberAddress rejecting;

    @BeforeEach
    void hold() throws Exception {
        holder.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        holder.bind(new InetSocketAddress(LOOPBACK, 0));
        rejecting = new MemberAddress("127.0.0.1", holder.getLocalPort());
    }

    @AfterEach
    void release() throws Exception {
        holder.close();
    }

    @Test
    void connectionFailureAtAllMembersIsReportedImmediately() {
        assertThatThrownBy(() -> Reachability.require(
                        List.of(rejecting, new MemberAddress("no.such.invalid", 1)), Duration.ZERO))
                .isInstanceOf(ConnectionRefused.class)
                .hasMessageContaining("connection refused: " + rejecting)
                .hasMessageContaining("the host name of no.such.invalid:1 cannot be resolved");
    }

    @Test
    void oneListeningMemberIsEnough() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            Reachability.require(
                    List.of(rejecting, new MemberAddress("127.0.0.1", server.getLocalPort())), Duration.ZERO);
        }
    }

    @Test
    void waitTimesOut() {
        long begin = System.nanoTime();

        assertThatThrownBy(() -> Reachability.require(List.of(rejecting), Duration.ofMillis(300)))
                .isInstanceOf(ConnectionRefused.class);

        assertThat(System.nanoTime() - begin)
                .isGreaterThan(Duration.ofMillis(300).toNanos());
    }

    @Test
    void waitEndsWhenAMemberStartsListening() throws Exception {
        CompletableFuture<Void> waiting = CompletableFuture.runAsync(
                () -> Reachability.require(List.of(rejecting), Duration.ofMinutes(1)), DaemonThreads.named("waiting"));
        try (ServerSocket server = new ServerSocket()) {
            server.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            server.bind(new InetSocketAddress(LOOPBACK, rejecting.port()));

            assertThat(waiting).succeedsWithin(20, TimeUnit.SECONDS);
        }
    }
}
