package io.grove.cli.bench;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * A closed-loop load generator: an operation starts when a previous operation completes. The throughput therefore
 * adapts to the ensemble, and latency is not measured at a fixed rate. Thread-safe; use it for only one measurement.
 */
public final class ClosedLoop {
    private static final long LATENCY_MAX_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Recorder latencies = new Recorder(LATENCY_MAX_NANOS, 3);
    private final LongAdder failures = new LongAdder();
    private volatile boolean isOver;

    /** Runs one more concurrent operation from now on; the completion of each starts the next. */
    public void keep(Supplier<? extends CompletableFuture<?>> operation) {
        if (isOver) {
            return;
        }
        long begun = System.nanoTime();
        var _ = operation.get().whenComplete((response, failure) -> {
            if (failure == null) {
                latencies.recordValue(Math.min(System.nanoTime() - begun, LATENCY_MAX_NANOS));
                keep(operation);
            } else {
                failures.increment();
                // Without the delay this would be a busy loop when all operations fail.
                CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> keep(operation));
            }
        });
    }

    /**
     * Runs the warm-up, then measures.
     *
     * @param membersCpu CPU time that each member has used so far, by its name, for the members that respond
     * @param progress receives the number of operations per second, about every second
     */
    public BenchResult measure(
            Duration warmup, Duration duration, Supplier<Map<String, Duration>> membersCpu, Consumer<String> progress)
            throws InterruptedException {
        pass(warmup, "warm-up", progress);
        latencies.reset();
        failures.reset();
        Map<String, Duration> membersBefore = membersCpu.get();
        Duration generatorBefore = generatorCpu();
        long begun = System.nanoTime();
        Histogram total = pass(duration, "measuring", progress);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - begun);
        Duration generator = generatorCpu().minus(generatorBefore);
        return new BenchResult(total, failures.sum(), elapsed, used(membersBefore, membersCpu.get()), generator);
    }

    /** Starts no more operations. */
    public void end() {
        isOver = true;
    }

    /** Waits for this time and reports the progress; returns the latencies measured in it. */
    private Histogram pass(Duration time, String what, Consumer<String> progress) throws InterruptedException {
        Histogram total = new Histogram(LATENCY_MAX_NANOS, 3);
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            long begun = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            Histogram interval = latencies.getIntervalHistogram();
            total.add(interval);
            double rate = interval.getTotalCount() / ((System.nanoTime() - begun) / 1e9);
            progress.accept("%s: %,.0f op/s, %,d failed".formatted(what, rate, failures.sum()));
        }
        return total;
    }

    /** The CPU time that the members used between two samples, excluding members that stopped or restarted. */
    private static Duration used(Map<String, Duration> before, Map<String, Duration> after) {
        Duration sum = Duration.ZERO;
        for (Map.Entry<String, Duration> member : after.entrySet()) {
            Duration earlier = before.get(member.getKey());
            if (earlier != null && earlier.compareTo(member.getValue()) <= 0) {
                sum = sum.plus(member.getValue()).minus(earlier);
            }
        }
        return sum;
    }

    private static Duration generatorCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
