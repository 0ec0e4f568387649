package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.server.testing.TestEnsemble;
import io.grove.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** What ports show that are open, although no server answers. */
final class ServerWatchTest implements ServerWatch.Listener {
    private final BlockingQueue<ServerWatch.State> states = new LinkedBlockingQueue<>();
    private final int port = FreePorts.next();
    private final Voters.Server server = new Voters.Server(1, "127.0.0.1", port, port, "", 0);

    private ServerSocket listen() throws IOException {
        return new ServerSocket(port, 10, InetAddress.getByName(server.host()));
    }

    @Test
    void aServerWhosePortOpensIsNoLongerStopped() throws Exception {
        try (ServerWatch watch = new ServerWatch(server, QuorumAccess.PLAIN, this)) {
            watch.start();
            assertThat(states.take()).isEqualTo(ServerWatch.State.STOPPED);

            try (ServerSocket open = listen()) {
                await().atMost(TestEnsemble.LONG).until(() -> states.contains(ServerWatch.State.SILENT));
                assertThat(open.isBound()).isTrue();
            }
        }
    }

    @Test
    void aProxyThatHangsUpDoesNotLead() throws Exception {
        try (ServerSocket proxy = listen();
                ServerWatch watch = new ServerWatch(server, QuorumAccess.PLAIN, this)) {
            assertThat(watch.leads()).as("a port that stays open").isTrue();
            new Thread(() -> hangUp(proxy)).start();

            // On a busy machine this proxy may be too slow at times.
            await().atMost(TestEnsemble.LONG).until(() -> !watch.leads());
        }
    }

    private static void hangUp(ServerSocket proxy) {
        try {
            while (!proxy.isClosed()) {
                proxy.accept().close();
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    @Override
    public void is(Voters.Server watched, ServerWatch.State state) {
        states.add(state);
    }

    @Override
    public boolean look(ServerWatch watch) {
        return false;
    }

    @Override
    public void refused(IOException why) {}
}
