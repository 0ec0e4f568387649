package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.SessionInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs an action once, when no more than a reserve is left of a client's lease. The action runs on a thread of the
 * recipes, so a callback that blocks does not delay it. Thread-safe.
 */
final class LeaseAlarm {
    private final GroveClient client;
    private final Supplier<Duration> reserve;
    private final Runnable action;
    private volatile boolean isCancelled;

    /** Completes when the lease may have come down to the reserve. To complete it earlier frees its timer. */
    private volatile CompletableFuture<Boolean> due = CompletableFuture.completedFuture(false);

    private LeaseAlarm(GroveClient client, Supplier<Duration> reserve, Runnable action) {
        this.client = client;
        this.reserve = reserve;
        this.action = action;
    }

    /** An alarm for the end of the lease. */
    static LeaseAlarm atEnd(GroveClient client, Runnable action) {
        return new LeaseAlarm(client, () -> Duration.ZERO, action);
    }

    /** An alarm whose reserve is one of this number of parts of the session's timeout. */
    static LeaseAlarm atPart(GroveClient client, int parts, Runnable action) {
        return new LeaseAlarm(
                client,
                () -> client.session()
                        .map(SessionInfo::timeout)
                        .orElse(Duration.ZERO)
                        .dividedBy(parts),
                action);
    }

    /** Call it once. Has no effect after {@link #cancel}. */
    void set() {
        if (isCancelled) {
            return;
        }
        long leftNanos = client.leaseRemaining().minus(reserve.get()).toNanos();
        if (leftNanos <= 0) {
            Delays.run(0, action);
            return;
        }
        CompletableFuture<Boolean> next = new CompletableFuture<>();
        due = next;
        var unused =
                next.completeOnTimeout(true, leftNanos, TimeUnit.NANOSECONDS).thenRun(this::set);
        if (isCancelled) {
            cancel();
        }
    }

    void cancel() {
        isCancelled = true;
        due.complete(false);
    }
}
