package io.grove.server.session;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link OutboxBudget} knows of one outbox: the memory that it holds, and whether its client keeps up. Guarded
 * by the outbox's lock.
 */
final class OutboxAccount {
    /** A backlog slows writers for at most this long. A client that has not caught up by then is too slow. */
    private static final long CATCH_UP_MS = 10_000;

    private final OutboxBudget budget;
    private final SessionOutbox outbox;

    /** The memory that belongs to this outbox alone. */
    private long ownBytes;
    /** Since when the transport has been full; null while it is not. */
    private @Nullable Long blockedNanos;
    /** When events first made a backlog since the outbox was last empty; null if they have not. */
    private @Nullable Long behindNanos;

    private boolean hasStalled;
    private boolean isEvictable;
    private boolean isDrainAwaited;

    OutboxAccount(OutboxBudget budget, SessionOutbox outbox) {
        this.budget = budget;
        this.outbox = outbox;
    }

    /** Records more memory in use, or less if the amounts are negative. */
    void charge(long own, long shared) {
        ownBytes += own;
        budget.add(own + shared, isBlocked() ? 0 : own);
        updateEvictable();
    }

    long ownBytes() {
        return ownBytes;
    }

    /** The transport takes nothing for now. */
    void block() {
        if (!isBlocked()) {
            blockedNanos = budget.nanos();
            budget.add(0, -ownBytes);
            updateEvictable();
        }
    }

    /** The transport has taken data. */
    void unblock() {
        if (isBlocked()) {
            hasStalled |= isStalled();
            blockedNanos = null;
            budget.add(0, ownBytes);
            updateEvictable();
        }
    }

    private void updateEvictable() {
        boolean isNowEvictable = isBlocked() && ownBytes > 0;
        if (isNowEvictable != isEvictable) {
            isEvictable = isNowEvictable;
            budget.setEvictable(outbox, isNowEvictable);
        }
    }

    boolean isBlocked() {
        return blockedNanos != null;
    }

    /** Whether the transport has taken no frame for {@link SessionOutbox#STALL_MS}. */
    boolean isStalled() {
        return blockedNanos != null && ageMs(blockedNanos) >= SessionOutbox.STALL_MS;
    }

    /** Whether the client has ever continued after a stall. */
    boolean isSlow() {
        return hasStalled;
    }

    /**
     * Events of this size were added to a backlog. Slows their writes, unless the client has stopped reading or cannot
     * catch up.
     *
     * @param canDrain whether the first frame of the backlog is ready to be sent
     */
    void backlogGrown(long size, boolean canDrain) {
        if (behindNanos == null) {
            behindNanos = budget.nanos();
        }
        if (!isStalled() && ageMs(behindNanos) < CATCH_UP_MS) {
            budget.backlogs().grown(size);
        }
        if (canDrain && !isBlocked() && !isDrainAwaited) {
            isDrainAwaited = true;
            budget.backlogs().awaitsDrain(outbox);
        }
    }

    /** The endpoint has sent all that it can send for now. */
    void drained(boolean isEmpty) {
        if (isDrainAwaited) {
            isDrainAwaited = false;
            budget.backlogs().drained(outbox);
        }
        if (isEmpty) {
            behindNanos = null;
        }
    }

    private long ageMs(long sinceNanos) {
        return TimeUnit.NANOSECONDS.toMillis(budget.nanos() - sinceNanos);
    }
}
