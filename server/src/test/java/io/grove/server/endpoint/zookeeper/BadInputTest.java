package io.grove.server.endpoint.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grove.differential.WireConnection;
import io.grove.server.testing.TestEnsemble;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Input that violates the ZooKeeper protocol closes only the connection that sent it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BadInputTest {
    private static final int SOCKET_TIMEOUT_MS = 60_000;
    private static final int TIMEOUT_MS = 30_000;

    /** The size of a handshake for a new session: version, zxid, timeout, session, password. */
    private static final int HANDSHAKE_BYTES = 4 + 8 + 4 + 8 + 4 + 16;

    private TestEnsemble ensemble;
    private WireConnection neighbour;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
        neighbour = WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
    }

    @AfterAll
    void stop() {
        neighbour.close();
        ensemble.close();
    }

    @AfterEach
    void theNeighbourHasNoticedNothing() {
        neighbour.send(OpCode.exists, new ExistsRequest("/", false));
        assertThat(neighbour.receive()).isNotNull();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ensemble.zookeeperPort("m1"));
        socket.setSoTimeout(SOCKET_TIMEOUT_MS);
        return socket;
    }

    private static byte[] handshake(boolean hasReadOnly) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(HANDSHAKE_BYTES + (hasReadOnly ? 1 : 0));
        out.writeInt(0);
        out.writeLong(0);
        out.writeInt(TIMEOUT_MS);
        out.writeLong(0);
        out.writeInt(16);
        out.write(new byte[hasReadOnly ? 17 : 16]);
        return bytes.toByteArray();
    }

    private static int readToEnd(Socket socket) throws IOException {
        try {
            return socket.getInputStream().readAllBytes().length;
        } catch (SocketException reset) {
            return 0;
        }
    }

    /** Sends invalid frame lengths, in the first frame and in a later frame. */
    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MIN_VALUE})
    void impossibleLengthsEndTheConnection(int length) throws IOException {
        try (Socket first = connect();
                Socket later = connect()) {
            new DataOutputStream(first.getOutputStream()).writeInt(length);
            later.getOutputStream().write(handshake(true));
            new DataOutputStream(later.getOutputStream()).writeInt(length);

            assertThat(readToEnd(first)).isZero();
            readToEnd(later);
        }
    }

    @Test
    void anOversizedHandshakeEndsTheConnection() throws IOException {
        try (Socket socket = connect()) {
            new DataOutputStream(socket.getOutputStream()).writeInt(Integer.MAX_VALUE);

            assertThat(readToEnd(socket)).isZero();
        }
    }

    /** As in ZooKeeper, the session continues because the frame was complete. */
    @Test
    void truncatedRequestIsRejectedAndTheNextRequestSucceeds() throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(handshake(true));
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(12);
            out.writeInt(1);
            out.writeInt(OpCode.getData);
            out.writeInt(1_000_000); // A path that long does not fit into the frame.
            out.writeInt(8);
            out.writeInt(2);
            out.writeInt(OpCode.whoAmI);

            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readFully(new byte[4 + 37]);
            assertThat(error(in)).isEqualTo(Code.MARSHALLINGERROR.intValue());
            assertThat(error(in)).isZero();
        }
    }

    private static int error(DataInputStream in) throws IOException {
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        return response.getInt(4 + 8); // The error code follows the xid and the zxid.
    }

    @Test
    void aRejectedClientThatKeepsReconnectingDoesNotFillTheLog() throws IOException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(Connections.class.getPackageName());
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            for (int i = 0; i < 50; i++) {
                try (Socket socket = connect()) {
                    new DataOutputStream(socket.getOutputStream()).writeInt(-77);
                    readToEnd(socket);
                }
            }
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.startsWith("event=zookeeper_client_refused client=/127.0.0.1:"))
                .hasSizeBetween(1, 10);
    }

    @Test
    void aRequestBeforeTheHandshakeEndsTheConnection() throws IOException {
        try (Socket socket = connect()) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(8);
            out.writeInt(1);
            out.writeInt(OpCode.ping);

            assertThat(readToEnd(socket)).isZero();
        }
    }

    /** As in ZooKeeper: UNIMPLEMENTED, then the connection closes. */
    @Test
    void unknownOperationGetsAResponseAndClosesTheConnection() throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(handshake(true));
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(8);
            out.writeInt(7);
            out.writeInt(4711);

            assertThat(readToEnd(socket)).isGreaterThanOrEqualTo(4 + 16);
        }
    }

    /** Clients of ZooKeeper 3.3 and before do not send the read-only flag, and do not get it. */
    @Test
    void handshakeResponseToAnOldClientIsAByteShorter() throws IOException {
        try (Socket old = connect();
                Socket present = connect()) {
            old.getOutputStream().write(handshake(false));
            present.getOutputStream().write(handshake(true));

            assertThat(old.getInputStream().readNBytes(4)).endsWith(36);
            assertThat(present.getInputStream().readNBytes(4)).endsWith(37);
        }
    }

    /** The member applies backpressure until the client reads its responses. */
    @Test
    void clientThatNeverReadsGetsBackpressure() throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(handshake(true));
            ByteArrayOutputStream many = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(many);
            for (int i = 0; i < 200_000; i++) {
                out.writeInt(8 + 4 + 1 + 1);
                out.writeInt(i + 1);
                out.writeInt(OpCode.getChildren2);
                out.writeInt(1);
                out.writeByte('/');
                out.writeByte(0);
            }
            Thread writer = new Thread(() -> {
                try {
                    socket.getOutputStream().write(many.toByteArray());
                } catch (IOException closed) {
                    // The socket closes at the end of the test.
                }
            });
            writer.start();
            await().atMost(TestEnsemble.LONG).until(() -> !writer.isAlive() || isStuck(writer));
            theNeighbourHasNoticedNothing();
        }
    }

    private static boolean isStuck(Thread writer) {
        StackTraceElement[] trace = writer.getStackTrace();
        return trace.length > 0 && trace[0].isNativeMethod();
    }

    @Test
    void onlyAllowedFourLetterWordsAreServed() throws IOException {
        assertThat(ask("ruok")).isEqualTo("imok");
        assertThat(ask("srvr")).contains("Zookeeper version: 3.9", "Mode: standalone", "Node count: ");
        assertThat(ask("mntr")).contains("zk_server_state\tstandalone", "zk_znode_count\t");
        assertThat(ask("dump")).contains("not in the whitelist");
    }

    private String ask(String word) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(word.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
