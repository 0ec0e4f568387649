package io.grove.server.watch;

import io.grove.server.shares.Owner;

/**
 * Limits how much of the history is searched for the watches of one stream. A search runs under the state lock, and one
 * client may resume very many watches, or very many clients may reconnect together. Beyond the limit watches get
 * RESYNC, which is always correct, and cheap. Each change that is recorded meanwhile allows the search of one more.
 * Guarded by the state lock.
 */
public final class ReplayBudget {
    /**
     * The number of changes that one stream may search at first. That takes some tens of milliseconds, in many short
     * steps.
     */
    public static final long CHANGES_MAX = 1_000_000;

    private final ChangeHistory history;
    private final ReplayRateLimiter limiter;
    private final long changesMax;
    private final long recordedAtFirst;
    private long used;

    /**
     * An unused budget.
     *
     * @param limiter the common limit of all streams
     * @param changesMax number of changes that may be searched without waiting for new ones
     */
    public ReplayBudget(ChangeHistory history, ReplayRateLimiter limiter, long changesMax) {
        this.limiter = limiter;
        this.history = history;
        this.changesMax = changesMax;
        this.recordedAtFirst = history.recorded();
    }

    /** Takes the cost of resuming a watch from a zxid; takes nothing and returns false when too little is left. */
    public boolean take(Owner owner, long fromZxid, Watch watch) {
        return take(owner, history.changesAfter(fromZxid, watch));
    }

    /** Returns the cost of the changes after a zxid at which the last search, that of this watch, has stopped. */
    public void stoppedAt(long zxid, Watch watch) {
        long unread = history.changesAfter(zxid, watch);
        used -= unread;
        limiter.giveBack(unread);
    }

    /** Takes the cost of reading this many changes; takes nothing and returns false when too little is left. */
    public boolean take(Owner owner, long cost) {
        if (used + cost > changesMax + history.recorded() - recordedAtFirst || !limiter.take(owner, cost)) {
            return false;
        }
        used += cost;
        return true;
    }
}
