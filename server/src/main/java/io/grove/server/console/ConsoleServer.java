package io.grove.server.console;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.OpenConnections;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.grpc.json.Http1Connection;
import io.grove.server.metrics.LoadHistory;
import io.grove.server.peer.PeerCalls;
import io.grove.server.security.ClientAuth;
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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The port of the console, with threads of its own: however many pages are open, probes and clients do not wait for
 * them.
 */
public final class ConsoleServer implements AutoCloseable {
    private static final int CONNECTIONS_MAX = 1_000;

    private static final int THREADS = 2;
    private static final long CLOSE_MS = 500;

    private final EndpointServices services;
    private final GroveConfig config;
    private final @Nullable TlsDoor tls;
    private final ConsoleService service;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            THREADS, new DefaultThreadFactory("grove-console-io", true), NioIoHandler.newFactory());

    private final OpenConnections connections = new OpenConnections(CONNECTIONS_MAX);

    /**
     * Creates it; no port is bound yet.
     *
     * @param clients the services for clients
     * @param peers calls to other members
     * @param tls the certificate of the client port; null for plain text
     */
    public ConsoleServer(EndpointServices services, GrpcEndpoint clients, PeerCalls peers, @Nullable EndpointTls tls) {
        config = services.config();
        service = new ConsoleService(services, clients, peers);
        GroveConfig.Tls files = config.clientTls();
        this.services = services;
        this.tls =
                tls == null || files == null ? null : new TlsDoor(tls, files.clientAuth() != ClientAuth.NONE, service);
    }

    /**
     * Binds the port and starts to serve.
     *
     * @throws IOException when the port cannot be bound
     */
    public void start() throws IOException {
        ChannelFuture binding = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(channel);
                        if (tls == null) {
                            String here = channel.pipeline().context(this).name();
                            Http1Connection.addAfter(channel.pipeline(), here, service);
                        } else {
                            tls.addTo(channel.pipeline());
                        }
                    }
                })
                .bind(new InetSocketAddress(config.get(Settings.LISTEN_HOST), config.get(Settings.CONSOLE_PORT)))
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw new IOException(String.valueOf(binding.cause().getMessage()), binding.cause());
        }
        LoadHistory history = services.meters().history();
        history.start(services.ticker().nanos());
        services.scheduler().repeat(() -> history.sample(services.ticker().nanos()), LoadHistory.PERIOD_MS);
    }

    @Override
    public void close() {
        Future<?> unused = loops.shutdownGracefully(0, CLOSE_MS, TimeUnit.MILLISECONDS);
        service.close();
    }
}
