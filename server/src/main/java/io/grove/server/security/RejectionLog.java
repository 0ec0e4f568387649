package io.grove.server.security;

import io.grove.server.time.Ticker;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why connections or passwords were rejected. Each reason for each address is logged immediately, and then with
 * exponential backoff, so that peers cannot fill the log. Thread-safe.
 */
public final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final int REASONS_MAX = 100;
    private static final int REASON_CHARS_MAX = 500;
    private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(10);

    private final Ticker ticker;
    private final Map<String, Silence> silences = new HashMap<>();

    /** The interval after a log line in which repetitions are suppressed. */
    private static final class Silence {
        private long begin;
        private long length;
        private int count;
    }

    public RejectionLog(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Logs an event with the address or host of the other side, and the reason, unless it did so recently. */
    public void log(String event, Object other, String reason) {
        // Replace control characters and quotes, because the reason may quote arbitrary text from a peer's certificate.
        String line = reason.replaceAll("[\\p{Cntrl}\"]", "?");
        String shown = line.substring(0, Math.min(REASON_CHARS_MAX, line.length()));
        int before = suppressedCount(event + other + shown);
        if (before >= 0) {
            LOG.warn("event={} peer={} reason=\"{}\" not_logged_before={}", event, other, shown, before);
        }
    }

    /** The number of suppressed occurrences since the last log line; -1 if this occurrence should be suppressed too. */
    public synchronized int suppressedCount(String what) {
        long now = ticker.nanos();
        if (silences.size() >= REASONS_MAX) {
            silences.values().removeIf(silence -> now - silence.begin > LONGEST_NS);
        }
        // Once the map is full, all new messages share one suppression interval.
        String key = silences.size() >= REASONS_MAX && !silences.containsKey(what) ? "" : what;
        Silence silence = silences.computeIfAbsent(key, first -> new Silence());
        long passed = now - silence.begin;
        if (passed < silence.length) {
            silence.count++;
            return -1;
        }
        boolean isOver = silence.length == 0 || passed > 2 * LONGEST_NS;
        silence.length = isOver ? FIRST_NS : Math.min(LONGEST_NS, 2 * silence.length);
        silence.begin = now;
        int count = silence.count;
        silence.count = 0;
        return count;
    }

    /** An address without the port, which differs for each connection. */
    public static Object host(SocketAddress address) {
        return address instanceof InetSocketAddress known && known.getAddress() != null
                ? known.getAddress().getHostAddress()
                : address;
    }
}
