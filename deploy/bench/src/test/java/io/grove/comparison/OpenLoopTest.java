package io.grove.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.server.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fixed rates against a simulated server, on a simulated clock. */
class OpenLoopTest {
    private static final long MS = 1_000_000;

    /** Responds to each request at a time that a function computes from the arrival time. */
    private static final class Server implements Ticker {
        private record Response(long time, CompletableFuture<Object> future) {}

        private final Queue<Response> waiting = new ArrayDeque<>();
        private final LongUnaryOperator responseTime;
        private long now;
        private int waitingMax;

        Server(LongUnaryOperator responseTime) {
            this.responseTime = responseTime;
        }

        CompletableFuture<?> request() {
            Response response = new Response(responseTime.applyAsLong(now), new CompletableFuture<>());
            waiting.add(response);
            waitingMax = Math.max(waitingMax, waiting.size());
            return response.future();
        }

        void pass(long nanos) {
            long end = now + nanos;
            while (!waiting.isEmpty() && waiting.element().time() <= end) {
                now = Math.max(now, waiting.element().time());
                waiting.remove().future().complete(this);
            }
            now = end;
        }

        OpenLoop.Outcome load(int rate) throws TimeoutException {
            return new OpenLoop(this, this::pass)
                    .run(new Schedule(rate, Duration.ofSeconds(10)), List.of(this::request));
        }

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public long wallMillis() {
            return now / MS;
        }
    }

    /** A server that completes one request per millisecond. */
    private static Server thousandASecond() {
        AtomicLong free = new AtomicLong();
        return new Server(arrival -> free.updateAndGet(last -> Math.max(last, arrival) + MS));
    }

    private static List<RateSample> samples(OpenLoop.Outcome... outcomes) {
        return Stream.of(outcomes)
                .map(outcome -> new RateSample(outcome, Duration.ofSeconds(1), 0))
                .toList();
    }

    @Test
    void aScheduleDoesNotDrift() {
        Schedule schedule = new Schedule(3, Duration.ofMillis(1_500));

        assertThat(schedule.requests()).isEqualTo(5);
        assertThat(schedule.dueNanos().applyAsLong(1)).isEqualTo(333_333_333);
        assertThat(schedule.dueNanos().applyAsLong(3_000_000)).isEqualTo(1_000_000_000 * MS);
        assertThatThrownBy(() -> new Schedule(0, Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void poissonArrivalsQueueAtAServerThatKeepsUpWithEvenOnes() throws TimeoutException {
        Server server = thousandASecond();
        Schedule schedule = new Schedule(500, Duration.ofSeconds(100), Schedule.Arrivals.POISSON);

        OpenLoop.Outcome outcome = new OpenLoop(server, server::pass).run(schedule, List.of(server::request));

        assertThat(outcome.isSustained()).isTrue();
        assertThat(outcome.latencies().getTotalCount()).isEqualTo(50_000);
        // In an M/D/1 queue at half of its capacity, the mean wait is half of the service time.
        assertThat(outcome.latencies().getMean() / MS).isBetween(1.45, 1.55);
    }

    @Test
    void aStallCountsForRequestsThatCouldNotBeSent() throws TimeoutException {
        Server server =
                new Server(arrival -> arrival >= 4_000 * MS && arrival < 5_500 * MS ? 5_500 * MS : arrival + MS);

        OpenLoop.Outcome outcome = server.load(1_000);

        assertThat(server.waitingMax).isEqualTo(OpenLoop.OUTSTANDING_MAX);
        assertThat(outcome.isSustained()).isTrue();
        assertThat(outcome.latencies().getTotalCount()).isEqualTo(10_000);
        // 1,500 requests were due in the stall, and only the first 512 were sent in it.
        assertThat(RateSample.latencyMs(samples(outcome), 90)).isBetween(495.0, 505.0);
        assertThat(RateSample.latencyMs(samples(outcome), 99)).isBetween(1_395.0, 1_405.0);
    }

    @Test
    void rateAboveTheCapacityIsNotSustained() throws TimeoutException {
        OpenLoop.Outcome below = thousandASecond().load(900);
        OpenLoop.Outcome above = thousandASecond().load(1_050);

        assertThat(FixedRates.cells(samples(below))).containsExactly("1.0, 1.0, 1.0", "111");
        assertThat(FixedRates.cells(samples(above))).containsExactly("not sustained: 1,000/s", "-");
        assertThat(FixedRates.cells(samples(below, above)).get(0)).startsWith("not sustained in 1 of 2");
    }

    @Test
    void aHopelessRateIsGivenUpEarly() throws TimeoutException {
        Server server = thousandASecond();

        assertThat(server.load(10_000).isSustained()).isFalse();
        assertThat(server.now).isLessThan(3_000 * MS);
    }

    @Test
    void rateWithAFailureIsNotSustained() throws TimeoutException {
        Server server = thousandASecond();
        Supplier<CompletableFuture<?>> client =
                () -> server.now == 0 ? CompletableFuture.failedFuture(new IOException()) : server.request();

        OpenLoop.Outcome outcome =
                new OpenLoop(server, server::pass).run(new Schedule(500, Duration.ofSeconds(1)), List.of(client));

        assertThat(FixedRates.cells(samples(outcome)).get(0)).isEqualTo("not sustained: 499/s, 1 failed");
    }

    @Test
    void percentilesCoverAllRunsTogether() throws TimeoutException {
        OpenLoop.Outcome fast = new Server(arrival -> arrival + MS).load(100);
        OpenLoop.Outcome slow = new Server(arrival -> arrival + 50 * MS).load(100);

        assertThat(FixedRates.cells(samples(fast, slow, fast)).get(0)).isEqualTo("1.0, 50.0, 50.0");
    }
}
