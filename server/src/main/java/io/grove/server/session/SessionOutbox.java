package io.grove.server.session;

import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.watch.EventBatch;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The frames that wait to be sent on one stream, in order and with limits.
 *
 * <p>A response that takes long to compute {@linkplain #reserve gets its position} immediately, for the state that it
 * reflects, and is {@linkplain #fill added there} later. Later frames wait for it, except for heartbeat responses,
 * which promise nothing new.
 *
 * <p>OUTBOX_ZXID_ORDER: the zxids of frames never decrease, except for replayed events. A response that is older than
 * an existing frame is rejected, and the caller recomputes it from a newer state.
 *
 * <p>A client that reads too slowly fills its outbox, or holds memory that the {@link OutboxBudget} needs. Then
 * <em>all</em> waiting frames are dropped and the stream ends with OVERLOADED: the client has received a prefix without
 * gaps, reattaches, resends its pending writes, and resumes its watches from the last zxid that it has seen. Frames are
 * never dropped from the middle. The largest waiting response does not count against the outbox's own limit, so that a
 * client that keeps up never overflows because of one large response.
 *
 * <p>Thread-safe; only the locks of the budget and the send buffers are taken under its lock. The endpoint drains the
 * outbox: the stream's executor runs {@code drain} when there is something to send, which polls until null is returned
 * or the {@linkplain #transportFull transport is full}; when the transport is ready again, the endpoint restarts the
 * drain itself. The endpoint ensures that only one drain runs at a time.
 */
public final class SessionOutbox {
    /** A client that has taken nothing for this long has stopped reading. */
    public static final long STALL_MS = 500;

    /** Overhead of a frame: objects, queue entry, header. */
    static final int FRAME_OVERHEAD_BYTES = 64;

    /** The queue entry for a shared batch of events, including the queue's spare capacity. */
    static final int REFERENCE_BYTES = 8;

    private static final long OVERFLOW_RETRY_MS = 100;

    /** The size limit for the events in one frame, so that even clients that accept only 4 MiB can receive it. */
    private static final long EVENT_BYTES_MAX = 1 << 20;

    /** A backlog of this size keeps the network busy, so further reads and writes can wait. */
    private static final long BACKLOG_BYTES = 2 << 20;
    /**
     * Further reads wait once this many responses are still being computed. It is a count, because their size is
     * unknown.
     */
    private static final int BACKLOG_AWAITED = 4;
    /** A stream may always queue this much, however much is queued for others. */
    private static final long SMALL_BYTES = 16 << 10;

    /** How often a large frame asks again for room in the send buffers. */
    private static final long ROOM_RETRY_MS = 20;

    /** A queue that has held this many frames is replaced when it is empty, because it never shrinks. */
    private static final int LARGE_QUEUE = 256;

    private final OutboxLimits limits;
    private final OutboxBudget budget;
    private final OutboxAccount account;
    private final Executor executor;
    private final Runnable drain;
    private final ResponseEncoder encoder;
    private volatile String tenant = "";

    /** Each entry is a {@link Slot}, or an {@link EventBatch} that other outboxes may hold too. */
    private ArrayDeque<Object> entries = new ArrayDeque<>();

    private boolean isQueueLarge;
    /** The size of the waiting frames as messages. */
    private long bytes;
    /** The response that does not count against the limit, while it waits. */
    private @Nullable Slot largest;
    /** The last polled entry: the transport holds it until it polls the next one. */
    private @Nullable Object taken;

    private long lastZxid;
    /** The highest zxid of the polled frames. */
    private long sentZxid;
    /** The number of reserved positions that are not filled yet. */
    private int awaited;
    /** The number of heartbeat responses to send ahead of the first unfilled position. */
    private int marksAhead;

    private boolean isEnded;
    private boolean isWoken;
    private boolean isRetryScheduled;
    private volatile @Nullable Runnable onProgress;

    /** The position of one frame, which may still be missing. Guarded by its outbox. */
    public static final class Slot {
        private @Nullable OutboundFrame frame;
        private long bytes;
        private boolean isDropped;

        private Slot() {}

        private boolean isResponse() {
            return frame instanceof OutboundFrame.ResponseFrame || frame instanceof OutboundFrame.Encoded;
        }
    }

    /** Creates an empty outbox, which shares the budget with other outboxes. */
    public SessionOutbox(OutboxLimits limits, OutboxBudget budget, Executor executor, Runnable drain) {
        this(limits, budget, executor, drain, ResponseEncoder.NONE);
    }

    /** Creates an empty outbox with an {@linkplain #encode encoder} for the responses that are added later. */
    public SessionOutbox(
            OutboxLimits limits, OutboxBudget budget, Executor executor, Runnable drain, ResponseEncoder encoder) {
        this.limits = limits;
        this.budget = budget;
        this.account = new OutboxAccount(budget, this);
        this.executor = executor;
        this.drain = drain;
        this.encoder = encoder;
    }

    /**
     * Adds a frame at the end. After the last frame all others are ignored, because the client no longer reads.
     *
     * @return false if the frame is older than an existing one; it was not added
     */
    public boolean offer(OutboundFrame frame) {
        boolean wake;
        synchronized (this) {
            if (isEnded) {
                return true;
            }
            long zxid = FrameFacts.orderZxid(frame);
            if (zxid >= 0) {
                if (zxid < lastZxid) {
                    return false;
                }
                lastZxid = zxid;
            }
            wake = add(frame);
        }
        added(wake);
        return true;
    }

    /** Like {@link #offer(OutboundFrame)}, for the events of a command that was just applied. Needs the state lock. */
    public boolean offer(EventBatch batch) {
        boolean wake;
        synchronized (this) {
            if (isEnded) {
                return true;
            }
            if (batch.zxid() < lastZxid) {
                return false;
            }
            lastZxid = batch.zxid();
            wake = add(batch);
        }
        added(wake);
        return true;
    }

    /** Acknowledges a heartbeat with zxid 0, which promises nothing about events. */
    void offerBareMark() {
        boolean wake;
        synchronized (this) {
            wake = !isEnded && add(new OutboundFrame.Progress(0));
        }
        added(wake);
    }

    /** Acknowledges a heartbeat with the zxid up to which the client then has all events. Never rejected as too old. */
    public void offerMark(long zxid) {
        boolean wake;
        synchronized (this) {
            if (isEnded) {
                return;
            }
            if (awaited > 0) {
                marksAhead++;
                wake = needsWaking();
            } else {
                lastZxid = Math.max(zxid, lastZxid);
                wake = add(new OutboundFrame.Progress(lastZxid));
            }
        }
        added(wake);
    }

    /**
     * Reserves a position at the end for a response from the current or a historical state. Must be called under the
     * state lock, so that no newer frame can exist.
     *
     * @param zxid zxid of the current state
     */
    public Slot reserve(long zxid) {
        Slot slot = new Slot();
        boolean wake = false;
        synchronized (this) {
            if (isEnded) {
                slot.isDropped = true;
            } else {
                lastZxid = Math.max(zxid, lastZxid);
                awaited++;
                wake = add(slot, 0);
            }
        }
        added(wake);
        return slot;
    }

    /** Whether the client can still read the frame for a position. */
    public synchronized boolean isWanted(Slot slot) {
        return !slot.isDropped;
    }

    /** Whether no frame waits before a position. */
    public synchronized boolean isNext(Slot slot) {
        return entries.peekFirst() == slot;
    }

    /** Encodes a response, which may take long, for a position. Needs no lock. */
    public OutboundFrame encode(OutboundFrame.ResponseFrame response) {
        return encoder.encode(response);
    }

    /** Adds the frame for a position. */
    public void fill(Slot slot, OutboundFrame frame) {
        long size = FrameFacts.bytes(frame);
        boolean wake;
        synchronized (this) {
            wake = put(slot, frame, size);
        }
        added(wake);
    }

    /**
     * Like {@link #fill}, unless the frame would take the space that the frames before it may need.
     *
     * @return false if the frame was not added; it will fit once its position {@linkplain #isNext is next}
     */
    public boolean fillIfItFits(Slot slot, OutboundFrame frame) {
        long size = FrameFacts.bytes(frame);
        boolean wake;
        synchronized (this) {
            if (!slot.isDropped && !isNext(slot) && bytes + size > limits.bytesMax()) {
                return false;
            }
            wake = put(slot, frame, size);
        }
        added(wake);
        return true;
    }

    private boolean put(Slot slot, OutboundFrame frame, long size) {
        if (slot.isDropped) {
            return false;
        }
        slot.frame = frame;
        if (!fits(slot, size)) {
            return overflow(size);
        }
        awaited--;
        bytes += size;
        charge(slot, size);
        return needsWaking();
    }

    /** Completes an addition, without the lock. */
    private void added(boolean wake) {
        if (wake) {
            executor.execute(drain);
        }
        budget.enforce();
    }

    private boolean add(OutboundFrame frame) {
        Slot slot = new Slot();
        slot.frame = frame;
        long size = FrameFacts.bytes(frame);
        if (!frame.isLast()) {
            return add(slot, size);
        }
        isEnded = true;
        addLast(slot, size);
        // Always wake the endpoint: even while it waits for its transport, it can send the last frame or report the end
        // in another way.
        isWoken = true;
        return true;
    }

    private boolean add(Slot slot, long size) {
        if (entries.size() >= limits.framesMax() || !fits(slot, size)) {
            slot.isDropped = true;
            return overflow(size);
        }
        addLast(slot, size);
        return needsWaking();
    }

    private void addLast(Slot slot, long size) {
        charge(slot, size);
        enqueue(slot);
    }

    private void charge(Slot slot, long size) {
        if (slot.isResponse() && size > largestBytes()) {
            largest = slot;
        }
        slot.bytes = size;
        account.charge(size, 0);
    }

    private long largestBytes() {
        return largest == null ? 0 : largest.bytes;
    }

    private boolean add(EventBatch batch) {
        long size = messageBytes(batch);
        if (entries.size() >= limits.framesMax() || bytes + size - largestBytes() > limits.bytesMax()) {
            return overflow(size);
        }
        boolean isBehind = bytes >= backlogBytes()
                || entries.size() >= limits.framesMax() / 4
                || (bytes > SMALL_BYTES && budget.isHalfFull());
        enqueue(batch);
        account.charge(REFERENCE_BYTES, batch.retain());
        if (isBehind) {
            account.backlogGrown(size, hasNext());
        }
        return needsWaking();
    }

    private void enqueue(Object entry) {
        entries.addLast(entry);
        isQueueLarge |= entries.size() > LARGE_QUEUE;
        bytes += messageBytes(entry);
    }

    private static long messageBytes(Object entry) {
        return entry instanceof EventBatch batch ? FRAME_OVERHEAD_BYTES + batch.messageBytes() : ((Slot) entry).bytes;
    }

    private static @Nullable OutboundFrame frameOf(@Nullable Object entry) {
        if (entry instanceof EventBatch batch) {
            return new OutboundFrame.Events(batch.zxid(), false, batch.events());
        }
        return entry instanceof Slot slot ? slot.frame : null;
    }

    private void release(@Nullable Object entry) {
        if (entry instanceof EventBatch batch) {
            account.charge(-REFERENCE_BYTES, -batch.release());
        } else if (entry instanceof Slot slot) {
            slot.isDropped = true;
            account.charge(-slot.bytes, 0);
        }
    }

    /**
     * Whether a frame that belongs to this outbox alone may be added. Reads wait before the budget is exhausted, so
     * only frames that cannot wait, such as a flood of rejections, can exhaust it.
     */
    private boolean fits(Slot slot, long size) {
        long exempt = Math.max(largestBytes(), slot.isResponse() ? size : 0);
        return bytes + size - exempt <= limits.bytesMax()
                && (account.ownBytes() <= SMALL_BYTES || !budget.isExhausted());
    }

    /** Whether the outboxes of all clients hold so much that a small backlog may be too large. Needs no lock. */
    public boolean isCrowded() {
        return budget.isCrowded();
    }

    /**
     * Whether responses of this total size should wait. While the budget is crowded, a stream gets a large response
     * only when its client has taken the previous one, so a client that does not read holds requests and not responses.
     */
    public synchronized boolean shouldWait(long size) {
        if (isEnded) {
            return false;
        }
        if (bytes >= backlogBytes() || awaited >= BACKLOG_AWAITED) {
            return true;
        }
        if (bytes + size <= SMALL_BYTES || !isCrowded()) {
            return false;
        }
        return bytes > SMALL_BYTES || awaited > 0 || !canSend(size);
    }

    /** Like {@link #shouldWait(long)}, for the response of a reserved position. */
    public synchronized boolean shouldWait(Slot slot, long size) {
        return size > SMALL_BYTES && isCrowded() && (!isNext(slot) || !canSend(size));
    }

    /** Whether a large response would be sent at once, if nothing were queued before it. */
    private boolean canSend(long size) {
        boolean isSendingLarge = taken != null && messageBytes(taken) > SMALL_BYTES;
        return !isSendingLarge && !account.isBlocked() && budget.hasRoomFor(size, account.isSlow());
    }

    /** Whether an optional frame of this size, which cannot wait, would leave space for the frames that are needed. */
    public boolean hasSpaceFor(long size) {
        return bytes() + size <= limits.bytesMax() - limits.bytesMax() / 4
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
    public synchronized void onProgress(Runnable task) {
        onProgress = task;
    }

    /** Whether a read has had to wait since the transport last took data. Needs no lock. */
    public boolean hasWaitingRead() {
        return onProgress != null;
    }

    private void progressed() {
        Runnable task = onProgress;
        if (task != null) {
            onProgress = null;
            task.run();
        }
    }

    /** The tenant that is charged for sending this outbox, empty for none. Needs no lock. */
    public String tenant() {
        return tenant;
    }

    /** Charges the sending of this outbox to a tenant from now on, or to no tenant if the name is empty. */
    public void moveTo(String newTenant) {
        tenant = newTenant;
    }

    private boolean overflow(long size) {
        return drop((bytes + size) + " bytes would be queued for it; the limit is " + limits.bytesMax() + " or "
                + limits.framesMax() + " frames, and less while the buffers for all clients are full");
    }

    /**
     * Drops the waiting frames and ends the stream, because others need what its client holds. Does nothing if the
     * client has continued to read meanwhile.
     *
     * @return whether the stream was ended
     */
    public boolean evict(String reason) {
        synchronized (this) {
            if (!account.isBlocked()) {
                return false;
            }
            drop(reason);
        }
        executor.execute(drain);
        return true;
    }

    private boolean drop(String reason) {
        discard();
        return add(new OutboundFrame.Ended(Reply.Rejection.overloaded(
                Overload.OUTBOX, "the client reads too slowly: " + reason, OVERFLOW_RETRY_MS)));
    }

    /** Whether the endpoint must be notified that there is something to send; it then counts as notified. */
    private boolean needsWaking() {
        boolean isNeeded = !isWoken && hasNext();
        isWoken |= isNeeded;
        return isNeeded;
    }

    private boolean hasNext() {
        Object first = entries.peekFirst();
        return first != null && (!(first instanceof Slot slot) || slot.frame != null || marksAhead > 0);
    }

    /**
     * The next frame to send, or null when there is none; {@code drain} then runs again when one is added. A large
     * frame is withheld while the send buffers have no room for it.
     */
    public synchronized @Nullable OutboundFrame poll() {
        releaseTaken();
        account.unblock();
        progressed();
        Object first = entries.peekFirst();
        OutboundFrame frame = frameOf(first);
        if (first != null && frame != null) {
            return mayBeSent(messageBytes(first)) ? take(first, frame) : withhold();
        }
        if (marksAhead > 0) {
            marksAhead--;
            return new OutboundFrame.Progress(sentZxid);
        }
        isWoken = false;
        drained();
        return null;
    }

    private boolean mayBeSent(long size) {
        return size <= SMALL_BYTES || budget.network().makeRoom(size, false);
    }

    private OutboundFrame take(Object first, OutboundFrame frame) {
        taken = entries.removeFirst();
        bytes -= messageBytes(first);
        largest = first == largest ? null : largest;
        if (frame.isLast()) {
            releaseTaken();
            drained();
        }
        sentZxid = Math.max(sentZxid, FrameFacts.orderZxid(frame));
        return frame;
    }

    private @Nullable OutboundFrame withhold() {
        drained();
        account.block();
        if (!isRetryScheduled) {
            isRetryScheduled = true;
            budget.scheduler().schedule(this::retry, ROOM_RETRY_MS);
        }
        return null;
    }

    private void retry() {
        synchronized (this) {
            isRetryScheduled = false;
        }
        executor.execute(drain);
    }

    private void drained() {
        account.drained(entries.isEmpty());
        if (isQueueLarge && entries.isEmpty()) {
            entries = new ArrayDeque<>();
            isQueueLarge = false;
        }
    }

    /** The transport takes no more until the client reads. The outbox counts as blocked until the next poll. */
    public void transportFull() {
        synchronized (this) {
            drained();
            if (!isEnded || entries.size() > 1) {
                account.block();
            }
        }
        budget.enforce();
    }

    /** The client has taken a part of the last polled frame, so it has not stopped reading. */
    public synchronized void transportProgressed() {
        account.unblock();
    }

    /** Whether the client has stopped reading. */
    public synchronized boolean isStalled() {
        return account.isStalled();
    }

    /** Stops counting the last polled frame, because the transport has sent it or counts it itself. */
    public synchronized void releaseTaken() {
        release(taken);
        taken = null;
    }

    /** Drops all frames and accepts no more, because the stream is gone. */
    public synchronized void discard() {
        entries.forEach(this::release);
        entries.clear();
        releaseTaken();
        account.unblock();
        drained();
        awaited = 0;
        marksAhead = 0;
        bytes = 0;
        largest = null;
        isEnded = true;
    }

    /** Whether the last frame was added, or the stream is gone. */
    public synchronized boolean isEnded() {
        return isEnded;
    }

    /**
     * Whether only the last frame remains. It is sent even to a client that does not read, so that the member can free
     * that client's resources.
     */
    public synchronized boolean isAtEnd() {
        return isEnded && entries.size() == 1;
    }

    /** The last frame of the stream, while it is still queued; null if it was not added yet, or is already sent. */
    public synchronized @Nullable OutboundFrame last() {
        OutboundFrame frame = frameOf(entries.peekLast());
        return frame != null && frame.isLast() ? frame : null;
    }

    /** Number of waiting frames. */
    public synchronized int size() {
        return entries.size();
    }

    /**
     * Largest size of the events in one frame; their znode data has a separate limit of the same size. The limits are
     * so low that a client that keeps up never overflows.
     */
    public long eventBytesMax() {
        return Math.min(EVENT_BYTES_MAX, limits.bytesMax() / 4);
    }

    /** The limit for the waiting frames, and for the response to a read. */
    public long bytesMax() {
        return limits.bytesMax();
    }

    /** Estimated size of the waiting frames, as if no other outbox shared them. */
    public synchronized long bytes() {
        return bytes;
    }
}
