package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.history.KeptHistory;
import io.grove.server.config.ConfigException;
import io.grove.server.config.ConfigLoader;
import io.grove.server.config.GroveConfig;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.security.Authenticator;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimNode;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The session stream service of a simulated member's current incarnation. */
public final class SimSessionEndpoint {
    private static final long REQUEST_TIMEOUT_MS = 500;
    private static final GroveConfig CONFIG = config();
    private static final ServerMeters METERS = new ServerMeters(new SimpleMeterRegistry());

    private final SessionGrpcService service;

    /** Creates the gRPC endpoint of this member. */
    public SimSessionEndpoint(SimNode node) {
        SimClock clock = node.clock();
        EndpointServices services = new EndpointServices(
                CONFIG,
                node.core(),
                new Authenticator("SHA-1", "", List.of()),
                node.log(),
                () -> "",
                List::of,
                () -> "",
                () -> CompletableFuture.completedFuture(null),
                SimEndpoint.noChecks(clock),
                SimEndpoint.noPeers(),
                SimEndpoint.alone(node.log(), clock, clock),
                () -> CompletableFuture.completedFuture(false),
                Optional::empty,
                () -> KeptHistory.NONE,
                METERS,
                SimEndpoint.audit(CONFIG, node.core(), clock),
                null,
                clock,
                clock);
        UnaryResponses calls = new UnaryResponses(METERS, clock, clock, REQUEST_TIMEOUT_MS);
        service = new SessionGrpcService(
                services,
                calls,
                new Headers(CONFIG.ensemble(), Optional::empty, node.log(), node.core()::staleMs),
                clock,
                () -> clock);
    }

    private static GroveConfig config() {
        try {
            return ConfigLoader.load(
                            List.of(
                                    "--cluster=test",
                                    "--member=m1",
                                    "--members=m1=127.0.0.1:1:2:3",
                                    "--data=unused",
                                    "--writes.in.flight.max=30"),
                            Map.of())
                    .config();
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    /** Opens a stream, and returns the observer to which the client sends its frames. */
    public StreamObserver<ConnectRequest> connect(ServerCallStreamObserver<ConnectResponse> call) {
        return service.connect(call);
    }
}
