package io.grove.server.metrics;

import io.grove.server.request.Operation;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * This member's load during the last hour, for charts without Prometheus. Uses the same meters as Prometheus.
 * Thread-safe.
 */
public final class LoadHistory {
    /** Time between two points. */
    public static final long PERIOD_MS = 10_000;

    private static final int POINTS = 360;
    private static final double QUANTILE = 0.99;

    private final MeterRegistry meters;
    private final RecentEvents gauges;

    // Guarded by this object.
    private final Deque<Point> points = new ArrayDeque<>();
    private Counts before = new Counts(0, 0, 0, Map.of());

    /**
     * The load during one interval.
     * @param writes writes per second
     * @param reads reads per second
     * @param latencyMs the 99th percentile latency, estimated from the histogram; NaN if there were no requests
     * @param connections session streams
     * @param lag committed log entries that were not applied yet
     */
    public record Point(double writes, double reads, double latencyMs, double connections, double lag) {}

    /** Request counts since startup, with a cumulative latency histogram in milliseconds. */
    private record Counts(long nanos, long writes, long reads, Map<Double, Double> byMs) {}

    LoadHistory(MeterRegistry meters, RecentEvents gauges) {
        this.meters = meters;
        this.gauges = gauges;
    }

    /** Starts counting. */
    public synchronized void start(long nanos) {
        before = counts(nanos);
    }

    /** Adds a point. Call every {@link #PERIOD_MS}. */
    public synchronized void sample(long nanos) {
        Counts now = counts(nanos);
        double seconds = Math.max(1, now.nanos() - before.nanos()) / 1e9;
        if (points.size() == POINTS) {
            points.removeFirst();
        }
        points.addLast(new Point(
                (now.writes() - before.writes()) / seconds,
                (now.reads() - before.reads()) / seconds,
                latency(before.byMs(), now),
                gauges.gauge(ServerMeter.SESSION_STREAMS.meterName(), 0),
                gauges.gauge(ServerMeter.APPLY_LAG.meterName(), 0)));
        before = now;
    }

    /** The points, oldest first. */
    public synchronized List<Point> points() {
        return List.copyOf(points);
    }

    private Counts counts(long nanos) {
        long writes = 0;
        long reads = 0;
        Map<Double, Double> byMs = new TreeMap<>();
        for (Timer timer : meters.find(ServerMeter.REQUESTS.meterName()).timers()) {
            Operation operation = Operation.ofLabel(timer.getId().getTag("operation"));
            if (operation.changesTree() || operation.isRead()) {
                writes += operation.changesTree() ? timer.count() : 0;
                reads += operation.changesTree() ? 0 : timer.count();
                for (CountAtBucket bucket : timer.takeSnapshot().histogramCounts()) {
                    byMs.merge(bucket.bucket(TimeUnit.MILLISECONDS), bucket.count(), Double::sum);
                }
            }
        }
        return new Counts(nanos, writes, reads, byMs);
    }

    /** Estimates the quantile as Prometheus does, by linear interpolation within its bucket. */
    private static double latency(Map<Double, Double> earlier, Counts now) {
        TreeMap<Double, Double> buckets = new TreeMap<>(now.byMs());
        buckets.replaceAll((ms, count) -> count - earlier.getOrDefault(ms, 0.0));
        double wanted = buckets.isEmpty() ? 0 : QUANTILE * buckets.lastEntry().getValue();
        double fromMs = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : buckets.entrySet()) {
            if (wanted > 0 && bucket.getValue() >= wanted) {
                return fromMs + (bucket.getKey() - fromMs) * (wanted - below) / (bucket.getValue() - below);
            }
            fromMs = bucket.getKey();
            below = bucket.getValue();
        }
        return Double.NaN;
    }
}
