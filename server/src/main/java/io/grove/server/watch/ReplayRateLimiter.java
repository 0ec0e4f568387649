package io.grove.server.watch;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Usage;
import io.grove.server.time.Ticker;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket that limits history searches for all streams together, because a member also has other work when a
 * thousand clients reconnect. Unused capacity accumulates, up to a limit, and is shared by the rule of {@link Usage}: a
 * search stays charged to its owner until the bucket has refilled. Guarded by the state lock.
 */
public final class ReplayRateLimiter {
    /** Searching a change takes less than 100 ns, so this rate uses about a tenth of a thread's time. */
    private static final long CHANGES_PER_MS = 1_000;

    private static final long BURST_MAX = 2_000_000;

    private final Ticker ticker;
    private final Usage usage = new Usage();

    /** The searches that are still charged to the token bucket, oldest first. */
    private final ArrayDeque<Search> searches = new ArrayDeque<>();

    private long seenMs;

    private record Search(Owner owner, long changes) {}

    /** Starts with the full capacity. */
    public ReplayRateLimiter(Ticker ticker) {
        this.ticker = ticker;
        this.seenMs = nowMs();
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
    }

    /** Takes capacity for searching this many changes; takes nothing and returns false when too little is left. */
    boolean take(Owner owner, long changes) {
        long now = nowMs();
        refill(CHANGES_PER_MS * (now - seenMs));
        seenMs = now;
        if (changes == 0) {
            return true;
        }
        if (!usage.allows(owner, 0, changes, BURST_MAX - usage.total())) {
            return false;
        }
        searches.addLast(new Search(owner, changes));
        usage.add(owner, changes);
        return true;
    }

    /** Returns the part of the last search's capacity that it has not needed. */
    void giveBack(long changes) {
        if (changes > 0) {
            Search last = searches.removeLast();
            searches.addLast(new Search(last.owner(), last.changes() - changes));
            usage.add(last.owner(), -changes);
        }
    }

    private void refill(long changes) {
        long left = changes;
        while (left > 0 && !searches.isEmpty()) {
            Search oldest = searches.removeFirst();
            long part = Math.min(left, oldest.changes());
            usage.add(oldest.owner(), -part);
            left -= part;
            if (part < oldest.changes()) {
                searches.addFirst(new Search(oldest.owner(), oldest.changes() - part));
            }
        }
    }
}
