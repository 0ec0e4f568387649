package io.grove.server.peer;

import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.server.endpoint.BufferBudget;
import io.grove.server.endpoint.NetworkBuffers;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Counts the memory that gRPC holds for the calls of one peer port connection. When all connections together hold too
 * much, the largest holder is closed. Use only on the connection's event loop.
 */
final class HeldFrames extends Http2FrameListenerDecorator {
    /** The overhead of a call: its objects and headers. */
    private static final int CALL_BYTES = 16 << 10;

    /** The object overhead of a frame, even if it carries a single byte. */
    private static final int FRAME_BYTES = 160;

    /** A parsed message may be this much larger than its bytes. Members send only commands in large messages. */
    private static final int PARSED_FACTOR = 16;

    /** The gRPC message prefix: one byte for the compression flag, and four for the length. */
    private static final int PREFIX_BYTES = 5;

    private static final AsciiString FORWARD =
            AsciiString.of("/" + PeerServiceGrpc.getForwardMethod().getFullMethodName());

    private final BufferBudget.Holder holder;
    private final Map<Integer, Call> calls = new HashMap<>();

    private HeldFrames(GrpcHttp2ConnectionHandler grpc, BufferBudget.Holder holder) {
        super(grpc.decoder().frameListener());
        this.holder = holder;
    }

    /** Charges a connection's calls to a pool until the connection is closed. */
    static void count(GrpcHttp2ConnectionHandler grpc, Channel channel, BufferBudget pool) {
        BufferBudget.Holder holder = pool.open(rejection -> NetworkBuffers.cutOff(channel, rejection.message()));
        Future<?> _ = channel.closeFuture().addListener(closed -> holder.close());
        HeldFrames frames = new HeldFrames(grpc, holder);
        grpc.decoder().frameListener(frames);
        grpc.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                Call call = frames.calls.remove(stream.id());
                if (call != null) {
                    holder.release(CALL_BYTES + call.held);
                }
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean isExclusive,
            int padding,
            boolean isEnd)
            throws Http2Exception {
        if (calls.putIfAbsent(id, new Call(AsciiString.contentEquals(FORWARD, headers.path()))) == null) {
            holder.force(CALL_BYTES);
        }
        super.onHeadersRead(context, id, headers, dependency, weight, isExclusive, padding, isEnd);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isEnd)
            throws Http2Exception {
        Call call = calls.get(id);
        if (call == null || !call.takes(data)) {
            return data.readableBytes() + padding;
        }
        // Copy the data, because a queued frame would retain the whole read buffer.
        return super.onDataRead(context, id, Unpooled.wrappedBuffer(ByteBufUtil.getBytes(data)), padding, isEnd);
    }

    /**
     * A call holds its messages until it ends, except that a command stream releases each message once it is complete.
     */
    private final class Call {
        private final boolean isStream;
        private boolean isAfterHello;
        private long held;
        private int prefixRead;
        private int announced;
        private long bodyMissing;

        Call(boolean isStream) {
            this.isStream = isStream;
        }

        /** Counts a frame; returns false if the connection is being closed instead. */
        boolean takes(ByteBuf data) {
            if (isStream && endsMessage(data)) {
                isAfterHello = true;
                holder.release(held);
                held = 0;
            }
            long more = FRAME_BYTES + (long) data.readableBytes() * (isAfterHello ? 1 : PARSED_FACTOR);
            held += more;
            return holder.force(more);
        }

        private boolean endsMessage(ByteBuf data) {
            boolean ends = false;
            int at = data.readerIndex();
            while (at < data.writerIndex()) {
                if (bodyMissing > 0) {
                    int body = (int) Math.min(bodyMissing, data.writerIndex() - at);
                    bodyMissing -= body;
                    at += body;
                } else {
                    // Collect the length from the 5-byte message prefix. Its first byte, the compression flag, is
                    // shifted out of the int.
                    announced = announced << Byte.SIZE | data.getUnsignedByte(at++);
                    prefixRead = (prefixRead + 1) % PREFIX_BYTES;
                    bodyMissing = prefixRead == 0 ? Integer.toUnsignedLong(announced) : 0;
                }
                ends |= bodyMissing == 0 && prefixRead == 0;
            }
            return ends;
        }
    }
}
