package io.grove.comparison;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetWatches;

/** The clients of a {@link WatchLayout} with their one-shot watches, and a writer that triggers those watches. */
final class Watchers implements AutoCloseable {
    private static final byte[] VALUE = new byte[1];
    private static final int REQUESTS_IN_FLIGHT = 32_000;

    /** The paths that fit into 128 KiB, the request size in which ZooKeeper's Java client restores its watches. */
    private static final int PATHS_PER_SET_WATCHES = 1_300;

    private final LightClients clients = new LightClients();
    private final AtomicInteger missingEvents = new AtomicInteger();
    private final Semaphore allEventsArrived = new Semaphore(0);
    private final WatchLayout layout;
    private final List<String> firstPaths;
    private final LightConnection writer;
    private final List<LightConnection> connections;

    /** Creates the znodes, and connects the clients to these members. The writer connects to the leader. */
    Watchers(ComparedSystem system, List<String> members, WatchLayout layout) throws Exception {
        this.layout = layout;
        firstPaths = layout.paths(0);
        writer = clients.open(system, List.of(system.leader()), 1, event -> {}).get(0);
        create(List.of(WatchLayout.PARENT));
        if (layout.isShared()) {
            create(firstPaths);
        }
        connections = clients.open(system, members, layout.clients(), event -> eventArrived());
    }

    private void create(List<String> paths) {
        int flags = CreateMode.PERSISTENT.toFlag();
        writer.send(
                        OpCode.create,
                        paths.stream()
                                .map(path -> new CreateRequest(path, VALUE, Ids.OPEN_ACL_UNSAFE, flags))
                                .toList())
                .join();
    }

    private List<String> paths(int client) {
        return layout.isShared() ? firstPaths : layout.paths(client);
    }

    /** Sets every watch with an {@code exists} request. */
    void watch() throws Exception {
        forEachClient(client -> exists(connections.get(client), paths(client), true));
    }

    /**
     * Sets the same watches with {@code setWatches}, which is much faster, but may use the watch memory that Grove
     * reserves for reconnecting clients.
     */
    void watchInBulk() throws Exception {
        forEachClient(
                client -> read(connections.get(client)).thenCompose(done -> restore(connections.get(client), client)));
    }

    private void forEachClient(IntFunction<CompletableFuture<?>> operation) throws Exception {
        Window window = new Window(REQUESTS_IN_FLIGHT / layout.pathsPerClient());
        for (int client = 0; client < layout.clients(); client++) {
            window.awaitSlot();
            window.add(operation.apply(client));
        }
        window.awaitAll();
    }

    /** Resumes a client's session at another member; completes when its watches are restored and a read succeeds. */
    CompletableFuture<Void> reconnect(int client, String address) {
        LightConnection next = connections.get(client).successor();
        return clients.connect(next, address)
                .thenCompose(opened -> CompletableFuture.allOf(restore(next, client), read(next)));
    }

    private CompletableFuture<Void> restore(LightConnection connection, int client) {
        List<String> paths = paths(client);
        List<String> none = List.of();
        return connection.send(
                OpCode.setWatches,
                IntStream.iterate(0, from -> from < paths.size(), from -> from + PATHS_PER_SET_WATCHES)
                        .mapToObj(from -> paths.subList(from, Math.min(paths.size(), from + PATHS_PER_SET_WATCHES)))
                        .map(part -> layout.isShared()
                                ? new SetWatches(connection.lastZxid(), part, none, none)
                                : new SetWatches(connection.lastZxid(), none, part, none))
                        .toList());
    }

    private static CompletableFuture<Void> read(LightConnection connection) {
        return exists(connection, List.of(WatchLayout.PARENT), false);
    }

    private static CompletableFuture<Void> exists(LightConnection connection, List<String> paths, boolean watch) {
        return connection.send(
                OpCode.exists,
                paths.stream().map(path -> new ExistsRequest(path, watch)).toList());
    }

    /** Changes the last shared znodes in one transaction, and waits until every client has all their events. */
    void change(int znodes) throws InterruptedException, TimeoutException {
        missingEvents.set(znodes * layout.clients());
        List<Op> changes = firstPaths.subList(firstPaths.size() - znodes, firstPaths.size()).stream()
                .map(path -> Op.setData(path, VALUE, -1))
                .toList();
        CompletableFuture<Void> written = writer.send(OpCode.multi, List.of(new MultiOperationRecord(changes)));
        if (!allEventsArrived.tryAcquire(Ensembles.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new TimeoutException(missingEvents + " events did not arrive");
        }
        written.join();
    }

    private void eventArrived() {
        if (missingEvents.decrementAndGet() == 0) {
            allEventsArrived.release();
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
