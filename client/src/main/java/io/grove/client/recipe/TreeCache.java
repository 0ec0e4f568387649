package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of a znode and its descendants in memory, as values of an application-defined type, which follows every
 * change. Thread-safe.
 *
 * <p>It reads the subtree, and then applies the events of a watch, also across reconnects. In a new session and after
 * RESYNC it replaces its content with a new read. All changes of one {@code commit} become visible atomically.
 *
 * <p>A znode whose data is null, such as a pure parent znode, has no value.
 *
 * @param <T> the values
 */
public final class TreeCache<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TreeCache.class);

    private final LastingClient client;
    private final String path;
    private final CachedTree<T> tree;
    private final Listener<T> listener;
    private final SessionUser sessions = new Sessions();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private final FirstRead firstRead;
    private final Runnable updated;
    private @Nullable TreeCacheUpdater<T> updater;
    private boolean isClosed;

    /**
     * A value that has changed.
     *
     * @param path path of the znode
     * @param before the value until now; empty when there was none
     * @param after the value from now on; empty when there is none
     * @param <T> the values
     */
    public record Change<T>(String path, Optional<T> before, Optional<T> after) {}

    /**
     * Receives changes. The calls come one at a time and in order, and must not block.
     *
     * @param <T> the values
     */
    @FunctionalInterface
    public interface Listener<T> {
        /**
         * Values have changed, sorted by path; the cache shows the new ones. The first call contains the initial
         * content, if there is any.
         */
        void changed(List<Change<T>> changes);

        /**
         * Called when the application's function throws for a znode's data; an error or a checked exception is wrapped
         * as the cause. The znode keeps its earlier value, if it has one. Logged by default.
         */
        default void refused(String path, RuntimeException why) {
            LOG.warn("event=value_refused path={} reason=\"{}\"", path, why.toString());
        }
    }

    /** A cache without a listener. */
    public TreeCache(LastingClient client, String path, Function<byte[], T> value) {
        this(client, path, value, changes -> {});
    }

    /**
     * Begins to read.
     *
     * @param path a znode, which need not exist
     * @param value makes a value of a znode's data; must not return null
     * @param listener receives the first values and all changes
     */
    public TreeCache(LastingClient client, String path, Function<byte[], T> value, Listener<T> listener) {
        this(client, path, ifHasData(value), listener, () -> {});
    }

    /**
     * Also passes znodes without data to {@code value}. Runs {@code updated} after each successful read, in order with
     * the listener, even if nothing has changed.
     */
    TreeCache(
            LastingClient client,
            String path,
            Function<byte @Nullable [], Optional<T>> value,
            Listener<T> listener,
            Runnable updated) {
        this.client = client;
        this.path = path;
        this.listener = listener;
        this.updated = updated;
        this.tree = new CachedTree<>(value, listener::refused);
        this.firstRead = new FirstRead(client, path, client.client().requestTimeout());
        client.onSession(sessions);
    }

    /** Wraps the function so that a znode without data has no value. */
    static <T> Function<byte @Nullable [], Optional<T>> ifHasData(Function<byte[], T> value) {
        return data -> data == null ? Optional.empty() : Optional.of(value.apply(data));
    }

    /**
     * Completes when the cache has the whole subtree for the first time, after the listener was called. Fails with
     * BAD_ARGUMENTS for a malformed path, with CLOSED when the client is closed, also because the ensemble rejects its
     * credentials, and with NO_AUTH when the subtree may not be read; after NO_AUTH the cache continues to try.
     */
    public CompletableFuture<Void> loaded() {
        return loaded.copy();
    }

    /**
     * The value of a znode, by its full path. Waits and fails like {@link #values()}, and throws BAD_ARGUMENTS for a
     * path outside the subtree.
     */
    public Optional<T> get(String znode) {
        firstRead.require();
        Optional<T> value = tree.get(znode);
        if (value.isEmpty()
                && !RecipePaths.checked(znode).equals(path)
                && !znode.startsWith(RecipePaths.prefix(path))) {
            throw new GroveException(
                    GroveException.Reason.BAD_ARGUMENTS, "path '" + znode + "' is outside the cached subtree " + path);
        }
        return value;
    }

    /**
     * All values by path, from one state of the ensemble. An immutable copy.
     *
     * <p>A new cache waits here for its first read, except on the callback thread, and only until the request timeout
     * has elapsed since its creation. As long as no read has succeeded, this method throws REQUEST_TIMEOUT, or the
     * exception of {@link #loaded()}.
     */
    public SortedMap<String, T> values() {
        firstRead.require();
        return tree.values();
    }

    /**
     * False while the values may be stale: before the first read, without a connection, while the cache rereads the
     * subtree or the ensemble rejects its requests, for example after the loss of a grant, and after it is closed.
     */
    public synchronized boolean isCurrent() {
        return updater != null && updater.isCurrent();
    }

    /** Returns whether {@link #loaded()} reports this failure. */
    private boolean failLoading(GroveException why) {
        firstRead.failed(why);
        return loaded.completeExceptionally(why);
    }

    private final class Sessions implements SessionUser {
        @Override
        public void accept(GroveClient session) {
            follow(session);
        }

        @Override
        public void closed(GroveException why) {
            failLoading(why);
        }
    }

    private void follow(GroveClient session) {
        TreeCacheUpdater<T> next = new TreeCacheUpdater<>(session.patient(), path, tree, new Progress(session));
        synchronized (this) {
            if (isClosed || !client.isLast(session)) {
                return;
            }
            if (updater != null) {
                updater.end();
            }
            updater = next;
        }
        next.begin();
    }

    private final class Progress implements TreeCacheUpdater.Owner<T> {
        private final GroveClient session;

        Progress(GroveClient session) {
            this.session = session;
        }

        @Override
        public void reached(List<Change<T>> changes) {
            firstRead.succeeded();
            synchronized (TreeCache.this) {
                if (isClosed) {
                    return;
                }
            }
            if (!changes.isEmpty()) {
                ApplicationCode.run(() -> listener.changed(changes));
            }
            ApplicationCode.run(updated);
            loaded.complete(null);
        }

        @Override
        public void failed(GroveException why) {
            if (why.reason() == GroveException.Reason.CLOSED) {
                if (client.isLast(session)) {
                    failLoading(why);
                }
            } else if (!failLoading(why)) {
                LOG.warn("event=cache_behind path={} reason=\"{}\"", path, why.getMessage());
            }
        }
    }

    /** Ends the cache, which keeps its last values. The client stays open. */
    @Override
    public void close() {
        client.forget(sessions);
        TreeCacheUpdater<T> last;
        synchronized (this) {
            isClosed = true;
            last = updater;
        }
        if (last != null) {
            last.end();
        }
        failLoading(new GroveException(GroveException.Reason.CLOSED, "the cache is closed"));
    }
}
