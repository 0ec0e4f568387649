package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.OperationResult.Created;
import io.grove.client.ReadOptions;
import io.grove.client.SessionEvent;
import io.grove.client.SessionListener;
import io.grove.client.TurnWatch;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One contender's slot in a queue of ephemeral sequential znodes. To hold a lock or to lead means to be first in such a
 * queue. The server notifies the slot when it becomes first ({@link TurnWatch}), so waiting needs no reads.
 *
 * <p>There is no notification after a reconnect, or in a queue that mixes kinds of contenders. The slot then reads the
 * queue, and watches the znode that its {@link Claim} waits for. When that znode is deleted, the slot reads the queue
 * again, because the other contender may have left without having been first.
 *
 * <p>A slot exists as long as its znode does. It ends when the znode is known to be gone or the session has ended,
 * never because a request has failed: the request is retried, or the znode is deleted ({@link Removal}). The slot also
 * watches its own znode, and so notices when another client deletes it.
 */
final class QueueSlot {
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);

    /** The slot's progress. It only moves down this list, and may skip states. */
    private enum State {
        /** The znode is being created, or other contenders are ahead of it. */
        WAITING,
        /** The slot has become first. {@link #isCertain} checks whether it still is. */
        FIRST,
        /** The wait has failed: the znode could not be created or was deleted, or the session has ended. */
        FAILED,
        /** The znode is being removed, or is gone. No further reads are made. */
        LEAVING
    }

    /** How the slot learns that its own znode was deleted. */
    private enum Tracking {
        /** No watch is set, so {@link #check} must set one. */
        NONE,
        /** The server reports the deletion, and also when the slot becomes first. */
        TURN_WATCH,
        /** An ordinary watch on the znode is set, and has not fired. */
        ZNODE_WATCH
    }

    private final GroveClient client;
    private final String queue;
    private final QueueWatch ahead;
    private final HoldingTime holding;
    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
    private volatile Tracking tracking = Tracking.NONE;

    // This and the following futures each complete at one step of the slot's progress; see their accessors.
    private final CompletableFuture<Created> created = new CompletableFuture<>();
    private final CompletableFuture<Long> first = new CompletableFuture<>();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private volatile CompletableFuture<Void> behind = new CompletableFuture<>();

    private final Retries retries = new Retries();
    private final SessionListener sessionListener = this::sessionChanged;
    private final WatchListener ownListener = new RevocableListener(this::ownChanged, this::ownRevoked);

    /** Joins the end of the queue, which is created if missing. */
    QueueSlot(GroveClient client, String queue, Claim claim, byte @Nullable [] data) {
        this(
                client,
                queue,
                claim,
                (patient, options) -> patient.create(RecipePaths.prefix(queue) + claim.prefix(), data, options));
    }

    /**
     * Joins the queue with a znode that the caller creates.
     *
     * @param creation creates the znode through the given {@link GroveClient#patient} view, with the given
     *     options or with {@link Claim#options}
     */
    QueueSlot(
            GroveClient client,
            String queue,
            Claim claim,
            BiFunction<GroveClient, CreateOptions, CompletableFuture<Created>> creation) {
        this.client = client.patient();
        this.queue = queue;
        this.ahead = new QueueWatch(this.client, queue, claim, this::check, this::isLeaving, () -> !isWaiting());
        this.holding = new HoldingTime(client, () -> lost.complete(null), this::abandon);
        client.addSessionListener(sessionListener);
        int permits = claim.permits();
        CreateOptions plain = claim.options();
        CreateOptions options = permits == 0 ? plain : plain.withTurn(new TurnWatch(permits, this::turnWatchFired));
        var _ = creation.apply(this.client, options).whenComplete((made, failure) -> {
            if (failure == null) {
                created.complete(made);
                begin();
            } else {
                created.completeExceptionally(failure);
                end(() -> failure);
            }
        });
    }

    private void begin() {
        if (tracking != Tracking.TURN_WATCH) {
            check();
        } else if (isWaiting()) {
            behind.complete(null);
        }
    }

    /**
     * Handles the server's notifications about this slot: created, first in the queue, or watch ended (RESYNC or
     * DELETED).
     */
    private void turnWatchFired(WatchEvent event) {
        switch (event.type()) {
            case CREATED -> tracking = Tracking.TURN_WATCH;
            case TURN -> {
                var _ = created.thenAccept(made -> becomeFirst());
            }
            default -> ownChanged(event);
        }
    }

    /**
     * Marks the slot as first, now that no contender is ahead. If the lease has run out, the session may have expired,
     * so the slot checks again later instead.
     */
    private void becomeFirst() {
        if (client.leaseRemaining().toNanos() <= 0) {
            retries.later(this::check);
        } else if (!isLeaving()) {
            if (state.compareAndSet(State.WAITING, State.FIRST)) {
                first.complete(created.join().zxid());
            }
            ahead.forgetQueue();
        }
    }

    /**
     * Completes when this slot is first, with the result of applying {@code made} to the fencing token. If the future
     * is cancelled or times out, the slot is abandoned.
     */
    <T> CompletableFuture<T> whenFirst(LongFunction<T> made) {
        CompletableFuture<T> result = new CompletableFuture<>();
        var _ = first.whenComplete((token, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(made.apply(token))) {
                abandon();
            }
        });
        var unusedEnd = result.whenComplete((held, failure) -> {
            if (isWaiting()) {
                abandon();
            }
        });
        return result;
    }

    /**
     * Completes when the ensemble has said that this slot has to wait for another contender. An earlier answer is
     * replaced by a new read, because the connection may have failed since, even if the client has not noticed yet.
     */
    CompletableFuture<Void> behind() {
        if (behind.isDone()) {
            behind = new CompletableFuture<>();
            check();
        }
        return behind;
    }

    /** Completes when this slot may no longer be first, or shortly before its lease expires. */
    CompletableFuture<Void> lost() {
        holding.warnEarly();
        return lost.copy();
    }

    /** Completes when the znode is gone or the session has ended. */
    CompletableFuture<Void> gone() {
        return gone.copy();
    }

    String znode() {
        return created.join().path();
    }

    /** A check that passes while this znode exists. A later znode may have the same name, but not the same zxid. */
    Operation condition() {
        return Operation.checkMzxid(znode(), created.join().zxid());
    }

    /**
     * From now on, the slot is abandoned when the session's lease runs out. Until this call, while the slot waits, it
     * outlasts the lease.
     */
    void endWithLease() {
        holding.begin();
    }

    boolean isCertain() {
        return !lost.isDone() && client.leaseRemaining().toNanos() > 0;
    }

    /** Abandons the slot without waiting; may be called repeatedly. */
    void abandon() {
        var _ = leave();
    }

    /**
     * Abandons the slot; may be called repeatedly. Completes when the znode is gone or the session has ended. Fails
     * with NO_AUTH when the znode may not be deleted, but the deletion is still retried.
     */
    CompletableFuture<Void> leave() {
        if (startLeaving()) {
            end(() -> new GroveException(Reason.CLOSED, "the place in the queue " + queue + " was abandoned"));
            remove();
        }
        return gone.copy();
    }

    /** Fails the wait once the znode is gone, so that the znode does not block the caller's next attempt. */
    private void removeAndFail(Throwable why) {
        if (startLeaving()) {
            remove();
            var _ = gone.whenComplete((done, failure) -> end(() -> why));
        }
    }

    private void remove() {
        ahead.forget();
        var _ = created.whenComplete((made, failure) -> {
            if (failure == null && !gone.isDone()) {
                new Removal(client, made, gone).begin();
            } else {
                gone.complete(null);
            }
        });
        PendingReleases.OF_PROCESS.add(client, gone);
    }

    /**
     * Stops tracking the slot, and fails its wait. The exception is created only if the caller still waits: its stack
     * trace would slow down every release.
     */
    private void end(Supplier<Throwable> why) {
        client.removeSessionListener(sessionListener);
        holding.cancel();
        state.compareAndSet(State.WAITING, State.FAILED);
        lost.complete(null);
        if (!first.isDone()) {
            first.completeExceptionally(Failures.cause(why.get()));
        }
    }

    /** Finds the slot's position in the queue, and ensures that its znode is watched. */
    private void check() {
        if (isLeaving() || gone.isDone()) {
            return;
        }
        var _ = NOTHING.thenCompose(begun -> find()).whenComplete((done, failure) -> {
            if (failure == null) {
                retries.succeeded();
            } else {
                failed(failure);
            }
        });
    }

    private CompletableFuture<?> find() {
        CompletableFuture<?> watched = tracking == Tracking.ZNODE_WATCH ? NOTHING : watchOwn();
        return !isWaiting()
                ? watched
                : watched.thenCombine(ahead.awaited(name()), (seen, before) -> before)
                        .thenCompose(this::follow);
    }

    private void failed(Throwable failure) {
        if (Failures.isSessionOver(failure)) {
            // Handles the session's end here: the request may fail before the session event arrives, and the slot's
            // listener is removed by then.
            sessionOver(failure);
        } else if (Failures.is(failure, Reason.NO_NODE)) {
            deleted();
        } else if (isFirst() && Failures.is(failure, Reason.NO_AUTH)) {
            abandon(); // Gives up the lock: without read permission, the deletion of the znode would go unnoticed.
        } else if (Failures.isTemporary(failure) || isFirst()) {
            retries.later(this::check);
        } else {
            removeAndFail(failure);
        }
    }

    private boolean isFirst() {
        return state.get() == State.FIRST;
    }

    private boolean isWaiting() {
        return state.get() == State.WAITING;
    }

    private boolean isLeaving() {
        return state.get() == State.LEAVING;
    }

    /** Returns true only for the first call, whose caller must remove the znode. */
    private boolean startLeaving() {
        return state.getAndSet(State.LEAVING) != State.LEAVING;
    }

    private String name() {
        return znode().substring(RecipePaths.prefix(queue).length());
    }

    private CompletableFuture<?> watchOwn() {
        return client.exists(znode(), ReadOptions.session().withWatch(ownListener))
                .thenAccept(existence -> {
                    // Compares the czxid: another client may have a znode of the same name, because sequence numbers
                    // restart when the queue's parent znode is deleted.
                    long czxid = existence.stat().map(stat -> stat.czxid()).orElse(0L);
                    if (czxid != created.join().zxid()) {
                        var _ = client.removeWatches(znode(), ownListener);
                        throw new GroveException(Reason.NO_NODE, "the znode is gone");
                    }
                    tracking = Tracking.ZNODE_WATCH;
                });
    }

    private CompletableFuture<?> follow(Optional<String> before) {
        if (before.isPresent()) {
            behind.complete(null);
            return ahead.follow(before.get());
        }
        if (tracking == Tracking.ZNODE_WATCH) {
            // No contender is ahead. A disconnect during the wait does no harm, because the session and its znode have
            // survived.
            becomeFirst();
        } else {
            check(); // The watch on the slot's own znode has already fired, so check that znode again.
        }
        return NOTHING;
    }

    /**
     * Handles an event on the slot's own znode. A deletion may be the first sign that the session has ended, so the
     * slot reads the znode before it reports why it failed.
     */
    private void ownChanged(WatchEvent event) {
        tracking = Tracking.NONE;
        if (event.type() == WatchEvent.Type.DELETED) {
            lost.complete(null);
        }
        check();
    }

    private void ownRevoked() {
        tracking = Tracking.NONE;
        check();
    }

    private void deleted() {
        gone.complete(null);
        end(() -> new GroveException(Reason.NO_NODE, "the znode " + znode() + " was deleted by another client"));
    }

    private void sessionChanged(SessionEvent event) {
        switch (event) {
            case EXPIRED -> sessionOver(new GroveException(Reason.SESSION_EXPIRED, Failures.whyUnanswered(client)));
            case CLOSED -> sessionOver(new GroveException(Reason.CLOSED, Failures.whyUnanswered(client)));
            case CONNECTED, SUSPENDED, RECONNECTED -> {}
        }
    }

    private void sessionOver(Throwable why) {
        end(() -> why);
        gone.complete(null);
    }
}
