package io.grove.ratis.transport;

import io.grove.ratis.transport.FollowerStatus.Delivery;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.replication.LinkFailures;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;

/**
 * Tracks whether entries and snapshots reach one follower. Replies to heartbeats do not count, because a link may carry
 * only small packets. The leader's thread for that follower records the events; any thread may read the
 * {@link #status}.
 */
final class FollowerProgress {
    private final FollowerInfo follower;
    private final SilenceRule silence;
    private final LinkFailures failures;
    private volatile Timestamp advanced = Timestamp.currentTime();
    private volatile Timestamp acknowledged = advanced;
    private volatile Timestamp polled = advanced;
    private boolean hasReceipt;

    FollowerProgress(FollowerInfo follower, SilenceRule silence) {
        this.follower = follower;
        this.silence = silence;
        this.failures = new LinkFailures(Timestamp::currentTimeNanos, silence::limitMs);
    }

    void connected() {
        failures.opened();
        hasReceipt = false;
    }

    /** Records a failed connection, and returns the number of consecutive ones. */
    int failed() {
        failures.failed();
        return failures.count();
    }

    /** Records that the leader's thread for this follower has checked its connection and found no failure. */
    void polled() {
        polled = Timestamp.currentTime();
    }

    /** Records a reply to entries or to a snapshot chunk, or to a heartbeat while the follower is up to date. */
    void acknowledged() {
        acknowledged = Timestamp.currentTime();
        advanced = acknowledged;
        failures.reset();
    }

    /**
     * Records the follower's report that data is arriving, or that a request is waiting for its disk. That keeps the
     * leader from stepping down, but has no term, so it never confirms leadership to a {@link Majority}.
     */
    void received(Receipt receipt) {
        if (receipt == Receipt.RECEIVING) {
            advanced = Timestamp.currentTime();
        }
        // Each connection begins with a receipt, even if the follower then rejects every request.
        if (hasReceipt || receipt == Receipt.RECEIVING) {
            follower.updateLastRpcResponseTime();
        }
        hasReceipt = true;
    }

    /** The time since the last acknowledgement if the link is broken; otherwise 0. */
    long blockedMs() {
        return failures.isBroken() ? acknowledged.elapsedTimeMs() : 0;
    }

    long stalledMs() {
        return advanced.elapsedTimeMs();
    }

    FollowerStatus status() {
        return new FollowerStatus(
                follower.getMatchIndex(), follower.getLastRpcResponseTime().elapsedTimeMs(), delivery());
    }

    private Delivery delivery() {
        long recentMs = 2 * silence.limitMs();
        if (failures.isBroken()
                || polled.elapsedTimeMs() > recentMs
                || follower.getLastRpcResponseTime().elapsedTimeMs() > recentMs) {
            return Delivery.BLOCKED;
        }
        return advanced.elapsedTimeMs() <= recentMs ? Delivery.ADVANCING : Delivery.WAITING;
    }
}
