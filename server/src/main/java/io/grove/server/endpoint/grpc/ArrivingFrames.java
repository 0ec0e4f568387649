package io.grove.server.endpoint.grpc;

import io.grove.server.endpoint.BufferBudget;
import io.grove.server.endpoint.NetworkBuffers;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.grpc.netty.shaded.io.netty.util.collection.IntObjectHashMap;
import io.grpc.netty.shaded.io.netty.util.collection.IntObjectMap;
import org.jspecify.annotations.Nullable;

/**
 * Sees the frames of one connection before gRPC does. gRPC buffers any number of incomplete messages without notifying
 * interceptors, so their memory is counted here, by a {@link CallMemory} for each call. Not thread-safe.
 */
final class ArrivingFrames extends Http2FrameListenerDecorator {
    /**
     * A connection with more unsent bytes is closed. Rejections are not subject to flow control: they pile up when a
     * client makes calls and reads nothing.
     */
    private static final long UNSENT_BYTES_MAX = 4 << 20;

    /**
     * Passes a new call's memory account to the interceptors. gRPC calls the interceptors while it reads the headers,
     * and does not pass them the stream's id.
     */
    private static final ThreadLocal<@Nullable CallMemory> BEGINNING = new ThreadLocal<>();

    private final NetworkBuffers buffers;
    private final int messageBytesMax;
    private final IntObjectMap<CallMemory> calls = new IntObjectHashMap<>();
    private final FairReadHandler fairReads = new FairReadHandler();
    private @Nullable Holders holders;
    private boolean hasFairReads;
    private boolean isCutOff;

    private record Holders(BufferBudget.Holder requests, BufferBudget.Holder responses) {}

    private ArrivingFrames(GrpcHttp2ConnectionHandler grpc, NetworkBuffers buffers, int messageBytesMax) {
        super(grpc.decoder().frameListener());
        this.buffers = buffers;
        this.messageBytesMax = messageBytesMax;
    }

    /** Wraps a port's negotiator to add this listener to each connection, behind the port's own listeners. */
    static ProtocolNegotiator at(ProtocolNegotiator port, NetworkBuffers buffers, int messageBytesMax) {
        return new ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return port.scheme();
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                ArrivingFrames frames = new ArrivingFrames(grpc, buffers, messageBytesMax);
                grpc.decoder().frameListener(frames);
                grpc.connection().addListener(frames.new Streams());
                return port.newHandler(grpc);
            }

            @Override
            public void close() {
                port.close();
            }
        };
    }

    /** The memory of the call that begins on this thread; null if it does not come through gRPC's transport. */
    static @Nullable CallMemory beginning() {
        return BEGINNING.get();
    }

    /**
     * Installs the {@link FairReadHandler} at the connection's first frame, SETTINGS. Before that frame, the
     * connection's handlers are still being replaced.
     */
    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) throws Http2Exception {
        if (!hasFairReads) {
            hasFairReads = true;
            context.pipeline().addBefore(context.name(), null, fairReads);
        }
        super.onSettingsRead(context, settings);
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
        Channel channel = context.channel();
        if (!isCutOff && channel.bytesBeforeWritable() > UNSENT_BYTES_MAX && channel.isActive()) {
            isCutOff = true;
            NetworkBuffers.cutOff(channel, "the client starts calls without reading the responses");
        }
        if (holders == null) {
            holders = new Holders(buffers.requestsOf(channel), buffers.responsesOf(channel));
            holders.responses().awaitClient(); // Only messages that gRPC is already sending count against it.
        }
        if (!calls.containsKey(id)) {
            CallMemory call = new CallMemory(buffers, holders.requests(), holders.responses(), channel.eventLoop());
            calls.put(id, call);
            BEGINNING.set(call);
        }
        try {
            super.onHeadersRead(context, id, headers, dependency, weight, isExclusive, padding, isEnd);
        } finally {
            BEGINNING.set(null);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isEnd)
            throws Http2Exception {
        CallMemory call = calls.get(id);
        if (call == null) {
            return super.onDataRead(context, id, data, padding, isEnd);
        }
        return switch (call.arrives(data, messageBytesMax)) {
            case PASSES -> super.onDataRead(context, id, data, padding, isEnd);
            case WAITS -> {
                // Copies the frame, which would otherwise retain its whole read buffer while it waits. A pooled copy
                // creates no garbage.
                ByteBuf copy = context.alloc().heapBuffer(data.readableBytes());
                try {
                    copy.writeBytes(data, data.readerIndex(), data.readableBytes());
                    yield super.onDataRead(context, id, copy, padding, isEnd);
                } finally {
                    copy.release();
                }
            }
            case DROPPED -> data.readableBytes() + padding;
        };
    }

    /** Tracks the opening and closing of HTTP/2 streams, including those of JSON calls. */
    private final class Streams extends Http2ConnectionAdapter {
        @Override
        public void onStreamAdded(Http2Stream stream) {
            fairReads.callBegan();
        }

        @Override
        public void onStreamHalfClosed(Http2Stream stream) {
            CallMemory call = calls.get(stream.id());
            if (call != null && stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                call.lingers();
            }
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            CallMemory call = calls.remove(stream.id());
            if (call != null) {
                call.ended();
            }
        }
    }
}
