package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grove.server.sim.SimTime;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The delays that replace an error which ZooKeeper's protocol lacks: "try again later". */
final class OverloadDelaysTest {
    private static final Rejection OVERLOADED = Rejection.overloaded(Overload.REQUESTS, "full", 100);

    private final SimTime time = new SimTime();

    @Test
    void onlyAnAddWatchAfterARejectedOneIsDelayed() {
        AddWatchDelay delay = new AddWatchDelay(time);
        delay.replied(OpCode.ADD_WATCH, new Reply.WatchAdded());
        delay.replied(OpCode.GET_DATA, OVERLOADED);
        assertThat(delay.of(OpCode.ADD_WATCH)).isNull();

        delay.replied(OpCode.ADD_WATCH, OVERLOADED);
        assertThat(delay.of(OpCode.ADD_WATCH)).isNotNull();
        assertThat(delay.of(OpCode.GET_DATA)).isNull();

        time.advance(AddWatchDelay.DELAY_MS);
        assertThat(delay.of(OpCode.ADD_WATCH)).isNull();
    }

    @Test
    void aUnaryRequestWaitsForCapacityUntilItsTimeout() {
        CompletableFuture<ServerResponse> patient = submitWhileOverloadedFor(500, 1_000);
        CompletableFuture<ServerResponse> impatient = submitWhileOverloadedFor(500, 200);
        assertThat(patient).isNotDone();

        time.advance(1_000);

        assertThat(patient).isCompletedWithValueMatching(response -> !response.isRejected());
        assertThat(impatient)
                .isCompletedWithValueMatching(
                        response -> ErrorCodes.isConnectionLoss(((Rejection) response.reply()).reason()));
    }

    private CompletableFuture<ServerResponse> submitWhileOverloadedFor(long overloadMs, long timeoutMs) {
        long endMs = time.nowMs() + overloadMs;
        return OverloadRetries.submit(
                time,
                timeoutMs,
                () -> CompletableFuture.completedFuture(
                        ServerResponse.at(1, time.nowMs() < endMs ? OVERLOADED : new Reply.Synced())));
    }
}
