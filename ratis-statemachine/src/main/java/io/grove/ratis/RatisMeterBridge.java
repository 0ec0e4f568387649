package io.grove.ratis;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's metric registry for one component of one member. The tables in this class select the metrics to keep, and
 * give their names and descriptions.
 */
final class RatisMeterBridge implements RatisMetricRegistry {
    private static final Timekeeper.Context NO_CONTEXT = () -> 0;
    private static final Timekeeper NO_TIMER = () -> NO_CONTEXT;

    private static final Duration[] DISK_BUCKETS = {
        Duration.ofNanos(250_000),
        Duration.ofMillis(1),
        Duration.ofMillis(4),
        Duration.ofMillis(16),
        Duration.ofMillis(64),
        Duration.ofMillis(100),
        Duration.ofMillis(256),
        Duration.ofMillis(1_024)
    };

    private static final Map<String, ExportedMetric> TIMERS = Map.of(
            "log_worker.syncTime",
            new ExportedMetric("grove.raft.log.fsync", "Time to fsync appended log entries"),
            "log_worker.segmentLoadLatency",
            new ExportedMetric(
                    "grove.raft.log.segment.load", "Time to read a log segment, at startup or for a slow member"),
            "leader_election.electionTime",
            new ExportedMetric("grove.raft.election.duration", "Time this member spent as a candidate"));

    private static final Map<String, ExportedMetric> COUNTERS = Map.of(
            "leader_election.electionCount",
            new ExportedMetric("grove.raft.elections", "Completed elections in which this member was a candidate"),
            "leader_election.timeoutCount",
            new ExportedMetric("grove.raft.election.timeouts", "Election timeouts on this member"),
            "log_worker.cacheMissCount",
            new ExportedMetric("grove.raft.log.cache.misses", "Log entries read from disk for lagging members"));

    private static final Map<String, ExportedMetric> GAUGES = Map.of(
            "log_worker.workerQueueSize",
            new ExportedMetric("grove.raft.log.unsynced.entries", "Log entries written but not yet synced to disk"),
            "log_worker.dataQueueSize",
            new ExportedMetric("grove.raft.log.queued.tasks", "Log operations queued for the log writer"));

    private final MetricRegistryInfo info;
    private final RatisMeters.@Nullable Member member;
    private final Map<String, Meter> meters = new ConcurrentHashMap<>();

    /** If {@code member} is null, all metrics are dropped. */
    RatisMeterBridge(MetricRegistryInfo info, RatisMeters.@Nullable Member member) {
        this.info = info;
        this.member = member;
    }

    private record ExportedMetric(String name, String meaning) {}

    @Override
    public Timekeeper timer(String name) {
        if (member != null && key(name).equals("log_worker.flushTime")) {
            // Uses the end of the flush timer as a notification of each log sync, because Ratis has no other public
            // callback after its flush index has moved.
            Timekeeper.Context synced = () -> {
                member.synced().run();
                return 0;
            };
            return () -> synced;
        }
        ExportedMetric chosen = TIMERS.get(key(name));
        if (chosen == null || member == null) {
            return NO_TIMER;
        }
        Timer timer = Timer.builder(chosen.name())
                .description(chosen.meaning())
                .serviceLevelObjectives(DISK_BUCKETS)
                .register(member.meters());
        meters.put(name, timer);
        Clock clock = member.meters().config().clock();
        return () -> {
            long startNs = clock.monotonicTime();
            return () -> {
                long tookNs = clock.monotonicTime() - startNs;
                timer.record(tookNs, TimeUnit.NANOSECONDS);
                return tookNs;
            };
        };
    }

    @Override
    public LongCounter counter(String name) {
        // Ratis has no other public callback before it writes an entry to the log file.
        boolean countsEntries = key(name).equals("log_worker.appendEntryCount");
        Count count = new Count(member != null && countsEntries ? member.beforeEntry() : () -> {});
        ExportedMetric chosen = COUNTERS.get(key(name));
        if (chosen != null && member != null) {
            meters.put(
                    name,
                    FunctionCounter.builder(chosen.name(), count, Count::getCount)
                            .description(chosen.meaning())
                            .register(member.meters()));
        }
        return count;
    }

    @Override
    public <T> void gauge(String name, Supplier<Supplier<T>> gaugeSupplier) {
        ExportedMetric chosen = GAUGES.get(key(name));
        if (chosen != null && member != null) {
            // Micrometer would keep an earlier gauge of this name.
            remove(name);
            Supplier<T> value = gaugeSupplier.get();
            meters.put(
                    name,
                    Gauge.builder(chosen.name(), () -> value.get() instanceof Number number ? number : Double.NaN)
                            .description(chosen.meaning())
                            .register(member.meters()));
        }
    }

    @Override
    public boolean remove(String name) {
        Meter meter = meters.remove(name);
        if (meter != null && member != null) {
            member.meters().remove(meter);
        }
        return meter != null;
    }

    @Override
    public MetricRegistryInfo getMetricRegistryInfo() {
        return info;
    }

    /** Removes this registry's meters from Micrometer, because their role has ended or their server has closed. */
    void close() {
        List.copyOf(meters.keySet()).forEach(this::remove);
    }

    /**
     * The key omits Ratis's application name. Ratis's second application has a component of the same name, but Grove
     * uses none of its metrics.
     */
    private String key(String name) {
        return info.getMetricsComponentName() + "." + name;
    }

    private static final class Count implements LongCounter {
        private final LongAdder adder = new LongAdder();
        private final Runnable onIncrement;

        Count(Runnable onIncrement) {
            this.onIncrement = onIncrement;
        }

        @Override
        public void inc(long n) {
            onIncrement.run();
            adder.add(n);
        }

        @Override
        public void dec(long n) {
            adder.add(-n);
        }

        @Override
        public long getCount() {
            return adder.sum();
        }
    }
}
