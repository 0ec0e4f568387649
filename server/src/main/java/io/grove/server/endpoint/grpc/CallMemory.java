package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.BufferBudget;
import io.grove.server.endpoint.NetworkBuffers;
import io.grove.server.request.Reply.Rejection;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The memory that one gRPC call holds for its requests. A message counts with its whole length from its first frame
 * until it is submitted, so that a message that has begun can be completed. Thread-safe; only the
 * {@link BufferBudget}'s lock is taken under its lock.
 */
final class CallMemory {
    /** The size of a call's objects. Open streams are not counted, because {@link ClientLimits} limits them. */
    private static final int CALL_BYTES = 2 << 10;

    /** The size of a rejected call's objects, including its status until that is sent. */
    private static final int REJECTED_CALL_BYTES = 4 << 10;

    /** The overhead of a buffered frame, whose payload may be a single byte. */
    private static final int FRAME_BYTES = 160;

    /** The prefix of each message: a one-byte compression flag and a four-byte length. */
    private static final int PREFIX_BYTES = 5;

    private final NetworkBuffers buffers;
    private final BufferBudget.Holder requests;
    private final BufferBudget.Holder responses;
    private final EventLoop loop;

    // Closes the call with a rejection. Used only by the connection's event loop.
    private Consumer<Rejection> reject = rejection -> {};
    private int prefixRead;
    private int announced;
    private long bodyMissing;

    // Guarded by this object.
    private long callBytes = CALL_BYTES;
    private long messageBytes;
    private long frames;
    private boolean isIncomplete;
    private boolean isRejected;
    private boolean isEnded;

    /** What happens to a frame. */
    enum Arrival {
        /** The frame has only complete messages, and no message is queued before them. */
        PASSES,
        /** gRPC will buffer the frame for a while. */
        WAITS,
        /** The call is rejected. */
        DROPPED
    }

    CallMemory(NetworkBuffers buffers, BufferBudget.Holder requests, BufferBudget.Holder responses, EventLoop loop) {
        this.buffers = buffers;
        this.requests = requests;
        this.responses = responses;
        this.loop = loop;
        if (!requests.take(CALL_BYTES)) {
            isRejected = true;
            callBytes = REJECTED_CALL_BYTES;
            requests.force(callBytes);
        }
    }

    /** The connection's account in the memory budget for responses. */
    BufferBudget.Holder responses() {
        return responses;
    }

    /** Runs a task after the event loop has served its other connections. */
    void later(Runnable task) {
        var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    /**
     * Called when the call reaches the services; returns false if it does not fit in the memory budget.
     * @param onRejection closes the call when a later message does not fit
     */
    synchronized boolean begins(boolean isStream, Consumer<Rejection> onRejection) {
        reject = onRejection;
        if (isStream && !isRejected) {
            requests.release(callBytes);
            callBytes = 0;
        }
        return !isRejected;
    }

    /** Counts a frame of data, or rejects the call. */
    Arrival arrives(ByteBuf data, int messageBytesMax) {
        Rejection rejection;
        synchronized (this) {
            if (isRejected) {
                return Arrival.DROPPED;
            }
            long more = announcedIn(data, messageBytesMax);
            boolean waits = messageBytes > 0 || bodyMissing > 0 || prefixRead > 0;
            setIncomplete(bodyMissing > 0);
            if (more < 0) {
                rejection = Rejection.tooLarge("the message", Integer.toUnsignedLong(announced), messageBytesMax);
            } else if ((more == 0 || requests.take(more)) && reserveFrame(more, waits)) {
                return waits ? Arrival.WAITS : Arrival.PASSES;
            } else {
                rejection = buffers.requests().rejection();
            }
            isRejected = true;
        }
        reject.accept(rejection);
        return Arrival.DROPPED;
    }

    private void setIncomplete(boolean isNowIncomplete) {
        if (isNowIncomplete && !isIncomplete) {
            requests.awaitClient();
        } else if (isIncomplete && !isNowIncomplete) {
            requests.stopAwaitingClient();
        }
        isIncomplete = isNowIncomplete;
    }

    private boolean reserveFrame(long taken, boolean waits) {
        messageBytes += taken;
        frames += waits ? 1 : 0;
        return !waits || requests.force(FRAME_BYTES);
    }

    /** The size of the messages whose prefix ends in this frame; -1 if one is too large. */
    private long announcedIn(ByteBuf data, int messageBytesMax) {
        long sum = 0;
        int at = data.readerIndex();
        while (at < data.writerIndex()) {
            if (bodyMissing > 0) {
                int body = (int) Math.min(bodyMissing, data.writerIndex() - at);
                bodyMissing -= body;
                at += body;
                continue;
            }
            // Only the last four prefix bytes, the length, stay in the int; the compression flag is shifted out.
            announced = announced << Byte.SIZE | data.getUnsignedByte(at++);
            if (++prefixRead == PREFIX_BYTES) {
                if (announced < 0 || announced > messageBytesMax) {
                    return -1;
                }
                prefixRead = 0;
                bodyMissing = announced;
                sum += PREFIX_BYTES + announced;
            }
        }
        return sum;
    }

    /** A message of this length is no longer in memory, and neither are its frames. */
    synchronized void submitted(int length) {
        if (!isEnded) {
            long own = (long) PREFIX_BYTES + length;
            long ownFrames = Math.min(frames, own);
            messageBytes -= own;
            frames -= ownFrames;
            requests.release(own + ownFrames * FRAME_BYTES);
        }
    }

    /** The call has ended, but the client keeps its HTTP/2 stream open. */
    synchronized void lingers() {
        release();
        isRejected = true;
        callBytes = CALL_BYTES;
        requests.force(CALL_BYTES);
    }

    /** The HTTP/2 stream has closed. */
    synchronized void ended() {
        release();
    }

    private void release() {
        setIncomplete(false);
        requests.release(callBytes + messageBytes + frames * FRAME_BYTES);
        isEnded = true;
        callBytes = 0;
        messageBytes = 0;
        frames = 0;
    }
}
