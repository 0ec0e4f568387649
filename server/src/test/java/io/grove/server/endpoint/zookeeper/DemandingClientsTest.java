package io.grove.server.endpoint.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grove.differential.WireConnection;
import io.grove.server.testing.TestEnsemble;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Clients that pipeline many requests, read slowly, or disconnect abruptly. */
@Tag("ensemble")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DemandingClientsTest {
    private static final int TIMEOUT_MS = 30_000;

    private TestEnsemble ensemble;
    private WireConnection client;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
        client = connect();
    }

    @AfterAll
    void stop() {
        client.close();
        ensemble.close();
    }

    private WireConnection connect() {
        return WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
    }

    private Socket socket() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), ensemble.zookeeperPort("m1"));
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    private static CreateRequest creation(String path, byte[] data, CreateMode mode) {
        return new CreateRequest(path, data, Ids.OPEN_ACL_UNSAFE, mode.toFlag());
    }

    private int create(String path, byte[] data) {
        client.send(OpCode.create, creation(path, data, CreateMode.PERSISTENT));
        return client.receive().header().getErr();
    }

    private boolean isThere(String path) {
        client.send(OpCode.exists, new ExistsRequest(path, false));
        return client.receive().header().getErr() == 0;
    }

    /** Encodes frames back to back, as a client sends them. */
    private static byte[] frames(List<List<Record>> frames) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        BinaryOutputArchive out = BinaryOutputArchive.getArchive(all);
        for (List<Record> records : frames) {
            ByteArrayOutputStream frame = new ByteArrayOutputStream();
            for (Record record : records) {
                record.serialize(BinaryOutputArchive.getArchive(frame), "");
            }
            out.writeBuffer(frame.toByteArray(), "");
        }
        return all.toByteArray();
    }

    private static ConnectRequest handshake(int timeoutMs) {
        return new ConnectRequest(0, 0, timeoutMs, 0, new byte[16], false);
    }

    @Test
    void allPipelinedLargeResponsesArrive() {
        byte[] data = new byte[900_000];
        create("/large", data);
        int count = 60;
        for (int i = 0; i < count; i++) {
            client.send(OpCode.getData, new GetDataRequest("/large", false));
        }

        for (int i = 0; i < count; i++) {
            assertThat(client.receive().header().getErr()).isZero();
        }
    }

    @Test
    void missedEventsArriveBeforeTheNextResponse() {
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            paths.add("/missed-" + i + "-" + "x".repeat(100));
        }
        for (String path : paths) {
            client.send(OpCode.create, creation(path, new byte[0], CreateMode.PERSISTENT));
        }
        for (String path : paths) {
            assertThat(client.receive().header().getErr()).as(path).isZero();
        }
        try (WireConnection returning = connect()) {
            returning.send(OpCode.setWatches, new SetWatches(1, List.of(), paths, List.of()));
            returning.send(OpCode.exists, new ExistsRequest("/", false));

            assertThat(returning.receive().header().getErr()).isZero();
            assertThat(returning.takeEvents()).hasSize(paths.size());
        }
    }

    @Test
    void aRestoreSkipsInvalidPathsAndRepeatsItsZxid() {
        client.send(OpCode.create, creation("/restored", new byte[0], CreateMode.PERSISTENT));
        long seenZxid = client.receive().header().getZxid();
        try (WireConnection returning = connect()) {
            returning.send(
                    OpCode.setWatches, new SetWatches(seenZxid, List.of("/restored"), List.of("/invalid/"), List.of()));
            assertThat(returning.receive().header().getZxid()).isEqualTo(seenZxid);

            returning.send(OpCode.delete, new DeleteRequest("/restored", -1));

            assertThat(returning.receive().header().getErr()).isZero();
            assertThat(returning.takeEvents()).hasSize(1);
        }
    }

    /** Imitates the C client, which sends closeSession after its pending requests and disconnects without waiting. */
    @Test
    void aSessionIsClosedThoughNoCallerWaitsForIt() throws IOException {
        try (Socket socket = socket()) {
            socket.getOutputStream()
                    .write(frames(List.of(
                            List.of(handshake(TIMEOUT_MS)),
                            List.of(
                                    new RequestHeader(1, OpCode.create),
                                    creation("/left-behind", new byte[0], CreateMode.EPHEMERAL)))));
            socket.getInputStream().readNBytes(4 + 37 + 4 + 16);
            assertThat(isThere("/left-behind")).isTrue();
            socket.getOutputStream()
                    .write(frames(List.of(
                            List.of(
                                    new RequestHeader(2, OpCode.create),
                                    creation("/kept", new byte[0], CreateMode.PERSISTENT)),
                            List.of(new RequestHeader(3, OpCode.closeSession)))));
        }

        await().atMost(TestEnsemble.LONG.dividedBy(2)).until(() -> !isThere("/left-behind"));
        assertThat(isThere("/kept")).isTrue();
    }

    /** The Java client sends auth packets together with its handshake. */
    @Test
    void noResponsePrecedesTheHandshakeResponse() throws IOException {
        try (Socket socket = socket()) {
            socket.getOutputStream()
                    .write(frames(List.of(
                            List.of(handshake(TIMEOUT_MS)),
                            List.of(new RequestHeader(-4, OpCode.auth), new AuthPacket(0, "ip", new byte[0])))));

            assertThat(socket.getInputStream().readNBytes(4)).endsWith(37);
            socket.getInputStream().readNBytes(37);
            assertThat(socket.getInputStream().readNBytes(8)).endsWith(-1, -1, -1, -4);
        }
    }

    @Test
    void fourLetterWordIsServedOnAHalfClosedConnection() throws IOException {
        for (int i = 0; i < 50; i++) {
            try (Socket socket = socket()) {
                socket.getOutputStream().write("ruok".getBytes(US_ASCII));
                socket.shutdownOutput();

                assertThat(socket.getInputStream().readAllBytes()).asString().isEqualTo("imok");
            }
        }
    }

    @Test
    void clientThatNeverReadsIsDisconnectedWhenItsSessionExpires() throws IOException {
        create("/much", new byte[900_000]);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(ResponseWriter.class);
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        logger.setAdditive(false);
        try (Socket socket = socket()) {
            List<List<Record>> frames = new ArrayList<>();
            frames.add(List.of(handshake(1_000)));
            for (int i = 1; i < 40; i++) {
                frames.add(List.of(new RequestHeader(i, OpCode.getData), new GetDataRequest("/much", false)));
            }
            socket.getOutputStream().write(frames(frames));
            await().atMost(TestEnsemble.LONG).until(() -> connections() == 2);

            await().atMost(TestEnsemble.LONG).until(() -> connections() == 1);
            assertThat(log.list)
                    .singleElement()
                    .satisfies(event -> assertThat(event.getFormattedMessage())
                            .startsWith("event=zookeeper_client_cut_off client=/127.0.0.1:")
                            .contains("no longer exists"));
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
        }
    }

    /** Returns the number of connections, excluding the connection that makes this query. */
    private long connections() throws IOException {
        try (Socket socket = socket()) {
            socket.getOutputStream().write("srvr".getBytes(US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            return response.lines()
                            .filter(line -> line.startsWith("Connections: "))
                            .mapToLong(line -> Long.parseLong(line.substring("Connections: ".length())))
                            .sum()
                    - 1;
        }
    }

    @Test
    void largeDataAtAQuotaPathIsRejectedQuickly() {
        byte[] data = new byte[500_000];
        Arrays.fill(data, (byte) 'a');

        assertThat(create("/zookeeper/quota/nowhere/zookeeper_limits", data)).isEqualTo(Code.NONODE.intValue());
        assertThat(create("/zookeeper/quota/a//zookeeper_limits", data)).isEqualTo(Code.NONODE.intValue());
    }

    @Test
    void aQuotaIsSetAndTakenAwayByAMultiToo() {
        create("/limited", new byte[0]);
        create("/zookeeper/quota/limited", new byte[0]);
        String limits = "/zookeeper/quota/limited/zookeeper_limits";
        multi(
                OpCode.create,
                creation(limits, "count=-1,bytes=-1;countHardLimit=1".getBytes(UTF_8), CreateMode.PERSISTENT));
        assertThat(create("/limited/a", new byte[0])).isEqualTo(Code.QUOTAEXCEEDED.intValue());

        multi(OpCode.delete, new DeleteRequest(limits, -1));
        assertThat(create("/limited/a", new byte[0])).isZero();
    }

    private void multi(int opCode, Record operation) {
        client.send(OpCode.multi, new MultiHeader(opCode, false, -1), operation, new MultiHeader(-1, true, -1));
        assertThat(client.receive().header().getErr()).isZero();
    }
}
