package io.grove.cli.admin;

import io.grove.cli.thread.DaemonThreads;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Aborts the wait for a membership change when no leader is reachable. The change has a long timeout for the catch-up,
 * and the client would retry it for all that time.
 */
final class LeaderProbe {
    private static final Set<Reason> LEADERLESS =
            Set.of(Reason.NO_LEADER, Reason.REQUEST_TIMEOUT, Reason.STALE_READ_REFUSED, Reason.TLS_FAILED);

    private LeaderProbe() {}

    /**
     * The outcome of a change, or a failure as soon as {@code probe}, a call that needs a leader, cannot reach the
     * leader.
     */
    static <T> CompletableFuture<T> guard(
            CompletableFuture<T> change, Supplier<CompletableFuture<?>> probe, Duration interval) {
        CompletableFuture<T> outcome = change.copy();
        probeLater(outcome, probe, interval);
        return outcome;
    }

    private static void probeLater(
            CompletableFuture<?> outcome, Supplier<CompletableFuture<?>> probe, Duration interval) {
        DaemonThreads.runAfter(interval.toMillis(), TimeUnit.MILLISECONDS, "grove-probe", () -> {
            if (outcome.isDone()) {
                return;
            }
            var _ = probe.get().whenComplete((response, failure) -> {
                if (failure instanceof GroveException why && LEADERLESS.contains(why.reason())) {
                    outcome.completeExceptionally(new GroveException(
                            Reason.OUTCOME_UNKNOWN,
                            "no leader is reachable, so check the change with `grove members list`: "
                                    + why.getMessage()));
                } else {
                    probeLater(outcome, probe, interval);
                }
            });
        });
    }
}
