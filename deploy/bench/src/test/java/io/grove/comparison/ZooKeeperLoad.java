package io.grove.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A load client that uses the asynchronous calls of ZooKeeper's own client. */
record ZooKeeperLoad(ZooKeeper client) implements LoadClient {
    /** A future for a pending response. */
    private static final class Response<T> extends CompletableFuture<T> {
        void arrived(int code, T value) {
            if (code == KeeperException.Code.OK.intValue()) {
                complete(value);
            } else {
                completeExceptionally(KeeperException.create(KeeperException.Code.get(code)));
            }
        }
    }

    @Override
    public CompletableFuture<?> set(String key, byte[] value) {
        Response<Object> response = new Response<>();
        client.setData(key, value, -1, (code, path, context, stat) -> response.arrived(code, path), null);
        return response;
    }

    @Override
    public CompletableFuture<?> get(String key) {
        Response<Object> response = new Response<>();
        client.getData(key, false, (code, path, context, data, stat) -> response.arrived(code, path), null);
        return response;
    }

    /** The member responds in request order, so the read need not wait for the sync's response. */
    @Override
    public CompletableFuture<?> getLinearizable(String key) {
        Response<Object> synced = new Response<>();
        client.sync(key, (code, path, context) -> synced.arrived(code, path), null);
        return get(key).thenCombine(synced, (read, sync) -> key);
    }

    @Override
    public CompletableFuture<?> list(String key) {
        Response<Object> response = new Response<>();
        client.getChildren(key, false, (code, path, context, names) -> response.arrived(code, names), null);
        return response;
    }

    @Override
    public CompletableFuture<?> create(String key, byte[] value) {
        return create(key, value, CreateMode.PERSISTENT);
    }

    @Override
    public CompletableFuture<?> createAll(List<String> keys, Supplier<byte[]> values) {
        Response<Object> response = new Response<>();
        client.multi(
                keys.stream()
                        .map(key -> Op.create(key, values.get(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList(),
                (code, path, context, results) -> response.arrived(code, results),
                null);
        return response;
    }

    @Override
    public CompletableFuture<?> createEphemeral(String key, byte[] value) {
        return create(key, value, CreateMode.EPHEMERAL);
    }

    /** Returns the path of the created znode. */
    private CompletableFuture<String> create(String key, byte[] value, CreateMode mode) {
        Response<String> response = new Response<>();
        client.create(
                key,
                value,
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                mode,
                (code, path, context, name) -> response.arrived(code, name),
                null);
        return response;
    }

    @Override
    public CompletableFuture<?> delete(String key) {
        Response<Object> response = new Response<>();
        client.delete(key, -1, (code, path, context) -> response.arrived(code, path), null);
        return response;
    }

    /** ZooKeeper's lock recipe: a queue of ephemerals, in which each contender waits for its predecessor. */
    @Override
    public CompletableFuture<?> lock(String key) {
        return create(key + "/lock-", new byte[0], CreateMode.EPHEMERAL_SEQUENTIAL)
                .thenCompose(contender -> first(key, contender).thenCompose(held -> delete(contender)));
    }

    /** Waits until this znode is the first in its queue. */
    private CompletableFuture<String> first(String queue, String contender) {
        return before(queue, contender)
                .thenCompose(before -> before.isEmpty()
                        ? CompletableFuture.completedFuture(contender)
                        : gone(before.get()).thenCompose(gone -> first(queue, contender)));
    }

    private CompletableFuture<Optional<String>> before(String queue, String contender) {
        Response<Optional<String>> response = new Response<>();
        client.getChildren(
                queue,
                false,
                (code, path, context, names) -> response.arrived(
                        code,
                        Optional.ofNullable(names).stream()
                                .flatMap(all -> all.stream().map(name -> queue + "/" + name))
                                .filter(other -> other.compareTo(contender) < 0)
                                .max(Comparator.naturalOrder())),
                null);
        return response;
    }

    /** Waits until a znode is deleted. Uses getData, which leaves no watch behind if the znode is already gone. */
    private CompletableFuture<?> gone(String znode) {
        CompletableFuture<Object> gone = new CompletableFuture<>();
        client.getData(
                znode,
                event -> gone.complete(event),
                (code, path, context, data, stat) -> {
                    if (code != KeeperException.Code.OK.intValue()) {
                        gone.complete(path);
                    }
                },
                null);
        return gone;
    }

    @Override
    public CompletableFuture<?> watch(String key, Runnable changed) {
        Response<Object> response = new Response<>();
        client.addWatch(
                key,
                event -> changed.run(),
                AddWatchMode.PERSISTENT,
                (code, path, context) -> response.arrived(code, path),
                null);
        return response;
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
