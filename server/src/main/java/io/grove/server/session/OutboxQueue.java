package io.grove.server.session;

import io.grove.server.session.SessionOutbox.Slot;
import io.grove.server.watch.EventBatch;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one outbox, and the memory that they hold. Each entry is a {@link Slot}, or an {@link EventBatch} that
 * other outboxes may hold too. Guarded by the outbox's lock.
 */
final class OutboxQueue {
    /** A queue that has held this many frames is replaced when it is empty, because it never shrinks. */
    private static final int LARGE_QUEUE = 256;

    private final OutboxAccount account;
    private ArrayDeque<Object> entries = new ArrayDeque<>();
    private boolean isLarge;

    /** The size of the waiting frames as messages. */
    private long bytes;
    /** The largest response, while it waits. */
    private @Nullable Slot largest;
    /** The last taken entry: the transport holds it until it polls the next one. */
    private @Nullable Object taken;

    OutboxQueue(OutboxAccount account) {
        this.account = account;
    }

    /** Adds a position at the end, whose frame has this size so far. */
    void add(Slot slot, long size) {
        enqueue(slot);
        filled(slot, size);
    }

    /** Adds shared events at the end. */
    void add(EventBatch batch) {
        enqueue(batch);
        bytes += messageBytes(batch);
        account.charge(SessionOutbox.REFERENCE_BYTES, batch.retain());
    }

    private void enqueue(Object entry) {
        entries.addLast(entry);
        isLarge |= entries.size() > LARGE_QUEUE;
    }

    /** A position that was empty has received a frame of this size. */
    void filled(Slot slot, long size) {
        if (slot.isResponse() && size > largestBytes()) {
            largest = slot;
        }
        slot.bytes = size;
        bytes += size;
        account.charge(size, 0);
    }

    int size() {
        return entries.size();
    }

    long bytes() {
        return bytes;
    }

    long largestBytes() {
        return largest == null ? 0 : largest.bytes;
    }

    boolean isFirst(Slot slot) {
        return entries.peekFirst() == slot;
    }

    /** Whether the first entry exists and has its frame. */
    boolean isFirstReady() {
        Object first = entries.peekFirst();
        return first != null && (!(first instanceof Slot slot) || slot.frame != null);
    }

    /** The first frame; null if there is none, or it is still missing. */
    @Nullable OutboundFrame first() {
        return frameOf(entries.peekFirst());
    }

    /** The last frame; null if there is none, or it is still missing. */
    @Nullable OutboundFrame last() {
        return frameOf(entries.peekLast());
    }

    /** The size of the first entry, which must exist. */
    long firstBytes() {
        return messageBytes(entries.getFirst());
    }

    /** Removes the first entry, which stays charged until {@link #releaseTaken}. */
    void take() {
        Object first = entries.removeFirst();
        taken = first;
        bytes -= messageBytes(first);
        largest = first == largest ? null : largest;
    }

    /** The size of the entry that the transport holds; 0 if it holds none. */
    long takenBytes() {
        return taken == null ? 0 : messageBytes(taken);
    }

    void releaseTaken() {
        release(taken);
        taken = null;
    }

    /** Drops all entries, including the taken one. */
    void clear() {
        entries.forEach(this::release);
        entries.clear();
        releaseTaken();
        bytes = 0;
        largest = null;
    }

    /** Frees the capacity of a queue that was large and is empty now. */
    void shrink() {
        if (isLarge && entries.isEmpty()) {
            entries = new ArrayDeque<>();
            isLarge = false;
        }
    }

    static long messageBytes(Object entry) {
        return entry instanceof EventBatch batch
                ? SessionOutbox.FRAME_OVERHEAD_BYTES + batch.messageBytes()
                : ((Slot) entry).bytes;
    }

    private static @Nullable OutboundFrame frameOf(@Nullable Object entry) {
        if (entry instanceof EventBatch batch) {
            return new OutboundFrame.Events(batch.zxid(), false, batch.events());
        }
        return entry instanceof Slot slot ? slot.frame : null;
    }

    private void release(@Nullable Object entry) {
        if (entry instanceof EventBatch batch) {
            account.charge(-SessionOutbox.REFERENCE_BYTES, -batch.release());
        } else if (entry instanceof Slot slot) {
            slot.isDropped = true;
            account.charge(-slot.bytes, 0);
        }
    }
}
