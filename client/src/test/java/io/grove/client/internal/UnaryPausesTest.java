package io.grove.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.internal.request.CallTrace;
import io.grove.client.internal.session.ClientRuntime;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.StreamEnd;
import io.grove.client.internal.transport.TestLoop;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class UnaryPausesTest {
    private final TestLoop loop = new TestLoop();
    private final ClientRuntime runtime = new ClientRuntime(
            loop,
            (member, listener, frames) -> {
                throw new IllegalStateException("needs no stream");
            },
            Runnable::run,
            new Random(1),
            (state, event) -> {},
            loop::stop);

    @Test
    void callBacksOffLongerEachTimeAMemberIsOverloaded() {
        AtomicInteger attempts = new AtomicInteger();
        StreamEnd overloaded = new StreamEnd(new GroveException(
                Reason.OVERLOADED, "no room", GroveException.Facts.of(Map.of("retry_after_ms", "500"))));
        UnaryCaller caller = new UnaryCaller(
                ClientConfig.of("a:1").withRequestTimeout(Duration.ofSeconds(30)),
                runtime,
                new Channels(null).servedBy(builder -> builder.executor(loop).build()));

        CompletableFuture<String> response = caller.<String, String>ask(
                CallTrace.NONE,
                0,
                (channel, limitNanos, onResponse, failed) -> {
                    attempts.incrementAndGet();
                    failed.accept(overloaded);
                },
                text -> text);
        loop.advance(31_000);

        assertThat(response).isCompletedExceptionally();
        assertThat(attempts).hasValueBetween(5, 15);
        caller.close();
        loop.runReady();
    }

    @Test
    void anAttemptThatTheDeadlineCutsShortDoesNotHideAnEarlierProblem() {
        AtomicInteger attempts = new AtomicInteger();
        StreamEnd earlier = new StreamEnd(new GroveException(Reason.NO_LEADER, "has no leader"));
        StreamEnd late = StreamEnd.of(Status.DEADLINE_EXCEEDED.asRuntimeException());
        UnaryCaller caller = new UnaryCaller(
                ClientConfig.of("a:1").withRequestTimeout(Duration.ofSeconds(5)),
                runtime,
                new Channels(null).servedBy(builder -> builder.executor(loop).build()));

        CompletableFuture<String> response = caller.<String, String>ask(
                CallTrace.NONE,
                0,
                (channel, limitNanos, onResponse, failed) -> {
                    if (attempts.incrementAndGet() == 1) {
                        failed.accept(earlier);
                    } else {
                        loop.after(TimeUnit.NANOSECONDS.toMillis(limitNanos) + 1, () -> failed.accept(late));
                    }
                },
                text -> text);
        loop.advance(6_000);

        assertThat(response).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("has no leader");
        caller.close();
        loop.runReady();
    }
}
