package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grove.differential.WireConnection;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A request or response beyond a size limit fails alone, and the log names the limit. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SizeLimitsTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final int REQUEST_BYTES_MAX = 20_000;
    private static final int BAD_ARGUMENTS = Code.BADARGUMENTS.intValue();

    /** A setData request for the root without its data: header, path, the data's length, and version. */
    private static final int SET_DATA_BYTES = 8 + 5 + 4 + 4;

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(Connections.class);
    private TestEnsemble ensemble;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--zookeeper.request.bytes.max=" + REQUEST_BYTES_MAX,
                "--data.bytes.max=32KiB",
                "--request.bytes.max=64KiB",
                "--bytes.in.flight.max=1MiB",
                "--outbox.bytes.max=128KiB",
                "--outboxes.bytes.max=256KiB");
        log.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(log);
    }

    @AfterAll
    void stop() {
        logger.detachAppender(log);
        logger.setLevel(null);
        ensemble.close();
    }

    @Test
    void requestsAroundAnOversizedOneAreAnsweredInOrder() {
        try (WireConnection client = connect()) {
            for (int bytes : List.of(REQUEST_BYTES_MAX, REQUEST_BYTES_MAX + 1, 100, 20 << 20, 100)) {
                client.send(OpCode.setData, new SetDataRequest("/", new byte[bytes - SET_DATA_BYTES], -1));
            }
            client.send(OpCode.exists, new ExistsRequest("/" + "n".repeat(REQUEST_BYTES_MAX), false));

            assertThat(IntStream.range(0, 6).map(i -> error(client)))
                    .containsExactly(0, BAD_ARGUMENTS, 0, BAD_ARGUMENTS, 0, BAD_ARGUMENTS);
        }
        assertLogged("the request has 20001 bytes; the limit is 20000 (zookeeper.request.bytes.max)");
    }

    @Test
    void zooKeepersClientStaysConnected() throws Exception {
        Queue<KeeperState> states = new ConcurrentLinkedQueue<>();
        String address = "127.0.0.1:" + ensemble.zookeeperPort("m1");
        ZooKeeper client = new ZooKeeper(address, TIMEOUT_MS, event -> states.add(event.getState()));
        try {
            assertThatThrownBy(() -> client.multi(List.of(Op.setData("/", new byte[20 << 20], -1))))
                    .isInstanceOf(KeeperException.BadArgumentsException.class);

            assertThat(client.exists("/", false)).isNotNull();
            assertThat(states).doesNotContain(KeeperState.Disconnected);
        } finally {
            client.close();
        }
    }

    @Test
    void aListBeyondTheResponseLimitFailsAlone() {
        try (WireConnection client = connect()) {
            assertThat(ask(client, OpCode.create, create("/list"))).isZero();
            for (int child = 0; child < 14; child++) {
                assertThat(ask(client, OpCode.getChildren, new GetChildrenRequest("/list", false)))
                        .isZero();
                assertThat(ask(client, OpCode.create, create("/list/" + child + "n".repeat(10_000))))
                        .isZero();
            }

            assertThat(ask(client, OpCode.getChildren, new GetChildrenRequest("/list", false)))
                    .isEqualTo(BAD_ARGUMENTS);
            assertThat(ask(client, OpCode.exists, new ExistsRequest("/list", false)))
                    .isZero();
        }
        assertLogged("the limit is 131072 (half of outboxes.bytes.max)");
    }

    @Test
    void watchesAreRestoredBeyondTheLimitsForOtherRequests() {
        try (WireConnection client = connect()) {
            assertThat(ask(client, OpCode.setWatches, missingZnodes(15_000))).isZero();
            assertThat(ask(client, OpCode.create, create("/missing-14999"))).isZero();

            assertThat(client.takeEvents()).hasSize(1);
        }
    }

    /** Clients ignore an error in the response, and would rely on watches that they no longer have. */
    @Test
    void watchesThatCannotBeRestoredCloseTheConnection() {
        try (WireConnection client = connect()) {
            client.send(OpCode.setWatches, missingZnodes(250_001));

            assertThat(client.receive()).isNull();
        }
    }

    @Test
    void anOversizedCredentialIsAFailedLogin() {
        try (WireConnection client = connect()) {
            AuthPacket login = new AuthPacket(0, "digest", new byte[REQUEST_BYTES_MAX]);

            assertThat(ask(client, OpCode.auth, login)).isEqualTo(Code.AUTHFAILED.intValue());
            assertThat(client.receive()).isNull();
        }
    }

    private WireConnection connect() {
        return WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
    }

    private static CreateRequest create(String path) {
        return new CreateRequest(path, new byte[0], Ids.OPEN_ACL_UNSAFE, 0);
    }

    private static SetWatches missingZnodes(int count) {
        List<String> paths =
                IntStream.range(0, count).mapToObj(i -> "/missing-" + i).toList();
        return new SetWatches(0, List.of(), paths, List.of());
    }

    private static int ask(WireConnection client, int opCode, Record body) {
        client.send(opCode, body);
        return error(client);
    }

    private static int error(WireConnection client) {
        WireConnection.Reply reply = client.receive();
        assertThat(reply).as("the connection is open").isNotNull();
        return reply.header().getErr();
    }

    private void assertLogged(String reason) {
        synchronized (log) {
            assertThat(log.list)
                    .map(ILoggingEvent::getFormattedMessage)
                    .anyMatch(line -> line.startsWith("event=zookeeper_request_too_large") && line.contains(reason));
        }
    }
}
