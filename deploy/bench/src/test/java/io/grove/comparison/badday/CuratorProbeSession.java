package io.grove.comparison.badday;

import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** A Curator client. Its requests bypass Curator's retries, which would hide rejections and add their backoff. */
final class CuratorProbeSession implements ProbeSession {
    private static final Watcher IGNORING = event -> {};

    private final CuratorSession session;
    private @Nullable CuratorRecipes recipes;

    CuratorProbeSession(CuratorSession session) {
        this.session = session;
    }

    @Override
    public CompletableFuture<Reply> read(String path) {
        return send(
                Code.OK,
                (client, done) -> client.getData(path, false, (code, p, c, data, stat) -> done.accept(code), null));
    }

    @Override
    public CompletableFuture<Reply> create(String path) {
        return send(
                Code.NODEEXISTS,
                (client, done) -> client.create(
                        path,
                        new byte[0],
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, p, c, name) -> done.accept(code),
                        null));
    }

    @Override
    public CompletableFuture<Reply> watchOnce(String path) {
        return send(
                Code.NONODE,
                (client, done) -> client.exists(path, IGNORING, (code, p, c, stat) -> done.accept(code), null));
    }

    private CompletableFuture<Reply> send(Code alsoServed, BiConsumer<ZooKeeper, IntConsumer> request) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        try {
            request.accept(handle(), code -> reply.complete(replyOf(Code.get(code), alsoServed)));
        } catch (Exception e) {
            // Curator is replacing an expired session.
            reply.complete(Reply.DISCONNECTED);
        }
        return reply;
    }

    private static Reply replyOf(Code code, Code alsoServed) {
        if (code == Code.OK || code == alsoServed) {
            return Reply.SERVED;
        }
        return code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED ? Reply.DISCONNECTED : Reply.REJECTED;
    }

    private ZooKeeper handle() throws Exception {
        return session.client().getZookeeperClient().getZooKeeper();
    }

    @Override
    public void watchAll(String parent, boolean areCreated, EventLedger ledger) throws Exception {
        EventType expected = areCreated ? EventType.NodeCreated : EventType.NodeDataChanged;
        Watcher watcher = event -> {
            if (event.getType() != EventType.None) {
                ledger.add(event.getPath(), event.getType() == expected);
            } else if (event.getState() == KeeperState.Disconnected) {
                ledger.allowRepeats();
            }
        };
        // The member may not have applied the znodes' creation yet, which would then cause events.
        session.client().sync().forPath(parent);
        handle().addWatch(parent, watcher, AddWatchMode.PERSISTENT_RECURSIVE);
    }

    @Override
    public void hold(String path, Deadline deadline) throws Exception {
        recipes = new CuratorRecipes(session.client(), path, path);
        recipes.start(deadline);
    }

    @Override
    public Map<Loss, Integer> losses() {
        boolean isLost = session.hasBeen(ConnectionState.LOST);
        return Map.of(
                Loss.CONNECTION, session.hasBeen(ConnectionState.SUSPENDED) ? 1 : 0,
                Loss.SESSION, isLost ? 1 : 0,
                Loss.CURATOR_LOCK, recipes != null && isLost ? 1 : 0,
                Loss.LATCH, recipes != null && recipes.hasLostLeadership() ? 1 : 0);
    }

    @Override
    public void close() throws IOException {
        try (session) {
            if (recipes != null) {
                recipes.close();
            }
        }
    }
}
