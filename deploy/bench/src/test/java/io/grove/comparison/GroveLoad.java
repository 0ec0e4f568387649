package io.grove.comparison;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.SetOptions;
import io.grove.client.WatchMode;
import io.grove.client.recipe.DistributedLock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A load client that uses Grove's Java client, and plain gRPC stubs for the unary lock. */
final class GroveLoad implements LoadClient {
    private final GroveClient client;
    private final String address;
    private @Nullable GroveUnaryLock unary;

    GroveLoad(ClientConfig config) {
        client = Grove.connect(config);
        address = config.members().get(0).toString();
    }

    GroveClient client() {
        return client;
    }

    @Override
    public CompletableFuture<?> set(String key, byte[] value) {
        return client.set(key, value, SetOptions.any());
    }

    @Override
    public CompletableFuture<?> get(String key) {
        return client.get(key, ReadOptions.session());
    }

    @Override
    public CompletableFuture<?> getLinearizable(String key) {
        return client.get(key, ReadOptions.linearizable());
    }

    @Override
    public CompletableFuture<?> list(String key) {
        return client.children(key, ReadOptions.session());
    }

    @Override
    public CompletableFuture<?> create(String key, byte[] value) {
        return client.create(key, value, CreateOptions.persistent());
    }

    @Override
    public CompletableFuture<?> createAll(List<String> keys, Supplier<byte[]> values) {
        return client.commit(keys.stream()
                .map(key -> Operation.create(key, values.get(), CreateOptions.persistent()))
                .toList());
    }

    @Override
    public CompletableFuture<?> createEphemeral(String key, byte[] value) {
        return client.create(key, value, CreateOptions.ephemeral());
    }

    @Override
    public CompletableFuture<?> delete(String key) {
        return client.delete(key, DeleteOptions.any());
    }

    @Override
    public CompletableFuture<?> lock(String key) {
        return new DistributedLock(client, key + "/lock").acquireAsync().thenCompose(DistributedLock.Held::release);
    }

    @Override
    public CompletableFuture<?> unaryLock(String key) {
        return unary().lock(key + "/lock");
    }

    @Override
    public CompletableFuture<?> lockInNewSession(String key) {
        return unary().lockInNewSession(key + "/lock");
    }

    private synchronized GroveUnaryLock unary() {
        if (unary == null) {
            unary = new GroveUnaryLock(address);
        }
        return unary;
    }

    @Override
    public CompletableFuture<?> watch(String key, Runnable changed) {
        return client.addWatch(key, WatchMode.PERSISTENT, event -> changed.run());
    }

    @Override
    public void close() {
        client.close();
        GroveUnaryLock opened;
        synchronized (this) {
            opened = unary;
        }
        if (opened != null) {
            opened.close();
        }
    }
}
