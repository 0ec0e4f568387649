package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.ReadOptions;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the predecessor that a {@link QueueSlot} waits for, and triggers another check when that predecessor may be
 * gone.
 */
final class QueueWatch {
    private static final CompletableFuture<Void> NOTHING = CompletableFuture.completedFuture(null);
    private static final long UNWATCHED_PAUSE_MS = 250;

    private final GroveClient client;
    private final String queue;
    private final Claim claim;
    private final Contenders contenders;
    private final Runnable check;
    private final BooleanSupplier hasLeft;
    private final BooleanSupplier isDecided;
    private final WatchListener predecessorListener =
            new RevocableListener(event -> predecessorChanged(), this::predecessorChanged);
    private final WatchListener queueListener;
    private volatile @Nullable String predecessor;
    private volatile boolean isQueueWatched;

    /** {@code hasLeft}: the contender has left the queue. {@code isDecided}: it has acquired the lock or has failed. */
    QueueWatch(
            GroveClient client,
            String queue,
            Claim claim,
            Runnable check,
            BooleanSupplier hasLeft,
            BooleanSupplier isDecided) {
        this.client = client;
        this.queue = queue;
        this.claim = claim;
        this.contenders = new Contenders(client, queue, claim);
        this.check = check;
        this.hasLeft = hasLeft;
        this.isDecided = isDecided;
        this.queueListener = new RevocableListener(event -> check.run(), () -> {
            isQueueWatched = false;
            check.run();
        });
    }

    /** The name of the contender that the named contender waits for; empty if the named contender has the lock. */
    CompletableFuture<Optional<String>> awaited(String name) {
        return contenders.awaited(name);
    }

    /** Sets a watch that fires when the wait for this predecessor may be over. */
    CompletableFuture<?> follow(String before) {
        // A semaphore's contender watches the whole queue, because any other contender that leaves can free a permit.
        return claim.note().isPermit() ? watchQueue() : watch(RecipePaths.prefix(queue) + before);
    }

    /** Removes all watches. */
    void forget() {
        String watched = predecessor;
        if (watched != null) {
            var _ = client.removeWatches(watched, predecessorListener);
        }
        forgetQueue();
    }

    /**
     * Triggers a queue check whenever a contender leaves, and once after adding the watch, for contenders that have
     * already left.
     */
    private CompletableFuture<?> watchQueue() {
        if (isQueueWatched) {
            return NOTHING;
        }
        WatchOptions deletions =
                WatchOptions.all().ofTypes(Set.of(WatchEvent.Type.DELETED)).toDepth(1);
        return client.addWatch(queue, WatchMode.PERSISTENT_RECURSIVE, deletions, queueListener)
                .thenAccept(watch -> {
                    isQueueWatched = true;
                    if (hasLeft.getAsBoolean() || isDecided.getAsBoolean()) {
                        forgetQueue();
                    } else {
                        check.run();
                    }
                });
    }

    void forgetQueue() {
        if (isQueueWatched) {
            isQueueWatched = false;
            var _ = client.removeWatches(queue, queueListener);
        }
    }

    private CompletableFuture<?> watch(String path) {
        predecessor = path;
        return client.exists(path, ReadOptions.session().withWatch(predecessorListener))
                .thenAccept(existence -> {
                    if (!existence.exists() || hasLeft.getAsBoolean()) {
                        // The predecessor was deleted after the queue was read. Removes the watch, which would wait for
                        // a znode that never comes back.
                        var _ = client.removeWatches(path, predecessorListener);
                        check.run();
                    }
                })
                .exceptionally(failure -> {
                    // The client gets no events for a contender that it may not read, so it polls.
                    var _ = Failures.without(Reason.NO_AUTH, failure, true);
                    Delays.run(UNWATCHED_PAUSE_MS, check);
                    return null;
                });
    }

    private void predecessorChanged() {
        predecessor = null; // The watch has fired or ended, so there is none to remove.
        check.run();
    }
}
