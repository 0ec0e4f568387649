package io.grove.server.endpoint.zookeeper;

import io.grove.server.endpoint.BufferBudget;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufOutputStream;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.ReplyHeader;

/**
 * Writes frames of jute records to a connection; the caller flushes. Use only on the connection's thread, unless noted
 * otherwise.
 */
final class RecordWriter {
    /** How long a closing connection waits for the client to read the last responses. */
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Channel channel;
    private final Traffic traffic;
    private final BufferBudget.Holder memory;
    private long unflushedBytes;
    private boolean isClosed;

    RecordWriter(Channel channel, Traffic traffic, BufferBudget.Holder memory) {
        this.memory = memory;
        this.channel = channel;
        this.traffic = traffic;
        memory.awaitClient(); // Only frames that are already written count against it.
    }

    /** The client's address, for display. */
    SocketAddress client() {
        return channel.remoteAddress();
    }

    /** Whether the client can take more data. */
    boolean isReady() {
        return channel.isWritable();
    }

    /** Sends what was written. If the socket does not take it all, it counts against the budget until it is sent. */
    void flush() {
        long bytes = unflushedBytes;
        unflushedBytes = 0;
        channel.flush();
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        if (bytes > 0 && unsent != null && !unsent.isEmpty() && memory.force(bytes)) {
            Future<?> _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> memory.release(bytes));
        }
    }

    /** Writes a header without a body. */
    void write(int xid, long zxid, int error) {
        write(new ReplyHeader(xid, zxid, error), List.of());
    }

    /** Writes a header and its body. */
    void write(ReplyHeader header, List<Record> body) {
        ByteBuf frame = begin(header);
        add(frame, body);
        end(frame);
    }

    /** Several small frames in one buffer, which costs much less than a buffer for each. */
    void writeAll(List<List<Record>> frames) {
        ByteBuf buffer = channel.alloc().buffer();
        OutputArchive out = archiveOf(buffer);
        for (List<Record> records : frames) {
            int start = buffer.writerIndex();
            buffer.writeInt(0);
            add(out, records);
            buffer.setInt(start, buffer.writerIndex() - start - Integer.BYTES);
        }
        write(buffer, frames.size());
    }

    /**
     * Encodes a frame to {@linkplain #write(ByteBuf) write} later. May be called from any thread; the frame need not be
     * released.
     */
    static ByteBuf encode(ReplyHeader header, List<Record> body) {
        ByteBuf frame = begin(Unpooled.buffer(), header);
        add(frame, body);
        setLength(frame);
        return frame;
    }

    /** Writes an encoded frame. */
    void write(ByteBuf frame) {
        write(frame, 1);
    }

    private void write(ByteBuf frame, int count) {
        unflushedBytes += frame.readableBytes();
        var _ = channel.write(frame, channel.voidPromise());
        traffic.framesSent(count);
    }

    /**
     * Writes the connect response. The trailing read-only flag is omitted for old clients, which would read it as the
     * next frame.
     */
    void writeConnected(ConnectResponse response, boolean hasReadOnly) {
        ByteBuf frame = begin(response);
        if (!hasReadOnly) {
            frame.writerIndex(frame.writerIndex() - 1);
        }
        end(frame);
    }

    private ByteBuf begin(Record first) {
        return begin(channel.alloc().buffer(), first);
    }

    private static ByteBuf begin(ByteBuf frame, Record first) {
        frame.writeInt(0);
        add(frame, List.of(first));
        return frame;
    }

    /** Uses one archive for all records, because each archive allocates a buffer. */
    private static void add(ByteBuf frame, List<Record> records) {
        add(archiveOf(frame), records);
    }

    private static OutputArchive archiveOf(ByteBuf buffer) {
        return new BinaryOutputArchive(new ByteBufOutputStream(buffer));
    }

    private static void add(OutputArchive out, List<Record> records) {
        try {
            for (Record record : records) {
                record.serialize(out, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a buffer in memory can't be written", e);
        }
    }

    private void end(ByteBuf frame) {
        setLength(frame);
        write(frame);
    }

    private static void setLength(ByteBuf frame) {
        frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }

    /** Whether {@link #close} was called. */
    boolean isClosed() {
        return isClosed;
    }

    /** Sends all that was written, then closes the connection. */
    void close() {
        isClosed = true;
        closeWith("");
    }

    /**
     * Sends all that was written and then an unframed text, and closes the connection. May be called from any thread.
     */
    void closeWith(String text) {
        Future<?> sending = channel.writeAndFlush(ByteBufUtil.writeUtf8(channel.alloc(), text))
                .addListener(ChannelFutureListener.CLOSE);
        if (!sending.isDone()) {
            abandon();
        }
    }

    /**
     * Closes the connection after a short delay, whether or not the client has read everything. May be called from any
     * thread.
     */
    void abandon() {
        Future<?> _ = channel.eventLoop().schedule(this::closeNow, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void closeNow() {
        var _ = channel.close();
    }
}
