package io.grove.server.session;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks the outboxes that events fill faster than they are sent, so that writes can slow down. Thread-safe; no other
 * lock is taken under its lock.
 */
public final class Backlogs {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition allSent = lock.newCondition();

    /** The outboxes with a backlog that waits for this member's own threads, and not for a client. */
    private final Set<SessionOutbox> unsent = new HashSet<>();

    private volatile boolean hasUnsent;

    /** Guarded by the state lock, under which events are delivered. */
    private long growth;

    Backlogs() {}

    /** A backlog has grown by a batch of events of this size. Guarded by the state lock. */
    void grown(long messageBytes) {
        growth = Math.max(growth, messageBytes) + SessionOutbox.REFERENCE_BYTES;
    }

    /**
     * How much the last command has added to the backlogs of clients that are still reading: its largest batch, and a
     * reference for each client. Must be called once after each command. Guarded by the state lock.
     */
    public long takeGrowth() {
        long bytes = growth;
        growth = 0;
        return bytes;
    }

    /** An outbox has a backlog that its transport could take. */
    void awaitsDrain(SessionOutbox outbox) {
        lock.lock();
        try {
            unsent.add(outbox);
            hasUnsent = true;
        } finally {
            lock.unlock();
        }
    }

    /** An outbox has sent all that it can send for now. */
    void drained(SessionOutbox outbox) {
        lock.lock();
        try {
            if (unsent.remove(outbox) && unsent.isEmpty()) {
                hasUnsent = false;
                allSent.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until this member has handed its backlogs to the network, as far as their clients take them. It never waits
     * for a client. After the timeout, the remaining outboxes are not awaited again until they have been drained. Must
     * not be called under the state lock.
     */
    public void awaitDrained(long timeoutMs) throws InterruptedException {
        if (!hasUnsent) {
            return;
        }
        lock.lock();
        try {
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            while (hasUnsent && leftNanos > 0) {
                leftNanos = allSent.awaitNanos(leftNanos);
            }
            unsent.clear();
            hasUnsent = false;
        } finally {
            lock.unlock();
        }
    }
}
