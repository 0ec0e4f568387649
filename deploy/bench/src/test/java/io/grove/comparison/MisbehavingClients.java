package io.grove.comparison;

import io.grove.comparison.badday.Changes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** The frozen, slow or flooding clients of a case, on {@link LightConnection}s. Every member gets the same number. */
final class MisbehavingClients implements AutoCloseable {
    private static final int STALLED_PER_MEMBER = 50;
    private static final int FLOODING_PER_MEMBER = 4;
    /** A flooding client keeps two batches of this size in flight. */
    private static final int BATCH = 500;

    private static final int FLOOD_VALUE_BYTES = 1_000;
    private static final String PADDING = "0".repeat(80);
    private static final Duration PING_INTERVAL = Duration.ofSeconds(1);

    /** The addresses differ from those of the well-behaved clients. */
    private final LightClients clients = new LightClients(2, 200, LightConnection.SESSION_TIMEOUT);

    private final List<LightConnection> stalled = new ArrayList<>();
    private final AtomicInteger floodedBatches = new AtomicInteger();
    private final AtomicInteger floodSessions = new AtomicInteger();
    private final AtomicInteger numbers = new AtomicInteger();
    private final ComparedSystem system;

    MisbehavingClients(ComparedSystem system) {
        this.system = system;
    }

    /** Opens the sessions that will read slowly or not at all. They ping only if asked to. */
    void openStalling(boolean arePinging) throws Exception {
        List<String> members = system.memberIds();
        stalled.addAll(clients.open(system, members, STALLED_PER_MEMBER * members.size(), event -> {}));
        if (arePinging) {
            stalled.forEach(connection -> connection.pingEvery(PING_INTERVAL));
        } else {
            stalled.forEach(LightConnection::stopPings);
        }
    }

    /** Lets each stalling client request all these znodes, and read the responses at this speed, which may be zero. */
    void request(List<String> paths, int bytesPerSecond) {
        List<GetDataRequest> reads =
                paths.stream().map(path -> new GetDataRequest(path, false)).toList();
        for (LightConnection connection : stalled) {
            connection.limitReading(bytesPerSecond);
            var _ = connection.send(OpCode.getData, reads);
        }
    }

    /** Lets each stalling client watch all these znodes persistently, and then freeze. */
    void watchAndFreeze(Changes changes) throws Exception {
        AddWatchRequest watch = new AddWatchRequest(changes.parent(), AddWatchMode.PERSISTENT_RECURSIVE.getMode());
        for (LightConnection connection : stalled) {
            connection.send(OpCode.addWatch, List.of(watch)).get();
            connection.limitReading(0);
        }
    }

    void floodWithReads(String path) {
        flood(OpCode.getData, number -> new GetDataRequest(path, false));
    }

    void floodWithWrites(String path) {
        byte[] value = new byte[FLOOD_VALUE_BYTES];
        flood(OpCode.setData, number -> new SetDataRequest(path, value, -1));
    }

    void floodWithWatches() {
        flood(OpCode.exists, number -> new ExistsRequest("/flood/" + PADDING + number, true));
    }

    private void flood(int opCode, IntFunction<Record> request) {
        for (String member : system.memberIds()) {
            for (int i = 0; i < FLOODING_PER_MEMBER; i++) {
                floodAt(system.address(member), opCode, request);
            }
        }
    }

    /** A client that is disconnected returns with a new session, unless its member no longer accepts one. */
    private void floodAt(String address, int opCode, IntFunction<Record> request) {
        Future<?> _ = clients.open(address)
                .thenCompose(connection -> {
                    floodSessions.incrementAndGet();
                    sendBatches(connection, opCode, request);
                    sendBatches(connection, opCode, request);
                    return connection.closed();
                })
                .thenRun(() -> floodAt(address, opCode, request));
    }

    private void sendBatches(LightConnection connection, int opCode, IntFunction<Record> request) {
        int first = numbers.getAndAdd(BATCH);
        List<Record> batch =
                IntStream.range(first, first + BATCH).mapToObj(request).toList();
        Future<?> _ = connection.send(opCode, batch).whenComplete((done, failure) -> {
            if (!connection.closed().isDone()) {
                floodedBatches.incrementAndGet();
                sendBatches(connection, opCode, request);
            }
        });
    }

    /** Describes the load that a flood has caused; empty if there was none. */
    String describe() {
        return floodSessions.get() == 0
                ? ""
                : "; %d flooding sessions got %,d responses"
                        .formatted(floodSessions.get(), floodedBatches.get() * BATCH);
    }

    @Override
    public void close() {
        clients.close();
    }
}
