package io.grove.server.endpoint.zookeeper;

import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.endpoint.BufferBudget;
import io.grove.server.request.Reply.Rejection;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/** Splits a client's bytes into frames, each prefixed with a four-byte length. Not thread-safe. */
final class Frames {
    /** The first bytes of an HTTP/2 client: "PRI ". */
    private static final int HTTP_2 = 0x5052_4920;

    /** Smaller frames are neither counted against the memory budget nor decoded on another thread. */
    static final int LARGE_BYTES = 16 << 10;

    /** The size of a frame's start: its length, xid and opcode. */
    private static final int HEAD_BYTES = 3 * Integer.BYTES;

    /** A frame full of short operations or paths takes this many times its size when it is decoded. */
    private static final int LIST_FACTOR = 8;

    private static final int LIST_BYTES_MAX = 8 << 20;

    /**
     * The size limit of the requests that a client cannot split: the restore of a C client's watches, and a read-only
     * multi from ClickHouse, which names up to 65,409 znodes. A connection can always get this much memory.
     */
    private static final int UNSPLIT_BYTES_MAX = 16 << 20;

    private final int bytesMax;
    private final BufferBudget.Holder memory;
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;

    /** The memory reserved for the frame that is being read, and for the frames already returned. */
    private long reserved;

    private long held;
    private boolean isWaitingForMemory;

    /** The frame whose body is being discarded, and the number of its bytes that are still to come. */
    private @Nullable Frame skipped;

    private int bytesToSkip;

    /** {@code bytesMax} limits the frame size. Large frames are read only when they fit in the memory budget. */
    Frames(int bytesMax, BufferBudget.Holder memory) {
        this.memory = memory;
        this.bytesMax = bytesMax;
    }

    /** Appends received bytes, and takes ownership of the buffer. */
    void add(ByteBufAllocator allocator, ByteBuf more) {
        bytes = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, bytes, more);
    }

    /** Returns the next four bytes without consuming them; null if they have not arrived yet. */
    @Nullable Integer peek() {
        return bytes.readableBytes() < Integer.BYTES ? null : Integer.valueOf(bytes.getInt(bytes.readerIndex()));
    }

    /** Returns the first frame of a connection; null if it has not arrived completely. */
    @Nullable Frame handshake() throws MalformedException {
        Integer length = nextLength();
        if (length != null && length > bytesMax) {
            throw new MalformedException(
                    length == HTTP_2
                            ? "it uses gRPC, but this port is for ZooKeeper clients"
                            : "its handshake has " + length + " bytes; the limit is " + bytesMax);
        }
        return length == null ? null : read(length);
    }

    /**
     * Returns the next request; null if it has not arrived completely. The body of a request that is too large is
     * discarded as it arrives. Such a request, too, is returned only after its last byte, because ZooKeeper's clients
     * disconnect if a response arrives while they are still sending the request.
     */
    @Nullable Frame request(boolean isKeeperClient) throws MalformedException {
        if (skipped != null) {
            return skip();
        }
        Integer length = nextLength();
        if (length == null || (length > bytesMax && bytes.readableBytes() < HEAD_BYTES)) {
            return null;
        }
        if (length <= bytesMax || (length <= UNSPLIT_BYTES_MAX && cannotBeSplit(isKeeperClient))) {
            return read(length);
        }
        byte[] header = new byte[HEAD_BYTES - Integer.BYTES];
        bytes.skipBytes(Integer.BYTES).readBytes(header);
        String setting = ZooKeeperSettings.REQUEST_BYTES_MAX.key();
        skipped = new Frame(header, Rejection.beyondSetting("the request", length, bytesMax, setting));
        bytesToSkip = length - header.length;
        return skip();
    }

    private @Nullable Integer nextLength() throws MalformedException {
        Integer length = peek();
        if (length == null) {
            bytes.discardSomeReadBytes();
        } else if (length < 0) {
            throw new MalformedException("a frame has " + length + " bytes");
        }
        return length;
    }

    private boolean cannotBeSplit(boolean isKeeperClient) {
        OpCode opCode = opCode();
        return opCode != null && (opCode.restoresWatches() || (isKeeperClient && opCode == OpCode.MULTI_READ));
    }

    private @Nullable Frame skip() {
        int arrived = Math.min(bytesToSkip, bytes.readableBytes());
        bytes.skipBytes(arrived);
        bytesToSkip -= arrived;
        if (!bytes.isReadable()) {
            release();
        }
        if (bytesToSkip > 0) {
            return null;
        }
        Frame complete = skipped;
        skipped = null;
        return complete;
    }

    private @Nullable Frame read(int length) {
        if (!reserveMemory(length) || bytes.readableBytes() < Integer.BYTES + length) {
            bytes.discardSomeReadBytes();
            return null;
        }
        if (reserved > 0) {
            memory.stopAwaitingClient();
        }
        held += reserved;
        reserved = 0;
        bytes.skipBytes(Integer.BYTES);
        byte[] frame = new byte[length];
        bytes.readBytes(frame);
        if (!bytes.isReadable()) {
            release();
        }
        return new Frame(frame, null);
    }

    private @Nullable OpCode opCode() {
        return OpCode.of(bytes.getInt(bytes.readerIndex() + HEAD_BYTES - Integer.BYTES));
    }

    private boolean reserveMemory(int length) {
        if (length < LARGE_BYTES || reserved > 0 || bytes.readableBytes() < HEAD_BYTES) {
            return true;
        }
        OpCode opCode = opCode();
        boolean isList =
                opCode == OpCode.MULTI || opCode == OpCode.MULTI_READ || (opCode != null && opCode.restoresWatches());
        long needed = isList ? Math.max(length, Math.min(LIST_BYTES_MAX, (long) LIST_FACTOR * length)) : length;
        isWaitingForMemory = !memory.take(needed);
        if (!isWaitingForMemory) {
            reserved = needed;
            memory.awaitClient();
        }
        return !isWaitingForMemory;
    }

    /**
     * Whether no memory could be reserved for the next frame. No more of that frame may be read meanwhile.
     */
    boolean isWaitingForMemory() {
        return isWaitingForMemory;
    }

    /** Whether a large request that restores watches has begun to arrive, and is not complete yet. */
    boolean isReceivingRestore() {
        OpCode opCode = reserved > 0 || isWaitingForMemory ? opCode() : null;
        return opCode != null && opCode.restoresWatches();
    }

    /** The pipeline has accepted the requests of all frames so far. */
    void submitted() {
        if (held > 0) {
            memory.release(held);
            held = 0;
        }
    }

    /** The number of buffered bytes. */
    int size() {
        return bytes.readableBytes();
    }

    void release() {
        bytes.release();
        bytes = Unpooled.EMPTY_BUFFER;
    }
}
