package io.grove.server.admin;

import io.grove.server.endpoint.OpenConnections;
import io.grove.server.endpoint.grpc.json.Http1Connection;
import io.grove.server.time.Workers;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /metrics} for Prometheus, {@code /livez} (whether the process should continue), {@code /readyz}
 * (whether the member is ready for clients) and ZooKeeper's {@code /commands/...}. All pages are read-only, because
 * probes are repeated.
 *
 * <p>No request waits for another one: a single thread reads and writes all connections without blocking, and each page
 * has a thread that creates it. A connection serves one request, within a time limit.
 */
public final class AdminHttp implements AutoCloseable {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String JSON = "application/json";
    private static final String COMMANDS = "/commands/";
    private static final long REQUEST_MS = 10_000;
    private static final int CONNECTIONS_MAX = 1_000;

    private static final long CLOSE_MS = 500;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("grove-admin", true), NioIoHandler.newFactory());
    private final Workers live = new Workers("grove-livez", 1);
    private final Workers ready = new Workers("grove-readyz", 1);
    private final Workers scrapes = new Workers("grove-metrics", 1);
    private final Workers commandWorker = new Workers("grove-commands", 1);
    private final Map<String, Page> pages;
    private final @Nullable UnaryOperator<String> commands;
    private final AdminGuard guard;
    private final long requestMs;
    private final Channel listening;

    private final OpenConnections connections = new OpenConnections(CONNECTIONS_MAX);

    private AdminHttp(InetSocketAddress address, AdminPages asked, AdminGuard guard, long requestMs)
            throws IOException {
        this.guard = guard;
        this.requestMs = requestMs;
        this.commands = asked.commands();
        this.pages = Map.of(
                "/livez", new Page(live, () -> Answer.of(asked.live().check())),
                "/readyz", new Page(ready, () -> Answer.of(asked.ready().check())),
                "/metrics",
                        new Page(
                                scrapes,
                                () -> new Answer(
                                        Answer.OK, PROMETHEUS, asked.metrics().get())));
        this.listening = bind(address);
    }

    /**
     * Binds the port and starts to serve.
     *
     * @param address the address to bind; with port 0 the system chooses the port
     * @throws IOException when the port cannot be bound
     */
    public static AdminHttp start(InetSocketAddress address, AdminPages pages, AdminGuard guard) throws IOException {
        return new AdminHttp(address, pages, guard, REQUEST_MS);
    }

    /** The same for everybody. */
    static AdminHttp start(InetSocketAddress address, AdminPages pages) throws IOException {
        return start(address, pages, REQUEST_MS);
    }

    /** The same with another time limit for a request, from the opening of its connection to its close. */
    static AdminHttp start(InetSocketAddress address, AdminPages pages, long requestMs) throws IOException {
        return new AdminHttp(address, pages, AdminGuard.OPEN, requestMs);
    }

    /** The page at a path; null if there is none. */
    private @Nullable Page page(String path) {
        UnaryOperator<String> known = commands;
        return known != null && path.startsWith(COMMANDS)
                ? new Page(
                        commandWorker,
                        () -> new Answer(Answer.OK, JSON, known.apply(path.substring(COMMANDS.length()))))
                : pages.get(path);
    }

    private Channel bind(InetSocketAddress address) throws IOException {
        ChannelFuture binding = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        serve(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            close();
            throw new IOException(String.valueOf(binding.cause().getMessage()), binding.cause());
        }
        return binding.channel();
    }

    private void serve(Channel channel) {
        connections.add(channel);
        Future<?> limit = channel.eventLoop().schedule(() -> end(channel), requestMs, TimeUnit.MILLISECONDS);
        Future<?> unused = channel.closeFuture().addListener(closed -> limit.cancel(false));
        guard.secure(channel.pipeline());
        Http1Connection.addAfter(
                channel.pipeline(),
                channel.pipeline().lastContext().name(),
                new AdminRequest(this::page, guard, channel));
    }

    private static void end(Channel channel) {
        Future<?> unused = channel.close();
    }

    /** The port that is bound. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    @Override
    public void close() {
        Future<?> unused = loop.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
        live.close();
        ready.close();
        scrapes.close();
        commandWorker.close();
    }
}
