package io.grove.client.recipe;

import io.grove.client.GroveClient;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Delays the JVM's exit until pending releases are confirmed, for a limited time. The client's threads are daemons, so
 * a released lock would otherwise stay held until its session expires. Thread-safe.
 */
final class PendingReleases {
    static final PendingReleases OF_PROCESS = new PendingReleases();

    private static final long LIMIT_SECONDS = 2;

    /** The hook is registered only while a release is pending, because a hook keeps its class loader alive. */
    private final Thread hook = new Thread(this::awaitAll, "grove-exit");

    private final Set<CompletableFuture<?>> pending = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean isExiting;
    private volatile boolean hasTimedOut;

    private PendingReleases() {}

    /** Tracks a release until its future completes. In an application's shutdown hook, waits for it instead. */
    void add(GroveClient client, CompletableFuture<?> release) {
        boolean isCoveredByHook = register(release);
        var _ = release.whenComplete((done, failure) -> unregister(release));
        if (!isCoveredByHook && !client.onCallbackThread()) {
            awaitAll();
        }
    }

    private synchronized boolean register(CompletableFuture<?> release) {
        try {
            if (pending.isEmpty()) {
                Runtime.getRuntime().addShutdownHook(hook);
            }
        } catch (IllegalStateException exiting) {
            isExiting = true;
        }
        pending.add(release);
        return !isExiting;
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private synchronized void unregister(CompletableFuture<?> release) {
        try {
            if (pending.remove(release) && pending.isEmpty()) {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        } catch (IllegalStateException exiting) {
            isExiting = true;
        }
    }

    /**
     * Waits for the pending releases. After one timeout, later calls do not wait, so that many releases do not add up
     * to a long delay.
     */
    private void awaitAll() {
        try {
            beginExit().get(hasTimedOut ? 0 : LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            hasTimedOut = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            // A rejected release is no longer pending either.
        }
    }

    /** Returns a future that completes with all releases that are pending now. */
    private synchronized CompletableFuture<Void> beginExit() {
        isExiting = true;
        return CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new));
    }
}
