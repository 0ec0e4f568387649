package io.grove.server.session;

import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.watch.EventBatch;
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

    /** A stream may always queue this much, however much is queued for others. */
    static final long SMALL_BYTES = 16 << 10;

    /** How often a large frame asks again for room in the send buffers. */
    private static final long ROOM_RETRY_MS = 20;

    private final OutboxLimits limits;
    private final OutboxBudget budget;
    private final OutboxAccount account;
    private final OutboxQueue queue;
    private final OutboxBackpressure backpressure;
    private final Executor executor;
    private final Runnable drain;
    private final ResponseEncoder encoder;
    private volatile String tenant = "";

    private long lastZxid;
    /** The highest zxid of the polled frames. */
    private long sentZxid;

    private int awaited;
    /** The number of heartbeat responses to send ahead of the first unfilled position. */
    private int marksAhead;

    private boolean isEnded;
    private boolean isWoken;
    private boolean isRetryScheduled;

    /** The position of one frame, which may still be missing. Guarded by its outbox. */
    public static final class Slot {
        @Nullable OutboundFrame frame;

        long bytes;
        boolean isDropped;

        private Slot() {}

        boolean isResponse() {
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
        this.queue = new OutboxQueue(account);
        this.backpressure = new OutboxBackpressure(this, limits, budget, account, queue);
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
        return queue.isFirst(slot);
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
            if (!slot.isDropped && !isNext(slot) && queue.bytes() + size > limits.bytesMax()) {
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
        queue.filled(slot, size);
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
        queue.add(slot, size);
        // Always wake the endpoint: even while it waits for its transport, it can send the last frame or report the end
        // in another way.
        isWoken = true;
        return true;
    }

    private boolean add(Slot slot, long size) {
        if (queue.size() >= limits.framesMax() || !fits(slot, size)) {
            slot.isDropped = true;
            return overflow(size);
        }
        queue.add(slot, size);
        return needsWaking();
    }

    private boolean add(EventBatch batch) {
        long size = OutboxQueue.messageBytes(batch);
        if (queue.size() >= limits.framesMax() || queue.bytes() + size - queue.largestBytes() > limits.bytesMax()) {
            return overflow(size);
        }
        boolean isBehind = queue.bytes() >= backpressure.backlogBytes()
                || queue.size() >= limits.framesMax() / 4
                || (queue.bytes() > SMALL_BYTES && budget.isHalfFull());
        queue.add(batch);
        if (isBehind) {
            account.backlogGrown(size, hasNext());
        }
        return needsWaking();
    }

    /**
     * Whether a frame that belongs to this outbox alone may be added. Reads wait before the budget is exhausted, so
     * only frames that cannot wait, such as a flood of rejections, can exhaust it.
     */
    private boolean fits(Slot slot, long size) {
        long exempt = Math.max(queue.largestBytes(), slot.isResponse() ? size : 0);
        return queue.bytes() + size - exempt <= limits.bytesMax()
                && (account.ownBytes() <= SMALL_BYTES || !budget.isExhausted());
    }

    /** Whether responses should wait before they are added. */
    public OutboxBackpressure backpressure() {
        return backpressure;
    }

    /** The number of reserved positions that are not filled yet. */
    synchronized int awaited() {
        return awaited;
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
        return drop((queue.bytes() + size) + " bytes would be queued for it; the limit is " + limits.bytesMax() + " or "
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
        return queue.isFirstReady() || (queue.size() > 0 && marksAhead > 0);
    }

    /**
     * The next frame to send, or null when there is none; {@code drain} then runs again when one is added. A large
     * frame is withheld while the send buffers have no room for it.
     */
    public synchronized @Nullable OutboundFrame poll() {
        releaseTaken();
        account.unblock();
        backpressure.progressed();
        OutboundFrame frame = queue.first();
        if (frame != null) {
            return mayBeSent(queue.firstBytes()) ? take(frame) : withhold();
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

    private OutboundFrame take(OutboundFrame frame) {
        queue.take();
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
        account.drained(queue.size() == 0);
        queue.shrink();
    }

    /** The transport takes no more until the client reads. The outbox counts as blocked until the next poll. */
    public void transportFull() {
        synchronized (this) {
            drained();
            if (!isEnded || queue.size() > 1) {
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
        queue.releaseTaken();
    }

    /** Drops all frames and accepts no more, because the stream is gone. */
    public synchronized void discard() {
        queue.clear();
        account.unblock();
        drained();
        awaited = 0;
        marksAhead = 0;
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
        return isEnded && queue.size() == 1;
    }

    /** The last frame of the stream, while it is still queued; null if it was not added yet, or is already sent. */
    public synchronized @Nullable OutboundFrame last() {
        OutboundFrame frame = queue.last();
        return frame != null && frame.isLast() ? frame : null;
    }

    /** Number of waiting frames. */
    public synchronized int size() {
        return queue.size();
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
        return queue.bytes();
    }
}
