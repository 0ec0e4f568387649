package io.grove.comparison;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** How long writes take while a member writes a snapshot, and how long otherwise. Thread-safe. */
final class WriteDelays {
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Histogram duringSnapshots = new ConcurrentHistogram(LONGEST_NANOS, 3);
    private final Histogram otherwise = new ConcurrentHistogram(LONGEST_NANOS, 3);
    private volatile boolean isSnapshot;
    private volatile boolean isOver;

    /** Makes a client write sequentially, until {@code end()} is called or a write fails. */
    void keepWriting(LoadClient client, String key) {
        boolean wasSnapshot = isSnapshot;
        long begun = WriteClock.CLOCK.nanos();
        var _ = client.set(key, ComparedWorkload.VALUE).thenAccept(written -> {
            Histogram histogram = wasSnapshot || isSnapshot ? duringSnapshots : otherwise;
            histogram.recordValue(Math.min(WriteClock.CLOCK.nanos() - begun, LONGEST_NANOS));
            if (!isOver) {
                keepWriting(client, key);
            }
        });
    }

    /** Records whether a member is currently writing a snapshot. */
    void snapshot(boolean isWritten) {
        isSnapshot = isWritten;
    }

    void end() {
        isOver = true;
    }

    /** The p99 write latency in milliseconds; 0 if there were no writes. */
    double p99Ms(boolean ofSnapshots) {
        return (ofSnapshots ? duringSnapshots : otherwise).getValueAtPercentile(99) / 1e6;
    }
}
