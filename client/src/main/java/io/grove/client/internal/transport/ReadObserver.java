package io.grove.client.internal.transport;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.util.function.IntConsumer;

/** Reports each read from a socket. gRPC reports only whole messages, so a slow transfer would look like silence. */
final class ReadObserver extends ChannelInboundHandlerAdapter {
    private final IntConsumer bytesArrived;

    private ReadObserver(IntConsumer bytesArrived) {
        this.bytesArrived = bytesArrived;
    }

    /** A socket for the {@link SharedThreads} whose reads are reported. */
    static Channel socket(IntConsumer bytesArrived) {
        Channel socket = Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
        socket.pipeline().addFirst(new ReadObserver(bytesArrived));
        return socket;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        bytesArrived.accept(((ByteBuf) bytes).readableBytes());
        context.fireChannelRead(bytes);
    }
}
