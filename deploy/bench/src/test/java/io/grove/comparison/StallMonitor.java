package io.grove.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Attributes slow requests to a {@link StallCause}, by observing an ensemble from outside, in the same way for each
 * system. The members' GC pauses have exact times. The other causes are sampled, so they can coincide with a slow
 * request by chance.
 */
final class StallMonitor implements AutoCloseable {
    /** A request that takes longer than this is slow. */
    static final Duration SLOW = Duration.ofMillis(10);

    private static final Duration SAMPLE = Duration.ofMillis(100);

    /** Compilers count as a cause if they used more CPU time than this in one sample. */
    private static final Duration COMPILING = Duration.ofMillis(10);

    /** The processors count as busy if they were idle for less than this share of a sample. */
    private static final double IDLE_MIN = 0.1;

    /** The search for compiler threads is expensive. It is repeated once, when a restarted member's JVM is running. */
    private static final int SECOND_SEARCH_SAMPLE = 5;

    private final ComparedSystem system;
    private final List<Pauses> pauses;
    private final GrowingFiles snapshots;
    private final GrowingFiles logs;
    private final Queue<Interval> slowRequests = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sampling;

    // After the constructor, only the sampler's thread uses these fields.
    private final Map<StallCause, List<Interval>> observed = new EnumMap<>(StallCause.class);
    private Counters last;
    private long samples;

    /** The cumulative counters at one time. */
    private record Counters(long nanos, long clientPausesMs, Compilers compilers, ProcessorTime processors) {
        static Counters now(Compilers compilers) throws IOException {
            long pausesMs = ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                    .sum();
            return new Counters(WriteClock.CLOCK.nanos(), pausesMs, compilers, ProcessorTime.now());
        }
    }

    /**
     * Starts observing.
     *
     * @param pauses the GC logs of the members that serve the load
     */
    StallMonitor(ComparedSystem system, List<Pauses> pauses) throws IOException {
        this.system = system;
        this.pauses = pauses;
        List<Path> directories = system.memberIds().stream().map(system::data).toList();
        snapshots = new GrowingFiles(directories, SnapshotFiles.NAME);
        logs = new GrowingFiles(directories, "log_inprogress_.*|log\\..*");
        last = Counters.now(Compilers.of(system));
        sampling = sampler.scheduleWithFixedDelay(
                this::sample, SAMPLE.toMillis(), SAMPLE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Records a request that has just completed. Thread-safe. */
    void completed(long latencyNanos) {
        if (latencyNanos > SLOW.toNanos()) {
            slowRequests.add(Interval.untilNow(latencyNanos));
        }
    }

    private void sample() {
        Counters before = last;
        try {
            Compilers compilers = ++samples == SECOND_SEARCH_SAMPLE
                    ? Compilers.of(system)
                    : before.compilers().updated();
            last = Counters.now(compilers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Interval period = Interval.untilNow(last.nanos() - before.nanos());
        ProcessorTime processors = last.processors().since(before.processors());
        Map.of(
                        StallCause.CLIENT_PAUSE,
                        last.clientPausesMs() > before.clientPausesMs(),
                        StallCause.SNAPSHOT,
                        snapshots.haveGrown(),
                        StallCause.LOG_FILE,
                        logs.haveGrown(),
                        StallCause.COMPILER,
                        last.compilers().since(before.compilers()).compareTo(COMPILING) > 0,
                        StallCause.STEAL,
                        processors.stolen() > 0,
                        StallCause.BUSY,
                        processors.idle() < IDLE_MIN * processors.all())
                .forEach((cause, isObserved) -> {
                    if (isObserved) {
                        add(cause, period);
                    }
                });
    }

    private void add(StallCause cause, Interval period) {
        observed.computeIfAbsent(cause, first -> new ArrayList<>()).add(period);
    }

    /** The number of slow requests so far, by cause. */
    Map<StallCause, Long> slowRequestsByCause() throws Exception {
        if (sampling.isDone()) {
            sampling.get(); // Throws the exception that has ended the sampling.
        }
        return sampler.submit(this::attribute).get();
    }

    private Map<StallCause, Long> attribute() throws IOException {
        sample();
        for (Pauses member : pauses) {
            member.all().forEach(pause -> add(StallCause.MEMBER_PAUSE, pause));
        }
        return slowRequests.stream()
                .collect(Collectors.groupingBy(request -> StallCause.of(request, observed), Collectors.counting()));
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
