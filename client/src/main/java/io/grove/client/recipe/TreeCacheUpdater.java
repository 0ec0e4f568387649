package io.grove.client.recipe;

import io.grove.client.Batch;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Read;
import io.grove.client.ReadOptions;
import io.grove.client.ReadResult;
import io.grove.client.Scan;
import io.grove.client.ScanOptions;
import io.grove.client.ScannedZnode;
import io.grove.client.SessionState;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.Znode;
import io.grove.client.recipe.TreeCache.Change;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the events of a subtree to its cached values, within one session.
 *
 * <p>After an event, the updater makes a small read. Events arrive before every response that reflects them, so the
 * response shows up to which zxid the events are complete, and the parts of a commit can be applied together. The same
 * read fetches the data that events lack because it was too large or is no longer retained.
 */
final class TreeCacheUpdater<T> implements WatchListener {
    /** The maximum number of queued events; beyond it, rereading the subtree is cheaper. */
    private static final int EVENTS_MAX = 100_000;

    private static final int FETCHED_MAX = 100;

    private final GroveClient client;
    private final String path;
    private final CachedTree<T> tree;
    private final Owner<T> owner;
    private final Retries retries = new Retries();
    private final Deque<WatchEvent> events = new ArrayDeque<>();
    private final Map<String, Fetched> fetched = new HashMap<>();
    private @Nullable Map<String, ScannedZnode> scanned;
    private int fetchMax = FETCHED_MAX;
    private boolean mustWatch;
    private boolean mustScan;
    private boolean isBusy = true;
    private volatile boolean isOver;
    private volatile boolean isFollowing;

    /** Receives the progress. */
    interface Owner<T> {
        /** The cache has caught up with the ensemble; {@code changes} lists the values that have changed. */
        void reached(List<Change<T>> changes);

        /** A request was rejected for a reason that a user has to fix. */
        void failed(GroveException why);
    }

    /** A znode that was read, or its absence. */
    private record Fetched(long zxid, Optional<Znode> znode) {}

    /** @param client a client whose requests wait for their responses as long as the session lives */
    TreeCacheUpdater(GroveClient client, String path, CachedTree<T> tree, Owner<T> owner) {
        this.client = client;
        this.path = path;
        this.tree = tree;
        this.owner = owner;
    }

    /** Begins with a full read. An earlier session's zxids mean nothing if the ensemble was wiped or restored. */
    void begin() {
        WatchOptions options = WatchOptions.all().withDetail(WatchOptions.Detail.DATA);
        var _ = client.addWatch(path, WatchMode.PERSISTENT_RECURSIVE, options, this)
                .whenComplete((watch, failure) -> began(failure));
    }

    private synchronized void began(@Nullable Throwable failure) {
        if (isOver) {
            end();
        } else if (failure != null) {
            failed(failure, this::begin);
        } else {
            mustScan = true;
            proceed();
        }
    }

    /**
     * Stops the updater. Takes no lock, because an application callback may hold the lock while waiting for the caller;
     * the owner ignores anything that is still reported.
     */
    void end() {
        isOver = true;
        var _ = client.removeWatches(path, this);
    }

    /** Whether the values are complete, and each change will reach them. Takes no lock, like {@link #end}. */
    boolean isCurrent() {
        return isFollowing && !isOver && client.state() == SessionState.CONNECTED;
    }

    @Override
    public synchronized void changed(WatchEvent event) {
        if (isOver) {
            return;
        }
        if (event.type() == WatchEvent.Type.RESYNC || events.size() == EVENTS_MAX) {
            isFollowing = false;
            events.clear();
            mustScan = true;
        } else {
            events.add(event);
        }
        if (!isBusy) {
            proceed();
        }
    }

    /**
     * After its permission is revoked, the updater reports the failure, and restarts once the permission is granted
     * again.
     */
    @Override
    public synchronized void ended(GroveException why) {
        isFollowing = false;
        if (why.reason() == Reason.NO_AUTH && !isOver) {
            events.clear();
            mustWatch = true;
            mustScan = true;
            if (!isBusy) {
                proceed();
            }
        }
    }

    private void proceed() {
        isBusy = true;
        if (isOver) {
            return;
        }
        if (mustWatch) {
            mustWatch = false;
            begin();
        } else if (mustScan) {
            mustScan = false;
            scanned = null;
            scan(client.scan(path, ScanOptions.all().includingData(), ReadOptions.session()), new HashMap<>());
        } else if (scanned != null || !events.isEmpty()) {
            read();
        } else {
            fetched.clear();
            isBusy = false;
        }
    }

    private void scan(Scan scan, Map<String, ScannedZnode> found) {
        var _ = scan.next().whenComplete((part, failure) -> scanned(scan, found, part, failure));
    }

    private synchronized void scanned(
            Scan scan,
            Map<String, ScannedZnode> found,
            @Nullable List<ScannedZnode> part,
            @Nullable Throwable failure) {
        if (part != null && !part.isEmpty() && !mustScan && !isOver) {
            part.forEach(znode -> found.put(znode.path(), znode));
            scan(scan, found);
            return;
        }
        scan.close();
        if (failure != null && !Failures.is(failure, Reason.NO_NODE)) {
            mustScan = true;
            failed(failure, this::proceed);
            return;
        }
        scanned = found;
        proceed();
    }

    private void read() {
        List<Read> reads = new ArrayList<>(List.of(Read.exists(path)));
        events.stream()
                .filter(this::isIncomplete)
                .map(WatchEvent::path)
                .distinct()
                .limit(fetchMax)
                .forEach(znode -> reads.add(Read.get(znode)));
        var _ = client.batchRead(reads, ReadOptions.session()).whenComplete((batch, failure) -> {
            if (batch != null) {
                onResponse(reads, batch);
            } else {
                notRead(failure);
            }
        });
    }

    /** Whether the event lacks the znode's data, and no later read has fetched it. */
    private boolean isIncomplete(WatchEvent event) {
        Fetched read = fetched.get(event.path());
        return event.type() != WatchEvent.Type.DELETED
                && event.node().isEmpty()
                && (read == null || read.zxid() < event.zxid());
    }

    private synchronized void notRead(Throwable failure) {
        if (Failures.is(failure, Reason.TOO_LARGE) && fetchMax > 1) {
            fetchMax /= 2;
            proceed();
        } else {
            failed(failure, this::proceed);
        }
    }

    private synchronized void onResponse(List<Read> reads, Batch batch) {
        retries.succeeded();
        for (int i = 1; i < reads.size(); i++) {
            Optional<Znode> znode = batch.results().get(i) instanceof ReadResult.Got got
                    ? Optional.of(got.znode())
                    : Optional.empty(); // The znode was deleted, or is no longer readable.
            fetched.put(reads.get(i).path(), new Fetched(batch.zxid(), znode));
        }
        List<WatchEvent> due =
                events.stream().takeWhile(event -> event.zxid() <= batch.zxid()).toList();
        if (!isOver && !mustScan && due.stream().noneMatch(this::isIncomplete)) {
            List<Change<T>> changes = tree.change(() -> apply(due));
            scanned = null;
            due.forEach(event -> events.remove());
            isFollowing = true;
            owner.reached(changes);
        }
        proceed();
    }

    private void apply(List<WatchEvent> due) {
        if (scanned != null) {
            tree.replace(scanned);
        }
        due.forEach(this::apply);
    }

    private void apply(WatchEvent event) {
        if (event.type() == WatchEvent.Type.DELETED) {
            tree.delete(event.path(), event.zxid());
        } else if (event.node().isPresent()) {
            WatchEvent.Node node = event.node().get();
            tree.put(event.path(), node.stat(), node.data());
        } else {
            Fetched read = fetched.get(event.path());
            if (read != null && read.znode().isPresent()) {
                Znode znode = read.znode().get();
                tree.put(event.path(), znode.stat(), znode.data());
            }
        }
    }

    /** Retries later, unless the session has ended; the next session's updater then continues. */
    private void failed(Throwable failure, Runnable again) {
        isFollowing = false;
        if (isOver || Failures.is(failure, Reason.SESSION_EXPIRED)) {
            isOver = true;
            return;
        }
        if (!Failures.isTemporary(failure)) {
            owner.failed(
                    Failures.cause(failure) instanceof GroveException why
                            ? why
                            : new GroveException(Reason.INTERNAL, String.valueOf(failure)));
            if (Failures.is(failure, Reason.BAD_ARGUMENTS) || Failures.is(failure, Reason.CLOSED)) {
                isOver = true;
                return;
            }
        }
        retries.later(() -> {
            synchronized (this) {
                again.run();
            }
        });
    }
}
