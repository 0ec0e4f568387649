package io.grove.server.session;

import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory of all outboxes of a member. Events that several outboxes share are counted once.
 *
 * <p>Memory stays in use only behind a client that does not take it, so only such <em>blocked</em> outboxes are ended
 * when the limit is exceeded. Everything else is about to be sent, and its sources wait for that: reads until they
 * {@linkplain #hasRoomFor fit}, and writes because of the {@link Backlogs}.
 *
 * <p>Thread-safe. Its lock may be taken under an outbox's lock, never the reverse.
 */
public final class OutboxBudget {
    /** Above this part of the limit, a stream may queue only one large response at a time. */
    private static final int CROWDED_PART = 8;

    /** An eviction frees this part of the limit, so that the outboxes are not sorted again for each frame. */
    private static final int FREED_PART = 8;

    private final long bytesMax;
    private final Ticker ticker;
    private final Scheduler scheduler;
    private final Backlogs backlogs = new Backlogs();
    private final AtomicLong total = new AtomicLong();
    /** The part of the total that is neither shared nor in a blocked outbox. */
    private final AtomicLong sendable = new AtomicLong();

    private final AtomicBoolean isEvicting = new AtomicBoolean();
    /** Guarded by this object. */
    private final Set<SessionOutbox> blocked = new LinkedHashSet<>();

    private volatile SendBuffers network = SendBuffers.UNLIMITED;

    private record Candidate(SessionOutbox outbox, boolean isStalled, long bytes) {}

    /** Creates a budget with this limit in bytes. */
    public OutboxBudget(long bytesMax, Ticker ticker, Scheduler scheduler) {
        this.bytesMax = bytesMax;
        this.ticker = ticker;
        this.scheduler = scheduler;
    }

    /** Makes reads also wait for the buffers into which the outboxes are drained. */
    public void follow(SendBuffers buffers) {
        network = buffers;
    }

    /** The outboxes that events have filled faster than they were sent. */
    public Backlogs backlogs() {
        return backlogs;
    }

    SendBuffers network() {
        return network;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    long nanos() {
        return ticker.nanos();
    }

    /** Records a change of the memory in use, and of its sendable part. */
    void add(long bytes, long sendableBytes) {
        if (bytes != 0) {
            total.addAndGet(bytes);
        }
        if (sendableBytes != 0) {
            sendable.addAndGet(sendableBytes);
        }
    }

    /** Records whether an outbox is blocked and holds memory. */
    synchronized void setEvictable(SessionOutbox outbox, boolean isEvictable) {
        if (isEvictable) {
            blocked.add(outbox);
        } else {
            blocked.remove(outbox);
        }
    }

    /** Whether so much is queued that streams should keep their backlogs small. */
    boolean isCrowded() {
        return total.get() > bytesMax / CROWDED_PART || network.isCrowded();
    }

    boolean isHalfFull() {
        return total.get() > bytesMax / 2;
    }

    /** Whether the limit is exceeded even without the blocked outboxes and the shared events. */
    boolean isExhausted() {
        return sendable.get() > bytesMax;
    }

    /**
     * Whether this much more would leave a quarter of the limit, if the stalled outboxes gave way. Must not be called
     * under an outbox's lock.
     */
    boolean hasSpaceFor(long bytes) {
        long excess = total.get() + bytes - (bytesMax - bytesMax / 4);
        return excess <= 0
                || excess
                        <= candidates().stream()
                                .filter(Candidate::isStalled)
                                .mapToLong(Candidate::bytes)
                                .sum();
    }

    /**
     * Whether a response of this size should be computed now. Blocked outboxes do not count, because they give way.
     *
     * @param isSlow see {@link SendBuffers#makeRoom}
     */
    boolean hasRoomFor(long bytes, boolean isSlow) {
        long ahead = sendable.get();
        return ahead + Math.min(bytes, bytesMax / 4) <= bytesMax / 2 && network.makeRoom(ahead + bytes, isSlow);
    }

    /**
     * Ends blocked outboxes if the limit is exceeded: first those whose clients have stopped reading, and the largest
     * first. Must not be called under an outbox's lock.
     */
    void enforce() {
        if (total.get() <= bytesMax || !isEvicting.compareAndSet(false, true)) {
            return;
        }
        try {
            for (Candidate next : candidates()) {
                if (total.get() <= bytesMax - bytesMax / FREED_PART) {
                    return;
                }
                next.outbox().evict("all clients together may have " + bytesMax + " bytes queued");
            }
        } finally {
            isEvicting.set(false);
        }
    }

    private List<Candidate> candidates() {
        List<SessionOutbox> outboxes;
        synchronized (this) {
            outboxes = List.copyOf(blocked);
        }
        List<Candidate> candidates = new ArrayList<>();
        for (SessionOutbox outbox : outboxes) {
            candidates.add(new Candidate(outbox, outbox.isStalled(), outbox.bytes()));
        }
        candidates.sort(Comparator.comparing(Candidate::isStalled)
                .thenComparingLong(Candidate::bytes)
                .reversed());
        return candidates;
    }

    /** The estimated memory of all outboxes. */
    public long bytes() {
        return total.get();
    }
}
