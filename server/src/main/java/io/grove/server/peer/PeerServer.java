package io.grove.server.peer;

import io.grove.replication.PeerTls;
import io.grove.replication.Recognition;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.BufferBudget;
import io.grove.server.request.Overload;
import io.grove.server.time.SystemTicker;
import io.grpc.BindableService;
import io.grpc.DecompressorRegistry;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The gRPC server on the peer port. */
public final class PeerServer implements AutoCloseable {
    /**
     * The message size limit: the largest command that any setting allows, plus the commands that precede it in its
     * frame.
     */
    private static final int MESSAGE_BYTES_MAX = 18 << 20;

    private static final long HELD_BYTES_MIN = 32 << 20;

    /**
     * The receive memory budget holds this many maximum-size requests, because each other member may be sending one.
     */
    private static final long LARGEST_REQUESTS = 8;

    /** The limit of concurrent calls per connection. Further calls are queued at the calling member. */
    private static final int CALLS_MAX = 256;

    private static final long HANDSHAKE_SECONDS = 10;

    private final Server server;

    /** Creates the server; no port is bound yet. */
    public PeerServer(GroveConfig config, PeerTls tls, Recognition recognition, BindableService... services) {
        long keepAliveMs = config.get(Settings.KEEP_ALIVE);
        InetSocketAddress address = new InetSocketAddress(
                config.listenHost(), config.ensemble().selfAddress().peerPort());
        long heldMax = Math.max(HELD_BYTES_MIN, LARGEST_REQUESTS * config.get(Settings.REQUEST_BYTES_MAX));
        BufferBudget held =
                new BufferBudget(Overload.BYTES, heldMax, config.get(Settings.REQUEST_TIMEOUT), new SystemTicker());
        this.server = NettyServerBuilder.forAddress(address, PeerEntrance.credentials(tls, held))
                .directExecutor()
                .intercept(new MembersOnly(tls))
                // This interceptor runs first, so that a member with an empty directory learns of callers whose hosts
                // it does not know.
                .intercept(new PeerHandshakeInterceptor(recognition))
                .fallbackHandlerRegistry(new WrongPort(recognition))
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_MAX)
                // Disable decompression: members do not compress, and a small message must not expand into a large one.
                .decompressorRegistry(DecompressorRegistry.emptyInstance())
                .keepAliveTime(keepAliveMs, TimeUnit.MILLISECONDS)
                .keepAliveTimeout(keepAliveMs, TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addServices(
                        Stream.of(services).map(BindableService::bindService).toList())
                .build();
    }

    /**
     * Binds the port and starts to serve.
     *
     * @throws IOException when the port cannot be bound
     */
    public void start() throws IOException {
        server.start();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
