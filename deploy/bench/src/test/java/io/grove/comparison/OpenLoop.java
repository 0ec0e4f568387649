package io.grove.comparison;

import io.grove.server.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Sends requests on a schedule, whether or not earlier requests have completed. Latency counts from the time at which a
 * request was due, so a stall affects every request that it delays, including those that could not be sent.
 */
final class OpenLoop {
    /** The limit on one client's outstanding requests. Grove rejects more than 1,000 writes per session. */
    static final int OUTSTANDING_MAX = 512;

    /** If a request cannot be sent within this time after it was due, the rest of the schedule is abandoned. */
    static final Duration LATE_MAX = Duration.ofSeconds(2);

    /** A rate is sustained if the response rate up to the last request reaches this share of it. */
    private static final int COMPLETED_PERCENT_MIN = 97;

    private final Ticker clock;
    private final LongConsumer pause;

    /**
     * The result of running a schedule.
     *
     * @param latencies of the requests that succeeded, in nanoseconds
     * @param failures the number of requests that failed
     * @param isSustained whether all requests were sent, none failed, and the responses kept up with them
     * @param rate the responses per second while requests were sent
     */
    record Outcome(Histogram latencies, long failures, boolean isSustained, double rate) {}

    OpenLoop() {
        this(WriteClock.CLOCK, LockSupport::parkNanos);
    }

    /** {@code pause} waits for approximately the given number of nanoseconds on this clock. */
    OpenLoop(Ticker clock, LongConsumer pause) {
        this.clock = clock;
        this.pause = pause;
    }

    /** Sends from this thread, round-robin over the clients, and waits for all responses. */
    Outcome run(Schedule schedule, List<Supplier<CompletableFuture<?>>> clients) throws TimeoutException {
        return run(schedule, clients, latency -> {});
    }

    /** Also passes each successful request's latency to a listener, in nanoseconds, as soon as the response arrives. */
    Outcome run(Schedule schedule, List<Supplier<CompletableFuture<?>>> clients, LongConsumer listener)
            throws TimeoutException {
        LongUnaryOperator dueNanos = schedule.dueNanos();
        Histogram latencies = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
        LongAdder failures = new LongAdder();
        List<AtomicInteger> outstanding =
                Stream.generate(AtomicInteger::new).limit(clients.size()).toList();
        long begun = clock.nanos();
        long sent = 0;
        while (sent < schedule.requests()) {
            long due = begun + dueNanos.applyAsLong(sent);
            int client = (int) (sent % clients.size());
            AtomicInteger open = outstanding.get(client);
            awaitTime(due);
            if (!awaitAtMost(open, OUTSTANDING_MAX - 1, due + LATE_MAX.toNanos())) {
                break;
            }
            open.incrementAndGet();
            var _ = clients.get(client).get().whenComplete((response, failure) -> {
                if (failure == null) {
                    long latency = clock.nanos() - due;
                    latencies.recordValue(latency);
                    listener.accept(latency);
                } else {
                    failures.increment();
                }
                open.decrementAndGet();
            });
            sent++;
        }
        awaitTime(begun + dueNanos.applyAsLong(sent));
        double rate = latencies.getTotalCount() * 1e9 / Math.max(1, clock.nanos() - begun);
        long limit = clock.nanos() + Ensembles.TIMEOUT.toNanos();
        if (!outstanding.stream().allMatch(open -> awaitAtMost(open, 0, limit))) {
            throw new TimeoutException("requests are not answered within " + Rounds.seconds(Ensembles.TIMEOUT));
        }
        boolean isSustained = sent == schedule.requests()
                && failures.sum() == 0
                && 100 * rate >= (double) COMPLETED_PERCENT_MIN * schedule.rate();
        return new Outcome(latencies, failures.sum(), isSustained, rate);
    }

    private void awaitTime(long time) {
        for (long left = time - clock.nanos(); left > 0; left = time - clock.nanos()) {
            pause.accept(left);
        }
    }

    /** Waits until at most {@code count} requests are outstanding; returns false if the time limit is reached first. */
    private boolean awaitAtMost(AtomicInteger open, int count, long limit) {
        while (clock.nanos() - limit < 0) {
            if (open.get() <= count) {
                return true;
            }
            pause.accept(TimeUnit.MICROSECONDS.toNanos(200));
        }
        return false;
    }
}
