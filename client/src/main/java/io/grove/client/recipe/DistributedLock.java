package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A lock that at most one client holds, granted in the order of the requests. Each contender has an ephemeral
 * sequential znode and watches only the one before its own, so that a release notifies one contender. Not reentrant;
 * each acquisition is a separate contender, even within one process.
 *
 * <p>A contender also waits for earlier Curator and kazoo contenders; {@link #withNaming} makes them wait for Grove's
 * contenders, too.
 *
 * <p>The lock is lost when the lease of the session runs out, see {@link Held#lost()}. A paused holder notices that
 * late, so the protected resource should reject a {@link Held#fencingToken()} lower than the highest it has seen.
 * Thread-safe.
 *
 * <p>An acquisition survives lost connections, ensembles without a majority and overload, as long as the session lives;
 * the caller decides how long to wait. If it fails or is cancelled, it leaves no znode behind: the deletion is repeated
 * until the znode is gone or the session has ended. Cancel acquisitions before {@link GroveClient#leave}, which keeps
 * the znodes of the session.
 */
public final class DistributedLock {
    /** How long an attempt with a zero time limit waits for the ensemble's response. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    /** How long an attempt waits beyond another time limit, if it has no current answer. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final GroveClient client;
    private final String path;
    private final Claim claim;

    /**
     * A lock at this path. If the path is missing, it is created with its parents, as containers: they are deleted some
     * time after the last contender is gone.
     *
     * @param client the client whose session holds the lock
     * @param path a znode for this lock only
     */
    public DistributedLock(GroveClient client, String path) {
        this(client, path, Claim.alone(Role.LOCK));
    }

    DistributedLock(GroveClient client, String path, Claim claim) {
        this.client = client;
        this.path = RecipePaths.checked(path);
        this.claim = claim;
    }

    /** The same lock, whose contenders others see under this name. */
    public DistributedLock withName(String name) {
        return new DistributedLock(
                client,
                path,
                new Claim(claim.role(), claim.naming(), claim.note().withName(name)));
    }

    /**
     * The same lock, whose znodes are named so that Curator or kazoo wait for them. A semaphore with several permits
     * supports only {@link Naming#GROVE}, and throws {@link IllegalArgumentException} for other namings.
     */
    public DistributedLock withNaming(Naming other) {
        return new DistributedLock(client, path, claim.withNaming(other));
    }

    /**
     * Waits for the lock. Cancelling the future removes the contender from the queue, and so does completing it in any
     * other way, for example by {@link CompletableFuture#orTimeout}. Fails with SESSION_EXPIRED or CLOSED when the
     * session ends, with NO_NODE when another client deletes the contender's znode, and when the ensemble rejects
     * creating or reading that znode: BAD_ARGUMENTS, NO_AUTH, QUOTA_EXCEEDED, NO_CHILDREN_FOR_EPHEMERALS, OVERLOADED.
     * Fails with BAD_ARGUMENTS, too, when an earlier contender uses the path in another way: as a lock, as an election,
     * or as a semaphore with another number of permits.
     */
    public CompletableFuture<Held> acquireAsync() {
        return held(contender());
    }

    private QueueSlot contender() {
        return new QueueSlot(client, path, claim, claim.data());
    }

    private static CompletableFuture<Held> held(QueueSlot contender) {
        return contender.whenFirst(token -> new Held(contender, token));
    }

    /**
     * Takes the lock if it is free now; completes with empty if the ensemble says that it is taken. Fails with
     * REQUEST_TIMEOUT if there is no answer within the request timeout, or 2 s if that is longer, and otherwise like
     * {@link #acquireAsync()}.
     */
    public CompletableFuture<Optional<Held>> tryAcquireAsync() {
        Duration limit = client.requestTimeout();
        QueueSlot contender = contender();
        return answer(contender, held(contender), limit.compareTo(GRACE) > 0 ? limit : GRACE);
    }

    /** Ends the acquisition as soon as the ensemble has granted the lock, or has said that it is taken. */
    private CompletableFuture<Optional<Held>> answer(
            QueueSlot contender, CompletableFuture<Held> acquisition, Duration limit) {
        CompletableFuture<Optional<Held>> attempt = new CompletableFuture<>();
        var unusedHeld = acquisition.whenComplete((held, failure) -> {
            if (failure == null && !attempt.complete(Optional.of(held))) {
                held.close();
            } else if (failure != null && !acquisition.isCancelled()) {
                attempt.completeExceptionally(Failures.cause(failure));
            }
        });
        var unusedBehind = contender.behind().thenRun(() -> {
            // Cancels before reporting the result, because cancelling sends the deletion of the contender's znode;
            // otherwise the caller's next attempt could queue behind that znode.
            if (acquisition.cancel(false)) {
                attempt.complete(Optional.empty());
            }
        });
        Delays.unlessDone(acquisition, limit, () -> {
            if (acquisition.cancel(false)) {
                attempt.completeExceptionally(new GroveException(
                        Reason.REQUEST_TIMEOUT,
                        "no answer about the lock " + path + "; " + Failures.whyUnanswered(client),
                        GroveException.Facts.ofPath(path)));
            }
        });
        var unusedEnd = attempt.whenComplete((done, failure) -> acquisition.cancel(false));
        return attempt;
    }

    /**
     * Like {@link #tryAcquire}, but also throws REQUEST_TIMEOUT when the lock was not free in time. The message says
     * whether the lock was taken, or why the ensemble has not answered.
     */
    public Held acquire(Duration limit) throws InterruptedException {
        return tryAcquire(limit)
                .orElseThrow(() -> new GroveException(
                        Reason.REQUEST_TIMEOUT,
                        "the lock " + path + " was not free within " + limit,
                        GroveException.Facts.ofPath(path)));
    }

    /**
     * Waits for the lock for this time; returns empty if the ensemble says that it is still taken. It asks once more
     * when the time is over, and throws REQUEST_TIMEOUT if there is no answer within 2 s. A limit of zero or less takes
     * the lock if it is free, and waits up to 10 s for the answer.
     *
     * <p>Also throws the exceptions of {@link #acquireAsync()}. Must not be called on the callback thread.
     */
    public Optional<Held> tryAcquire(Duration limit) throws InterruptedException {
        if (client.onCallbackThread()) {
            throw new IllegalStateException("called on the callback thread, which would deadlock");
        }
        long limitNanos = TimeUnit.NANOSECONDS.convert(limit); // A null limit must fail before a contender is created.
        QueueSlot contender = contender();
        CompletableFuture<Held> acquisition = held(contender);
        try {
            try {
                return Optional.of(acquisition.get(limitNanos, TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                return answer(contender, acquisition, limitNanos > 0 ? GRACE : RESPONSE_TIMEOUT)
                        .get();
            }
        } catch (InterruptedException e) {
            if (!acquisition.cancel(false)) {
                var _ = acquisition.thenAccept(Held::close);
            }
            throw e;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof GroveException cause
                    ? cause.rethrown()
                    : new IllegalStateException("acquiring a lock failed unexpectedly", e.getCause());
        }
    }

    /**
     * Waits for the lock, does the work in the calling thread and releases the lock. The thread is interrupted when
     * only a third of the session timeout is left of the lease, or the lock has ended, so that the work can end before
     * another client gets the lock. Work that does not react to an interrupt in this time needs the fencing token, too.
     *
     * <p>Throws what the work throws; {@link java.util.concurrent.CancellationException} when it was interrupted for
     * this reason and has not returned normally in time; and the exceptions of {@link #acquireAsync()}. Must not be
     * called on the callback thread.
     */
    public void run(Work work) throws Exception {
        try (Held held = tryAcquire(ChronoUnit.FOREVER.getDuration()).orElseThrow()) {
            new LeasedWork(client, held).run(work);
        }
    }

    /** Work under a lock. */
    @FunctionalInterface
    public interface Work {
        /** Does the work in the calling thread. An interrupt asks it to stop immediately. */
        void run(Held held) throws Exception;
    }

    /** The lock while it is held. Closing it releases the lock; it may be closed repeatedly. Thread-safe. */
    public static final class Held implements AutoCloseable {
        private final QueueSlot contender;
        private final long fencingToken;

        Held(QueueSlot contender, long fencingToken) {
            this.contender = contender;
            this.fencingToken = fencingToken;
            contender.endWithLease();
        }

        /** A token that increases with every holder of this lock: the zxid at which the holder's znode was created. */
        public long fencingToken() {
            return fencingToken;
        }

        /**
         * The condition for a {@code commit} that may take effect only while this holder has the lock. The commit fails
         * with NO_NODE or BAD_VERSION once the holder's znode is gone, or its data was set.
         */
        public Operation check() {
            return contender.condition();
        }

        /**
         * Path of the holder's znode. A later holder may have the same path, so guard commits with {@link #check()}.
         */
        public String znode() {
            return contender.znode();
        }

        /**
         * Whether the lock is held now, as far as this client can know: it is not released, and the session has not
         * timed out, see {@link GroveClient#leaseRemaining}. To be safe in every case, the protected resource checks
         * the fencing token.
         */
        public boolean isCertain() {
            return contender.isCertain();
        }

        /**
         * Completes when the holder has to stop: only a fifth of the session timeout is left of the lease, the session
         * has ended, the lock is released, or its znode is deleted or unreadable. An ordinary reconnect to another
         * member leaves more of the lease than that. When that last fifth has passed, the library deletes the znode, so
         * that the lock passes on even if the session survives; a later release is harmless. A holder that never calls
         * this method keeps the lock until the lease has run out. Completes once, not always on the callback thread.
         */
        public CompletableFuture<Void> lost() {
            return contender.lost();
        }

        /**
         * Completes when the lock has definitely ended: its znode is known to be gone, or the session has ended. During
         * an outage that can be long after {@link #lost()}.
         */
        public CompletableFuture<Void> ended() {
            return contender.gone();
        }

        /**
         * Releases the lock. Completes only when its znode is gone or the session has ended, however long that takes:
         * during an outage the lock stays held, and a caller that stops waiting does not stop the deletion. Fails with
         * NO_AUTH when the deletion is not allowed, but the deletion is still repeated. May be called repeatedly.
         */
        public CompletableFuture<Void> release() {
            return contender.leave();
        }

        /** Releases the lock without waiting: later writes of this client take effect after the release. */
        @Override
        public void close() {
            contender.abandon();
        }
    }
}
