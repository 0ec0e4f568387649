package io.grove.server.console;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.http.Http1Connection;
import io.grove.server.http.HttpListener;
import io.grove.server.metrics.LoadHistory;
import io.grove.server.peer.PeerCalls;
import io.grove.server.security.ClientAuth;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The console port. It has separate threads, so that probes and clients never wait for console pages, however many are
 * open.
 */
public final class ConsoleServer implements AutoCloseable {
    private static final int THREADS = 2;

    private final EndpointServices services;
    private final GroveConfig config;
    private final @Nullable TlsGate tls;
    private final ConsoleService service;
    private final HttpListener listener = new HttpListener("grove-console-io", THREADS);

    /**
     * Creates the server; no port is bound yet.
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
                tls == null || files == null ? null : new TlsGate(tls, files.clientAuth() != ClientAuth.NONE, service);
    }

    /**
     * Binds the port and starts to serve.
     *
     * @throws IOException when the port cannot be bound
     */
    public void start() throws IOException {
        listener.bind(
                new InetSocketAddress(config.listenHost(), config.get(Settings.CONSOLE_PORT)),
                tls == null ? connection -> Http1Connection.addLast(connection, service) : tls::addTo);
        LoadHistory history = services.meters().history();
        history.start(services.ticker().nanos());
        services.scheduler().repeat(() -> history.sample(services.ticker().nanos()), LoadHistory.PERIOD_MS);
    }

    @Override
    public void close() {
        listener.close();
        service.close();
    }
}
