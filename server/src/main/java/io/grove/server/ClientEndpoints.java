package io.grove.server;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.console.ConsoleServer;
import io.grove.server.endpoint.AddressLimit;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.NetworkBuffers;
import io.grove.server.endpoint.grpc.GrpcEndpoint;
import io.grove.server.endpoint.zookeeper.ZooKeeperEndpoint;
import io.grove.server.http.HttpReply;
import io.grove.server.peer.PeerCalls;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.request.Overload;
import io.grove.server.sasl.SaslSetupException;
import io.grove.server.shares.Reserves;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of a member that serves clients: the client port, the ports for ZooKeeper clients, and the console. */
final class ClientEndpoints implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroveServer.class);
    private static final long STREAMS_END_MS = 1_000;

    private final GroveConfig config;
    private final GrpcEndpoint grpc;
    private final ZooKeeperEndpoint zookeeper;
    private final PortsAfterMove zookeeperPorts;
    private final @Nullable ConsoleServer console;

    ClientEndpoints(EndpointServices services, PeerCalls peers, @Nullable EndpointTls tls, long connectionsMax) {
        config = services.config();
        NetworkBuffers buffers = NetworkBuffers.of(config, connectionsMax, services.ticker(), services.meters());
        RequestPipeline pipeline = services.core().pipeline();
        pipeline.followFreeConnections(buffers.connections()::free);
        pipeline.followSendBuffers(buffers.responses());
        pipeline.followConnectionReserve(buffers.connections());
        pipeline.reserves()
                .add(Overload.CONNECTIONS.label(), buffers.connections().reserve());
        new AddressLimit(config.get(Settings.CONNECTIONS_PER_ADDRESS_MAX))
                .report(pipeline.reserves(), Reserves.CONNECTIONS_PER_ADDRESS, buffers.connections()::ofBusiestAddress);
        grpc = new GrpcEndpoint(services, buffers, ServerVersion.read(), tls);
        zookeeper = new ZooKeeperEndpoint(services, buffers, tls);
        zookeeperPorts = new PortsAfterMove(services);
        console = config.get(Settings.CONSOLE_PORT) == 0 ? null : new ConsoleServer(services, grpc, peers, tls);
    }

    GrpcEndpoint grpc() {
        return grpc;
    }

    /** The handler for ZooKeeper's commands on the admin port; null if ZooKeeper clients are not served. */
    @Nullable Function<String, HttpReply> commands() {
        return config.servesZooKeeper() ? zookeeper::command : null;
    }

    /** Reads the files that the ports need, so that a mistake in them is reported before the Raft log is replayed. */
    void open() throws ServerStartException {
        try {
            zookeeper.openSasl();
        } catch (SaslSetupException e) {
            throw new ServerStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Opens the ports. Readiness does not wait for the console. */
    void start(Readiness readiness, EarlyPorts earlyPorts) throws ServerStartException {
        Port.CLIENT.bind(config, grpc::start);
        earlyPorts.close();
        zookeeperPorts.open(Port.ZOOKEEPER, zookeeper::start);
        zookeeperPorts.open(Port.SECURE_ZOOKEEPER, zookeeper::startSecure);
        readiness.listening();
        if (console != null) {
            Port.CONSOLE.bind(config, console::start);
        }
    }

    /** Accepts no new calls; those in progress continue. */
    void drain() {
        grpc.drain();
        zookeeperPorts.close();
        zookeeper.drain();
    }

    /** Waits briefly for the calls in progress, and closes the ports. */
    @Override
    public void close() {
        try {
            if (!grpc.awaitEnd(STREAMS_END_MS)) {
                LOG.info("event=streams_cut after_ms={}", STREAMS_END_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (console != null) {
            console.close();
        }
        grpc.close();
        zookeeper.close();
    }
}
