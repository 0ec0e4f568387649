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

/** Finds the contender for which a {@link QueuePlace} waits, and has the place check again when that may be gone. */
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

    /** The place has left when it was given up, and is decided when it was the first or has failed. */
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

    /** The name of the contender for which the one with this name waits; empty if it is its turn. */
    CompletableFuture<Optional<String>> awaited(String name) {
        return contenders.awaited(name);
    }

    /** Watches for the end of the wait for this contender. */
    CompletableFuture<?> follow(String before) {
        // The end of any other contender can free a permit.
        return claim.note().isPermit() ? watchQueue() : watch(queue + "/" + before);
    }

    /** Removes all watches. */
    void forget() {
        String watched = predecessor;
        if (watched != null) {
            var unused = client.removeWatches(watched, predecessorListener);
        }
        forgetQueue();
    }

    /** Has the queue checked again when any contender leaves; the first time also at once, for those that have left. */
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
            var unused = client.removeWatches(queue, queueListener);
        }
    }

    private CompletableFuture<?> watch(String path) {
        predecessor = path;
        return client.exists(path, ReadOptions.session().withWatch(predecessorListener))
                .thenAccept(existence -> {
                    if (!existence.exists() || hasLeft.getAsBoolean()) {
                        // The znode was deleted between the two reads. Its watch would wait for a znode that never
                        // comes back.
                        var unused = client.removeWatches(path, predecessorListener);
                        check.run();
                    }
                })
                .exceptionally(failure -> {
                    // A contender that this client may not read sends no events.
                    var unused = Failures.without(Reason.NO_AUTH, failure, true);
                    Delays.run(UNWATCHED_PAUSE_MS, check);
                    return null;
                });
    }

    private void predecessorChanged() {
        predecessor = null; // The watch has fired or ended, so there is none to remove.
        check.run();
    }
}
