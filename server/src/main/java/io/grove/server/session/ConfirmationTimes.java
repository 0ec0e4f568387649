package io.grove.server.session;

/**
 * The timing of activity reports and of the leader's confirmations, derived from the tick. A confirmation usually takes
 * up to two ticks: a heartbeat waits for the next report, and the report for the leader's next heartbeats to its
 * followers.
 *
 * @param tickMs how often a member reports
 */
public record ConfirmationTimes(long tickMs) {
    /**
     * The time between two urgent activity reports, and between the Raft heartbeats that confirm them. It limits the
     * rate of both.
     */
    public static final long URGENT_MS = 20;

    private static final long LIMIT_MIN_MS = 750;

    /** A short session reserves this time for reconnecting, which is no faster for a shorter timeout. */
    private static final long RECONNECT_MS = 2_000;

    /** A ZooKeeper follower that loses its leader closes all connections after this time: 5 ticks of 2 s by default. */
    private static final long SYNC_LIMIT_MS = 10_000;

    /** The age at which an unconfirmed report indicates a failure. */
    public long overdueMs() {
        return Math.max(LIMIT_MIN_MS, 3 * tickMs);
    }

    /**
     * How long a client waits for the confirmation of a heartbeat. A member cannot tell a short outage of the majority
     * from its own partition, so this is the longest wait after which a lock holder can still try a silent member, and
     * reach a working one, before only a fifth of its lease is left.
     */
    public long limitMs(long timeoutMs) {
        long longestMs = Math.min(timeoutMs * 3 / 10, timeoutMs / 2 - RECONNECT_MS);
        return Math.max(overdueMs(), Math.max(timeoutMs / 5, longestMs));
    }

    /**
     * Whether a member gives up a client whose heartbeat has waited this long for its confirmation. While other
     * confirmations keep arriving, the member is not cut off but behind a slow link, and the client may wait for half
     * of its timeout.
     *
     * @param silentMs the time since the last confirmation. In a partition, that is at most the usual delay of a
     *     confirmation less than {@code waitedMs}
     */
    public boolean isLate(long timeoutMs, long waitedMs, long silentMs) {
        long limitMs = limitMs(timeoutMs);
        return waitedMs >= limitMs && (silentMs >= limitMs - 2 * tickMs || waitedMs >= timeoutMs / 2);
    }

    /**
     * Whether a member that has had no confirmation for this long disconnects its ZooKeeper clients. Curator reports a
     * session as lost one timeout after the disconnect, so any later disconnect would prolong an overlap of leaders.
     */
    public boolean isBeyondSyncLimit(long silentMs) {
        return silentMs >= Math.max(overdueMs(), SYNC_LIMIT_MS - tickMs);
    }

    /** Whether a client's last frame is too old to renew its session in further reports (DEAD_SESSIONS_EXPIRE). */
    public boolean isOutdated(long timeoutMs, long frameAgeMs) {
        return frameAgeMs >= Math.max(overdueMs(), timeoutMs / 2);
    }

    /**
     * Whether a session's timeout is so short that its heartbeat cannot wait the usual two ticks for a response: kazoo
     * waits for as little as a sixth of 2 s.
     */
    public boolean isUrgent(long timeoutMs) {
        return timeoutMs < 16 * tickMs;
    }

    /** The time between two heartbeats of the leader to a follower while a report waits for the majority. */
    public long spacingMs(ActivityReport report) {
        return report.isUrgent() ? URGENT_MS : Math.max(URGENT_MS, tickMs * 4 / 5);
    }
}
