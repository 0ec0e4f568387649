package io.grove.comparison.badday;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.recipe.DistributedLock;
import io.grove.ensemble.Deadline;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Grove's Java client. It retries by itself, so a rejection that it overcomes appears as latency. */
final class NativeProbeSession implements ProbeSession {
    private final GroveClient client;
    private final Set<SessionEvent> events = ConcurrentHashMap.newKeySet();
    private CompletableFuture<Void> lockLost = new CompletableFuture<>();

    /** Starts at this member, from which the client learns the others. */
    NativeProbeSession(String address) {
        client = Grove.connect(ClientConfig.of(address).withSessionTimeout(CuratorSession.TIMEOUT));
        client.addSessionListener(events::add);
    }

    @Override
    public CompletableFuture<Reply> read(String path) {
        return replyOf(client.get(path, ReadOptions.session()));
    }

    @Override
    public CompletableFuture<Reply> create(String path) {
        return replyOf(client.create(path, new byte[0]));
    }

    @Override
    public CompletableFuture<Reply> watchOnce(String path) {
        return replyOf(client.addWatch(path, WatchMode.ONE_SHOT_EXISTS, event -> {}));
    }

    private static CompletableFuture<Reply> replyOf(CompletableFuture<?> request) {
        return request.handle((result, failure) -> failure == null ? Reply.SERVED : Reply.REJECTED);
    }

    @Override
    public void watchAll(String parent, boolean areCreated, EventLedger ledger) throws Exception {
        WatchEvent.Type expected = areCreated ? WatchEvent.Type.CREATED : WatchEvent.Type.DATA_CHANGED;
        // The member may not have applied the znodes' creation yet, which would then cause events.
        client.get(parent, ReadOptions.linearizable()).get();
        client.addWatch(
                        parent,
                        WatchMode.PERSISTENT_RECURSIVE,
                        event -> ledger.add(event.path(), event.type() == expected))
                .get();
    }

    @Override
    public void hold(String path, Deadline deadline) throws Exception {
        lockLost =
                new DistributedLock(client, path).acquire(deadline.remaining()).lost();
    }

    @Override
    public Map<Loss, Integer> losses() {
        return Map.of(
                Loss.CONNECTION, events.contains(SessionEvent.SUSPENDED) ? 1 : 0,
                Loss.SESSION, events.contains(SessionEvent.EXPIRED) ? 1 : 0,
                Loss.NATIVE_LOCK, lockLost.isDone() ? 1 : 0);
    }

    @Override
    public void close() {
        client.close();
    }
}
