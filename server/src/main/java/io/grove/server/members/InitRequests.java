package io.grove.server.members;

import io.grove.server.request.RejectionReason;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Passes requests to create the ensemble to the {@link Newcomer}. A request lasts only until the next poll of the
 * members answers it, so a failed {@code grove init} cannot create an ensemble later. Thread-safe.
 */
final class InitRequests {
    private @Nullable CompletableFuture<Boolean> pending;
    private @Nullable CompletableFuture<Boolean> lastAnswer;

    /** Completes with whether the ensemble was created, or with a {@link ChangeRejectedException}. */
    synchronized CompletableFuture<Boolean> add() {
        if (lastAnswer != null) {
            return lastAnswer;
        }
        if (pending == null) {
            pending = new CompletableFuture<>();
        }
        return pending;
    }

    synchronized boolean isPending() {
        return pending != null;
    }

    /** Answers the pending request, if there is one. */
    void answer(boolean isCreated) {
        take().complete(isCreated);
    }

    /** Rejects the pending request, if there is one. */
    void reject(RejectionReason reason, String message) {
        take().completeExceptionally(new ChangeRejectedException(reason, message));
    }

    /** The ensemble exists. That answers the pending request, and all later ones. */
    void end(boolean isCreated) {
        synchronized (this) {
            lastAnswer = CompletableFuture.completedFuture(false);
        }
        answer(isCreated);
    }

    private synchronized CompletableFuture<Boolean> take() {
        CompletableFuture<Boolean> taken = pending;
        pending = null;
        return taken == null ? new CompletableFuture<>() : taken;
    }
}
