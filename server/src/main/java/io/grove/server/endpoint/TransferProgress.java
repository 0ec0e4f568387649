package io.grove.server.endpoint;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelException;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelProgressiveFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelProgressiveFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;

/**
 * Handlers for the start of a pipeline, which report that bytes cross the socket. They tell a large message on a slow
 * link from one whose client has stopped.
 */
final class TransferProgress {
    /** Smaller writes are not observed: they are frequent, and their completion releases memory anyway. */
    private static final int OBSERVED_BYTES_MIN = 8 << 10;

    private TransferProgress() {}

    /** Runs a task whenever bytes arrive. */
    static ChannelHandler ofReads(Runnable progressed) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                progressed.run();
                context.fireChannelRead(message);
            }
        };
    }

    /** Runs a task whenever the socket takes a part of a large write. */
    static ChannelHandler ofWrites(Runnable progressed) {
        return new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                boolean isLarge = message instanceof ByteBuf bytes && bytes.readableBytes() >= OBSERVED_BYTES_MIN;
                var _ = context.write(
                        message,
                        isLarge
                                ? context.newProgressivePromise().addListener(new Observer(progressed, promise))
                                : promise);
            }
        };
    }

    /**
     * How long the kernel has sent no data on a connection; {@link Long#MAX_VALUE} if that is unknown. The kernel takes
     * more of a write only when much of its buffer is free, so the handlers alone would miss a slow reader's progress.
     */
    static long sendSilenceMs(Channel channel) {
        try {
            return channel instanceof EpollSocketChannel socket
                    ? socket.tcpInfo().lastDataSent()
                    : Long.MAX_VALUE;
        } catch (ChannelException closed) {
            return Long.MAX_VALUE;
        }
    }

    /** Reports the progress of one write, and passes its result to the writer's promise. */
    private record Observer(Runnable progressed, ChannelPromise promise) implements ChannelProgressiveFutureListener {
        @Override
        public void operationProgressed(ChannelProgressiveFuture write, long sent, long total) {
            progressed.run();
        }

        @Override
        public void operationComplete(ChannelProgressiveFuture write) {
            if (write.isSuccess()) {
                promise.trySuccess();
            } else {
                promise.tryFailure(write.cause());
            }
        }
    }
}
