package io.grove.comparison;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Makes a connection read from its socket slowly, or not at all. */
final class ReadLimit extends ChannelDuplexHandler {
    /** A fixed size keeps the kernel from growing the buffer, which would hide the slow client for seconds. */
    private static final int SOCKET_BUFFER_BYTES = 128 * 1024;

    private final int bytesPerSecond;

    ReadLimit(int bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(false).setOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
        readAfter(context, 0);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        readAfter(context, ((ByteBuf) message).readableBytes());
        context.fireChannelRead(message);
    }

    /** Reads again after the time that these bytes take at the limit. */
    private void readAfter(ChannelHandlerContext context, int bytes) {
        if (bytesPerSecond > 0) {
            Future<?> _ =
                    context.executor().schedule(context::read, 1_000L * bytes / bytesPerSecond, TimeUnit.MILLISECONDS);
        }
    }

    /** Ignores the decoder, which asks for more as long as its frame is incomplete. */
    @Override
    public void read(ChannelHandlerContext context) {}
}
