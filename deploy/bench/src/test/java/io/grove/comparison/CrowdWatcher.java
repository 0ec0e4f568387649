package io.grove.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.comparison.badday.Changes;
import io.grove.comparison.badday.EventLedger;
import io.grove.comparison.badday.Loss;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * A well-behaved client on a {@link LightConnection}, with a one-shot watch on each shared znode. Like ZooKeeper's Java
 * client, it reconnects to another member after a random pause, and restores the watches that have not fired.
 */
final class CrowdWatcher {
    private static final int PAUSE_MAX_MS = 1_000;
    private static final int PATHS_PER_SET_WATCHES = 1_000;

    private final Site site;
    private final Random random;
    private final EventLedger ledger;
    private final Set<Loss> losses = ConcurrentHashMap.newKeySet();
    private volatile List<String> absentPaths = List.of();
    private volatile LightConnection connection;
    private volatile int member;
    private volatile boolean isServed;
    private volatile boolean isLeaving;
    private volatile boolean isClosed;

    /**
     * What the watchers of a crowd have in common.
     *
     * @param sharedPaths the paths of the changes, by their number
     * @param moves counts reconnects, so that a member's clients split evenly among the others in every run
     */
    record Site(
            LightClients clients,
            List<String> addresses,
            Changes changes,
            List<String> sharedPaths,
            AtomicInteger moves) {}

    CrowdWatcher(Site site, int member, Random random) {
        this.site = site;
        this.member = member;
        this.random = random;
        ledger = new EventLedger(site.changes());
        connection = site.clients().unconnected(this::eventArrived);
    }

    /** Opens the session, and sets the shared watches with {@code setWatches}, which is the fastest way. */
    CompletableFuture<Void> open() {
        return connect()
                .thenCompose(opened -> opened.send(OpCode.sync, List.of(new SyncRequest("/"))))
                // Unlike a sync, a read returns a zxid that is not older than the shared znodes on both systems.
                .thenCompose(synced -> connection.send(OpCode.exists, List.of(new ExistsRequest("/", false))))
                .thenCompose(read -> restore(connection));
    }

    private CompletableFuture<LightConnection> connect() {
        return site.clients().connect(connection, site.addresses().get(member));
    }

    private CompletableFuture<Void> restore(LightConnection opened) {
        Future<?> _ = opened.closed().thenRun(this::disconnected);
        List<String> shared = IntStream.range(0, site.sharedPaths().size())
                .filter(number -> !ledger.hasReceived(number))
                .mapToObj(site.sharedPaths()::get)
                .toList();
        List<String> none = List.of();
        List<SetWatches> parts = new ArrayList<>(List.of(new SetWatches(opened.lastZxid(), shared, none, none)));
        List<String> absent = absentPaths;
        for (int from = 0; from < absent.size(); from += PATHS_PER_SET_WATCHES) {
            List<String> part = absent.subList(from, Math.min(absent.size(), from + PATHS_PER_SET_WATCHES));
            parts.add(new SetWatches(opened.lastZxid(), none, part, none));
        }
        return send(opened, OpCode.setWatches, parts)
                .thenRun(() -> isServed = !opened.closed().isDone());
    }

    /** Adds watches for znodes that will never exist. */
    CompletableFuture<Void> watchAbsent(List<String> paths) {
        List<String> all = new ArrayList<>(absentPaths);
        all.addAll(paths);
        absentPaths = all;
        return send(
                connection,
                OpCode.exists,
                paths.stream().map(path -> new ExistsRequest(path, true)).toList());
    }

    /** The result never fails, because a failure is a loss. */
    private CompletableFuture<Void> send(LightConnection through, int opCode, List<? extends Record> bodies) {
        return through.send(opCode, bodies).exceptionally(failure -> {
            if (failure instanceof KeeperException e && e.code() != KeeperException.Code.CONNECTIONLOSS) {
                losses.add(Loss.REQUEST);
            }
            return null;
        });
    }

    private void eventArrived(ByteBuf event) {
        int type = event.readInt();
        event.skipBytes(Integer.BYTES); // Skips the session's state.
        String path = event.readCharSequence(event.readInt(), UTF_8).toString();
        ledger.add(path, type == EventType.NodeDataChanged.getIntValue());
    }

    /** Drops the connection as a network failure would. That is not a loss. */
    void cut() {
        if (isServed) {
            isLeaving = true;
            connection.close();
        }
    }

    private void disconnected() {
        isServed = false;
        if (!isLeaving && !isClosed) {
            losses.add(Loss.CONNECTION);
        }
        isLeaving = false;
        reconnectLater();
    }

    private void reconnectLater() {
        if (!isClosed) {
            CompletableFuture.delayedExecutor(random.nextInt(PAUSE_MAX_MS), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::reconnect);
        }
    }

    private void reconnect() {
        int members = site.addresses().size();
        member = (member + 1 + site.moves().getAndIncrement() % (members - 1)) % members;
        connection = connection.successor();
        Future<?> _ = connect().whenComplete((opened, failure) -> {
            if (failure == null) {
                Future<?> unusedRestore = restore(opened);
            } else if (failure instanceof KeeperException.SessionExpiredException) {
                losses.add(Loss.SESSION);
            } else {
                reconnectLater();
            }
        });
    }

    /** Whether this client has its connection, its watches and all its events, or can no longer get them. */
    boolean isComplete() {
        return losses.contains(Loss.SESSION) || (isServed && ledger.isComplete());
    }

    /** The ledger's losses, and at most one of each other kind. */
    Map<Loss, Integer> losses() {
        return Loss.sum(List.of(ledger.losses(), losses.stream().collect(Collectors.toMap(loss -> loss, loss -> 1))));
    }

    /** Ends the session, whose expiry would otherwise disturb a later case. */
    CompletableFuture<Void> close() {
        isClosed = true;
        return isServed ? connection.closeSession() : CompletableFuture.completedFuture(null);
    }
}
