package io.grove.ratis;

import io.grove.ratis.folder.RatisSettings;
import io.grove.ratis.transport.Majority;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a leadership that has lost its majority. Ratis does that after one election timeout, but not while it fills a
 * new member, which can take hours. Then this class does it, after two. One thread calls {@link #tick}, several times a
 * second.
 */
final class StepDownMonitor {
    // Operators know the logger by this name.
    private static final Logger LOG = LoggerFactory.getLogger("io.grove.ratis.StepDownWatch");

    private final RaftServer.Division division;
    private final Majority majority;
    private final RatisMembership membership;
    private final RatisSettings.Timing timing;
    private long watchedTerm = -1;
    private long watchedSinceNanos;

    StepDownMonitor(
            RaftServer.Division division, Majority majority, RatisMembership membership, RatisSettings.Timing timing) {
        this.division = division;
        this.majority = majority;
        this.membership = membership;
        this.timing = timing;
    }

    void tick() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        if (!info.isLeader() || !membership.isChanging()) {
            return;
        }
        long nowNanos = Timestamp.currentTimeNanos();
        // Not the configured timeout: it is longer after a slow start.
        long limitMs = 2L * division.properties().maxRpcTimeoutMs();
        long sinceNanos = nowNanos - TimeUnit.MILLISECONDS.toNanos(limitMs);
        if (term != watchedTerm) {
            watchedTerm = term;
            watchedSinceNanos = nowNanos;
        } else if (sinceNanos - watchedSinceNanos > 0 && !majority.hasAnswered(division, term, sinceNanos)) {
            LOG.warn("event=majority_lost term={} silent_ms={}: stepping down", term, limitMs);
            watchedSinceNanos = nowNanos;
            CompletableFuture<Void> unused = membership.stepDown(timing.requestTimeoutMs());
        }
    }
}
