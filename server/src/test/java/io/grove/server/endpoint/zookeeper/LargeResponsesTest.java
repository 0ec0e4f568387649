package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.differential.WireConnection;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.AddWatchModes;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.SetWatches2;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients receive all responses and events, however large, both from a single write and from everything that they
 * missed while disconnected.
 */
@Tag("ensemble")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LargeResponsesTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final int HISTORY = 1_500;

    /** The events of this many znodes do not fit into one message of Grove's gRPC protocol. */
    private static final int MANY = 800;

    private static final String LONG_NAME = "x".repeat(1_500);

    private TestEnsemble ensemble;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(
                directory,
                1,
                "--watch.history.changes.max=" + HISTORY,
                "--zookeeper.watch.replay=true",
                "--outbox.bytes.max=4MiB",
                "--outboxes.bytes.max=24MiB");
    }

    @AfterAll
    void stop() {
        ensemble.close();
    }

    private WireConnection connect() {
        return WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
    }

    private static long ask(WireConnection client, int opCode, Record... body) {
        client.send(opCode, body);
        WireConnection.Reply reply = client.receive();
        assertThat(reply).isNotNull();
        assertThat(reply.header().getErr()).isZero();
        return reply.header().getZxid();
    }

    private static long create(WireConnection client, List<String> paths, CreateMode mode) {
        List<Record> records = new ArrayList<>();
        for (String path : paths) {
            records.add(new MultiHeader(OpCode.create, false, -1));
            records.add(new CreateRequest(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode.toFlag()));
        }
        records.add(new MultiHeader(-1, true, -1));
        return ask(client, OpCode.multi, records.toArray(Record[]::new));
    }

    private static List<String> children(String parent, int count) {
        return IntStream.range(0, count).mapToObj(i -> parent + "/" + i).toList();
    }

    /** Returns the paths of the events that arrive before the response to a read. */
    private static List<String> events(WireConnection client, EventType type) {
        ask(client, OpCode.exists, new ExistsRequest("/", false));
        return client.takeEvents().stream()
                .filter(event -> event.event().getType() == type.getIntValue())
                .map(event -> event.event().getPath())
                .toList();
    }

    private static SetWatches2 recursive(String path, long seenZxid) {
        return new SetWatches2(seenZxid, List.of(), List.of(), List.of(), List.of(), List.of(path));
    }

    /** Creates a parent whose child list is 4.5 MB, and returns the request that lists it. */
    private static GetChildrenRequest longList(WireConnection client, String parent) {
        create(client, List.of(parent), CreateMode.PERSISTENT);
        int count = 3_000;
        List<String> paths =
                children(parent, count).stream().map(path -> path + LONG_NAME).toList();
        for (int i = 0; i < count; i += 600) {
            create(client, paths.subList(i, i + 600), CreateMode.PERSISTENT);
        }
        return new GetChildrenRequest(parent, false);
    }

    @Test
    void largeChildListDoesNotMarkTheClientAsASlowReader() {
        try (WireConnection client = connect()) {
            GetChildrenRequest list = longList(client, "/list");
            client.send(OpCode.getChildren, list);
            client.send(OpCode.getChildren, list);

            assertThat(client.receive()).isNotNull();
            assertThat(client.receive()).isNotNull();
        }
    }

    @Test
    void responsesBeingSentDoNotCountAgainstTheOutboxBudget() throws IOException {
        List<WireConnection> waiting = Stream.generate(this::connect).limit(6).toList();
        try (WireConnection reading = connect()) {
            GetChildrenRequest list = longList(reading, "/popular");
            for (WireConnection client : waiting) {
                client.send(OpCode.getChildren, list);
                client.flush();
                ask(reading, OpCode.getChildren, list);
            }

            assertThat(waiting).allMatch(client -> client.receive() != null);
        } finally {
            waiting.forEach(WireConnection::close);
        }
    }

    @Test
    void theEndOfASessionSendsAnEventForEachEphemeral() {
        List<String> ephemerals =
                children("/ended", MANY).stream().map(path -> path + LONG_NAME).toList();
        try (WireConnection watching = connect();
                WireConnection owner = connect()) {
            create(owner, List.of("/ended"), CreateMode.PERSISTENT);
            create(owner, ephemerals.subList(0, MANY / 2), CreateMode.EPHEMERAL);
            create(owner, ephemerals.subList(MANY / 2, MANY), CreateMode.EPHEMERAL);
            ask(watching, OpCode.addWatch, new AddWatchRequest("/ended", AddWatchModes.persistentRecursive));
            ask(owner, OpCode.closeSession);

            assertThat(events(watching, EventType.NodeDeleted)).hasSameElementsAs(ephemerals);
        }
    }

    @Test
    void aReturningClientGetsAnEventForEachZnode() {
        List<String> missed = children("/away", HISTORY - 100);
        try (WireConnection other = connect();
                WireConnection returning = connect()) {
            long seenZxid = create(other, List.of("/away"), CreateMode.PERSISTENT);
            create(other, missed, CreateMode.PERSISTENT);
            ask(returning, OpCode.setWatches2, recursive("/away", seenZxid));

            assertThat(events(returning, EventType.NodeCreated)).containsExactlyElementsOf(missed);
        }
    }

    @Test
    void reconnectingClientGetsEventsFromTheStateWhenHistoryIsTooShort() {
        List<String> missed = children("/long", HISTORY + 100);
        try (WireConnection other = connect();
                WireConnection returning = connect()) {
            long seenZxid = create(other, List.of("/long"), CreateMode.PERSISTENT);
            create(other, missed, CreateMode.PERSISTENT);
            ask(returning, OpCode.setWatches2, recursive("/long", seenZxid));

            assertThat(events(returning, EventType.NodeCreated)).hasSameElementsAs(missed);
        }
    }
}
