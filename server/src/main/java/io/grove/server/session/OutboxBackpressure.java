package io.grove.server.session;

import static io.grove.server.session.SessionOutbox.SMALL_BYTES;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether a response should wait before it is added to a {@link SessionOutbox}, so that a client that reads
 * slowly is slowed down instead of disconnected. Thread-safe; it uses the lock of its outbox.
 */
public final class OutboxBackpressure {
    /** A backlog of this size keeps the network busy, so further reads and writes can wait. */
    private static final long BACKLOG_BYTES = 2 << 20;
    /**
     * Further reads wait once this many responses are still being computed. It is a count, because their size is
     * unknown.
     */
    private static final int BACKLOG_AWAITED = 4;

    private final SessionOutbox outbox;
    private final OutboxLimits limits;
    private final OutboxBudget budget;
    private final OutboxAccount account;
    private final OutboxQueue queue;
    private volatile @Nullable Runnable onProgress;

    OutboxBackpressure(
            SessionOutbox outbox, OutboxLimits limits, OutboxBudget budget, OutboxAccount account, OutboxQueue queue) {
        this.outbox = outbox;
        this.limits = limits;
        this.budget = budget;
        this.account = account;
        this.queue = queue;
    }

    /** Whether the outboxes of all clients hold so much that a small backlog may be too large. Needs no lock. */
    public boolean isCrowded() {
        return budget.isCrowded();
    }

    /**
     * Whether responses of this total size should wait. While the budget is crowded, a stream gets a large response
     * only when its client has taken the previous one, so a client that does not read holds requests and not responses.
     */
    public boolean shouldWait(long size) {
        synchronized (outbox) {
            if (outbox.isEnded()) {
                return false;
            }
            if (queue.bytes() >= backlogBytes() || outbox.awaited() >= BACKLOG_AWAITED) {
                return true;
            }
            if (queue.bytes() + size <= SMALL_BYTES || !isCrowded()) {
                return false;
            }
            return queue.bytes() > SMALL_BYTES || outbox.awaited() > 0 || !canSend(size);
        }
    }

    /** Like {@link #shouldWait(long)}, for the response of a reserved position. */
    public boolean shouldWait(SessionOutbox.Slot slot, long size) {
        synchronized (outbox) {
            return size > SMALL_BYTES && isCrowded() && (!outbox.isNext(slot) || !canSend(size));
        }
    }

    /** Whether a large response would be sent at once, if nothing were queued before it. */
    private boolean canSend(long size) {
        boolean isSendingLarge = queue.takenBytes() > SMALL_BYTES;
        return !isSendingLarge && !account.isBlocked() && budget.hasRoomFor(size, account.isSlow());
    }

    /** Whether an optional frame of this size, which cannot wait, would leave space for the frames that are needed. */
    public boolean hasSpaceFor(long size) {
        return outbox.bytes() + size <= limits.bytesMax() - limits.bytesMax() / 4
                && (size <= SMALL_BYTES || budget.hasSpaceFor(size));
    }

    /** The queued size at which responses {@linkplain #shouldWait(long) should wait}. */
    public long backlogBytes() {
        return Math.min(BACKLOG_BYTES, limits.bytesMax() / 4);
    }

    /**
     * Records that a read waits, and runs a task once when the transport next takes data. The task runs under the lock,
     * so it must only schedule.
     */
    public void onProgress(Runnable task) {
        synchronized (outbox) {
            onProgress = task;
        }
    }

    /** Whether a read has had to wait since the transport last took data. Needs no lock. */
    public boolean hasWaitingRead() {
        return onProgress != null;
    }

    /** The transport has taken data. Called under the lock. */
    void progressed() {
        Runnable task = onProgress;
        if (task != null) {
            onProgress = null;
            task.run();
        }
    }
}
