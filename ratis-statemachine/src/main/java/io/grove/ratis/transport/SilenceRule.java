package io.grove.ratis.transport;

import io.grove.replication.StalledException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only time limit on an open connection for entries, snapshots or forwarded requests: it is replaced when the other
 * member is silent on it for too long. That member sends {@link Receipts} while data arrives or waits for its disk, so
 * the size of a transfer and the speed of the link do not matter. {@link SilenceTimer} applies the rule. Thread-safe.
 */
public final class SilenceRule {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceRule.class);

    private static final long WARNING_INTERVAL_MS = 10_000;

    private final int limitMs;
    private volatile int factor = 1;
    private final AtomicLong replacements = new AtomicLong();
    private final Map<RaftPeerId, Timestamp> warnings = new ConcurrentHashMap<>();

    /** Takes the silence limit. */
    public SilenceRule(int limitMs) {
        this.limitMs = limitMs;
    }

    /**
     * Multiplies the silence limit by this factor from now on, because members that have just started respond slowly.
     */
    public void stretch(int newFactor) {
        factor = newFactor;
    }

    /** The silence limit before any {@link #stretch}, which is the shortest that the other member has to expect. */
    int shortestLimitMs() {
        return limitMs;
    }

    long limitMs() {
        return (long) factor * limitMs;
    }

    /** Counts and logs a silent connection, and returns the exception that ends it. */
    StalledException stalled(RaftPeerId peer, long silentMs) {
        replacements.incrementAndGet();
        Timestamp warned = warnings.get(peer);
        if (warned == null || warned.elapsedTimeMs() >= WARNING_INTERVAL_MS) {
            warnings.put(peer, Timestamp.currentTime());
            LOG.warn("event=peer_unresponsive peer={} silent_ms={}: reconnecting", peer, silentMs);
        }
        return new StalledException(silentMs);
    }

    /** The number of connections that were replaced because they were silent. */
    public long replacements() {
        return replacements.get();
    }
}
