package io.grove.client.internal.session;

import io.grove.client.GroveException;
import io.grove.client.internal.transport.Loop;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, at a limited rate, while a client has no connection, and logs how that ends. An ordinary move to another
 * member causes no warning. Used on the event loop.
 */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private static final long FIRST_MS = 3_000;

    /** One silent member can delay a client beyond {@link #FIRST_MS}, so it gets this long to try the others. */
    private static final long SEARCH_MS = 10_000;

    private static final long CHECK_MS = 1_000;
    private static final long REPEAT_MS = 30_000;

    private final String clientName;
    private final Loop loop;
    private final MemberSearch search;

    /** Null unless there is an outage. */
    private Loop.@Nullable Timer timer;

    private long sinceMs;
    private long quietUntilMs;
    private boolean hasWarned;
    private boolean isStopped;

    OutageLog(String clientName, Loop loop, MemberSearch search) {
        this.clientName = clientName;
        this.loop = loop;
        this.search = search;
        this.quietUntilMs = nowMs();
    }

    /** The client starts to connect, or has lost its connection. */
    void disconnected() {
        if (timer == null && !isStopped) {
            sinceMs = nowMs();
            timer = loop.after(Math.max(FIRST_MS, quietUntilMs - sinceMs), this::check);
        }
    }

    private void check() {
        long outageMs = nowMs() - sinceMs;
        if (outageMs < SEARCH_MS && !search.hasFailedEverywhere()) {
            timer = loop.after(CHECK_MS, this::check);
            return;
        }
        LOG.warn("event=not_connected client={} seconds={} tried=\"{}\"", clientName, outageMs / 1_000, search);
        hasWarned = true;
        quietUntilMs = nowMs() + REPEAT_MS;
        timer = loop.after(REPEAT_MS, this::check);
    }

    /** A member serves the session. */
    void connected() {
        if (hasWarned) {
            // Logged as a warning, so that everyone who saw the outage also sees its end.
            long seconds = (nowMs() - sinceMs) / 1_000;
            LOG.warn("event=connected client={} seconds={} member={}", clientName, seconds, search.current());
        }
        reset();
    }

    /** The client has closed itself, because retrying would not help. */
    void gaveUp(GroveException why) {
        LOG.warn("event=client_failed client={} error={} reason=\"{}\"", clientName, why.reason(), why.getMessage());
    }

    /** The client is closing or has ended, so it no longer needs a connection. */
    void stop() {
        isStopped = true;
        reset();
    }

    private void reset() {
        hasWarned = false;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(loop.nowNanos());
    }
}
