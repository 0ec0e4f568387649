package io.grove.comparison;

import io.grove.client.MemberAddress;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Opens {@link LightConnection}s that share one thread, and closes them together. Thread-safe. */
final class LightClients implements AutoCloseable {
    /**
     * The usual number of source IP addresses. Members limit connections per address, so the clients use many, as
     * the hosts of a real site do.
     */
    private static final int SOURCE_ADDRESSES = 100;

    private static final int CONNECTING_MAX = 32;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicInteger connections = new AtomicInteger();
    private final int subnet;
    private final int sourceAddresses;
    private final Duration sessionTimeout;

    LightClients() {
        this(1, SOURCE_ADDRESSES, LightConnection.SESSION_TIMEOUT);
    }

    /** The clients connect from this many addresses of {@code 127.0.SUBNET.0/24}. */
    LightClients(int subnet, int sourceAddresses, Duration sessionTimeout) {
        this.subnet = subnet;
        this.sourceAddresses = sourceAddresses;
        this.sessionTimeout = sessionTimeout;
    }

    /** A connection that will open a new session. */
    LightConnection unconnected(Consumer<ByteBuf> onEvent) {
        return new LightConnection(LightConnection.Session.NEW, sessionTimeout, 0, onEvent);
    }

    /** Opens a new session that ignores events. */
    CompletableFuture<LightConnection> open(String address) {
        return connect(unconnected(event -> {}), address);
    }

    /** Opens new sessions, evenly spread over these members. */
    List<LightConnection> open(ComparedSystem system, List<String> members, int count, Consumer<ByteBuf> onEvent)
            throws Exception {
        List<LightConnection> opened = new ArrayList<>();
        Window window = new Window(CONNECTING_MAX);
        for (int i = 0; i < count; i++) {
            LightConnection connection = unconnected(onEvent);
            opened.add(connection);
            window.awaitSlot();
            window.add(connect(connection, system.address(members.get(i % members.size()))));
        }
        window.awaitAll();
        return opened;
    }

    CompletableFuture<LightConnection> connect(LightConnection connection, String address) {
        MemberAddress server = MemberAddress.parse(address);
        String source = "127.0." + subnet + "." + (1 + connections.getAndIncrement() % sourceAddresses);
        Future<?> _ = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(connection)
                .connect(new InetSocketAddress(server.host(), server.port()), new InetSocketAddress(source, 0))
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        connection.opened().completeExceptionally(connected.cause());
                    }
                });
        return connection.opened();
    }

    @Override
    public void close() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
