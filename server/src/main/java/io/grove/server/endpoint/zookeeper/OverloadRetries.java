package io.grove.server.endpoint.zookeeper;

import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grove.server.time.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Makes a unary request of a ZooKeeper client wait for capacity, as its requests on a session stream do. ZooKeeper's
 * protocol has no error that only means "try again later".
 */
final class OverloadRetries {
    private static final long DELAY_MS = 100;

    private OverloadRetries() {}

    /** Repeats a request while it is rejected for overload. After the timeout, the result is a lost connection. */
    static CompletableFuture<ServerResponse> submit(
            Scheduler scheduler, long timeoutMs, Supplier<CompletableFuture<ServerResponse>> request) {
        return request.get().thenCompose(response -> {
            if (!(response.reply() instanceof Rejection rejection)
                    || rejection.reason() != RejectionReason.OVERLOADED) {
                return CompletableFuture.completedFuture(response);
            }
            if (timeoutMs <= 0) {
                return CompletableFuture.completedFuture(ServerResponse.at(
                        response.zxid(), Rejection.of(RejectionReason.OUTCOME_UNKNOWN, rejection.message())));
            }
            Executor later = step -> scheduler.schedule(step, DELAY_MS);
            return CompletableFuture.completedFuture(response)
                    .thenComposeAsync(rejected -> submit(scheduler, timeoutMs - DELAY_MS, request), later);
        });
    }
}
