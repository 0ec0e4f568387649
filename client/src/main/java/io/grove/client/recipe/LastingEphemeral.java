package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.OperationResult.Created;
import io.grove.client.ReadOptions;
import io.grove.client.WatchListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An ephemeral znode that is recreated in the next session after an expiry, and also when another client deletes it.
 * While another client has a znode at the same path, this object waits for that znode's deletion. Thread-safe.
 */
public final class LastingEphemeral implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LastingEphemeral.class);

    private final LastingClient client;
    private final String path;
    private final byte @Nullable [] data;
    private final SessionUser sessions = new Sessions();
    private final CompletableFuture<Void> created = new CompletableFuture<>();
    private @Nullable SessionZnode present;
    private boolean isClosed;

    /**
     * Creates the znode, and missing parents as persistent znodes.
     *
     * @param data its data; null and empty are different
     */
    public LastingEphemeral(LastingClient client, String path, byte @Nullable [] data) {
        this.client = client;
        this.path = path;
        this.data = data == null ? null : data.clone();
        client.onSession(sessions);
    }

    /**
     * Completes when the znode exists for the first time. Fails when the ensemble rejects it: BAD_ARGUMENTS, NO_AUTH,
     * QUOTA_EXCEEDED, NO_CHILDREN_FOR_EPHEMERALS; and with CLOSED when the client is closed. Except after
     * BAD_ARGUMENTS, this object keeps retrying.
     */
    public CompletableFuture<Void> created() {
        return created.copy();
    }

    /** Deletes the znode without waiting, and stops recreating it. */
    @Override
    public void close() {
        client.forget(sessions);
        SessionZnode last;
        synchronized (this) {
            isClosed = true;
            last = present;
        }
        if (last != null) {
            last.leave();
        }
    }

    private final class Sessions implements SessionUser {
        @Override
        public void accept(GroveClient session) {
            new SessionZnode(session).check();
        }

        @Override
        public void closed(GroveException why) {
            created.completeExceptionally(why);
        }
    }

    private synchronized boolean isOver(SessionZnode sessionZnode) {
        return isClosed || present != sessionZnode;
    }

    /**
     * Maintains the znode within one session. Each change at the path, including to another client's znode, triggers
     * another check.
     */
    private final class SessionZnode {
        private final GroveClient client;
        private final GroveClient session;
        private final Retries retries = new Retries();
        private final WatchListener listener = new RevocableListener(event -> changed(), this::changed);
        private final ReadOptions watching = ReadOptions.session().withWatch(listener);
        private final AtomicBoolean isWatched = new AtomicBoolean();
        private CompletableFuture<@Nullable Created> made = CompletableFuture.completedFuture(null);

        SessionZnode(GroveClient client) {
            this.client = client;
            this.session = client.patient();
            synchronized (LastingEphemeral.this) {
                if (!isClosed && LastingEphemeral.this.client.isLast(client)) {
                    present = this;
                }
            }
        }

        private void changed() {
            isWatched.set(false);
            check();
        }

        void check() {
            if (isOver(this)) {
                return;
            }
            boolean isNew = isWatched.compareAndSet(false, true);
            var _ = session.exists(path, isNew ? watching : ReadOptions.session())
                    .whenComplete((existence, failure) -> {
                        if (failure != null && isNew) {
                            isWatched.set(false);
                        }
                        if (isOver(this)) {
                            unwatch(); // The watch may have been registered after leave() removed the earlier one.
                        }
                    })
                    .thenCompose(existence -> existence.exists() ? made : create())
                    .whenComplete((znode, failure) -> checked(failure));
        }

        /**
         * Sends the create while holding the outer object's monitor, so that {@link #leave} either runs first or sees
         * the create.
         */
        private CompletableFuture<@Nullable Created> create() {
            synchronized (LastingEphemeral.this) {
                if (!isClosed) {
                    made = session.create(path, data, CreateOptions.ephemeral().withParents(CreateParents.PERSISTENT))
                            .thenApply(znode -> znode);
                }
                return made;
            }
        }

        private void checked(@Nullable Throwable failure) {
            if (failure == null) {
                retries.succeeded();
                if (made.join() != null) {
                    created.complete(null);
                }
            } else if (Failures.is(failure, Reason.CLOSED) && LastingEphemeral.this.client.isLast(client)) {
                created.completeExceptionally(Failures.cause(failure));
            } else if (!Failures.isSessionOver(failure) && !Failures.is(failure, Reason.NODE_EXISTS)) {
                rejected(failure);
            }
        }

        private void rejected(Throwable failure) {
            if (!Failures.isTemporary(failure) && !created.completeExceptionally(Failures.cause(failure))) {
                LOG.warn("event=ephemeral_missing path={} reason=\"{}\"", path, failure.getMessage());
            }
            if (!Failures.is(failure, Reason.BAD_ARGUMENTS)) {
                retries.later(this::check);
            }
        }

        private void unwatch() {
            var _ = session.removeWatches(path, listener);
        }

        void leave() {
            unwatch();
            CompletableFuture<Void> gone = new CompletableFuture<>();
            var _ = made.whenComplete((znode, failure) -> {
                if (znode != null) {
                    new Removal(session, znode, gone).begin();
                } else {
                    gone.complete(null);
                }
            });
            PendingReleases.OF_PROCESS.add(session, gone);
        }
    }
}
