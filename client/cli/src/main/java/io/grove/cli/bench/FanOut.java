package io.grove.cli.bench;

import io.grove.client.SetOptions;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The event workload: all clients watch the same znodes, one for each of their concurrent operations. An operation
 * waits for an event. The last client that begins to wait at a znode sets it, so that no client gets more events than
 * it can process.
 */
final class FanOut implements Load {
    private final Map<Integer, Watched> znodes = new ConcurrentHashMap<>();

    @Override
    public CompletableFuture<?> prepare(BenchClient client) {
        Watched znode =
                znodes.computeIfAbsent(client.slot(), slot -> new Watched(client.directory() + "/watched-" + slot));
        return znode.join(client);
    }

    @Override
    public CompletableFuture<?> next(BenchClient client) {
        Watched znode = znodes.get(client.slot());
        if (znode == null) {
            throw new IllegalStateException("place " + client.slot() + " was not prepared");
        }
        return znode.next(client);
    }

    /** A znode that all clients watch. */
    private static final class Watched {
        private final String path;
        /** The future of each client that waits for an event, keyed by the path of that client's own znode. */
        private final Map<String, CompletableFuture<WatchEvent>> waiting = new ConcurrentHashMap<>();

        private int clients;
        /** Number of clients that have begun to wait since the last change. */
        private int arrived;

        Watched(String path) {
            this.path = path;
        }

        synchronized CompletableFuture<?> join(BenchClient client) {
            clients++;
            CompletableFuture<Void> exists = client.ensure(path);
            return client.client()
                    .addWatch(path, WatchMode.PERSISTENT, event -> received(client, event))
                    .thenCombine(exists, (watch, created) -> watch);
        }

        private void received(BenchClient client, WatchEvent event) {
            CompletableFuture<WatchEvent> future = waiting.remove(client.znode());
            if (future != null) {
                future.complete(event);
            }
        }

        CompletableFuture<?> next(BenchClient client) {
            CompletableFuture<WatchEvent> event = new CompletableFuture<>();
            waiting.put(client.znode(), event);
            if (isLast()) {
                change(client);
            }
            return event;
        }

        private synchronized boolean isLast() {
            arrived = (arrived + 1) % clients;
            return arrived == 0;
        }

        private void change(BenchClient client) {
            var _ = client.client().set(path, client.value(), SetOptions.any()).exceptionally(failure -> {
                waiting.values().forEach(event -> event.completeExceptionally(failure));
                return null;
            });
        }
    }
}
