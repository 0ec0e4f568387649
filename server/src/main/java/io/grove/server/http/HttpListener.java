package io.grove.server.http;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.FixedRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A port with its own threads and connection limit, so that its clients cannot delay another port's clients. */
public final class HttpListener implements AutoCloseable {
    /**
     * The maximum size of one socket read, all of which is decoded and queued in memory. Netty's largest read holds a
     * thousand requests, so a client that pipelines many requests would occupy the thread and the heap.
     */
    static final int READ_BYTES_MAX = 2 << 10;

    private static final int CONNECTIONS_MAX = 1_000;
    private static final long CLOSE_MS = 500;

    private final OpenConnections connections = new OpenConnections(CONNECTIONS_MAX);
    private final EventLoopGroup loops;

    /** Creates the listener with this name and number of threads; no port is bound yet. */
    public HttpListener(String name, int threads) {
        loops = new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /**
     * Binds the port, and returns its number.
     *
     * @param serve adds the handlers of each new connection
     * @throws IOException when the port cannot be bound
     */
    public int bind(InetSocketAddress address, Consumer<ChannelPipeline> serve) throws IOException {
        ChannelFuture binding = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES_MAX))
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(channel);
                        serve.accept(channel.pipeline());
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw new IOException(String.valueOf(binding.cause().getMessage()), binding.cause());
        }
        return ((InetSocketAddress) binding.channel().localAddress()).getPort();
    }

    @Override
    public void close() {
        var _ = loops.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
    }
}
