package io.grove.client.internal;

import io.grove.api.v1.KillSessionResponse;
import io.grove.client.GroveException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Waits until a killed session is closed. It repeats the kill, because a read would need a further permission. */
final class KillWait {
    private static final Executor LATER = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

    private KillWait() {}

    /** Sends the kill until the session is closed, and returns the zxid of the first kill. */
    static CompletableFuture<Long> untilClosed(Supplier<CompletableFuture<KillSessionResponse>> kill) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        var _ = kill.get().whenComplete((first, failure) -> {
            if (failure == null) {
                proceed(kill, first, first.getHeader().getWriteZxid(), result);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    private static void proceed(
            Supplier<CompletableFuture<KillSessionResponse>> kill,
            KillSessionResponse latest,
            long zxid,
            CompletableFuture<Long> result) {
        if (!latest.getPending()) {
            result.complete(zxid);
        } else if (!result.isDone()) {
            LATER.execute(() -> repeat(kill, zxid, result));
        }
    }

    private static void repeat(
            Supplier<CompletableFuture<KillSessionResponse>> kill, long zxid, CompletableFuture<Long> result) {
        var _ = kill.get().whenComplete((response, failure) -> {
            if (failure == null) {
                proceed(kill, response, zxid, result);
            } else if (failure instanceof GroveException e && e.reason() == GroveException.Reason.SESSION_EXPIRED) {
                result.complete(zxid);
            } else {
                result.completeExceptionally(failure);
            }
        });
    }
}
