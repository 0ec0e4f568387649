package io.grove.server.endpoint.grpc;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.EndpointTls;
import io.grove.server.endpoint.EventLoops;
import io.grove.server.endpoint.LargeRequests;
import io.grove.server.endpoint.NetworkBuffers;
import io.grove.server.endpoint.grpc.json.JsonCalls;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.http.PageGuard;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Request;
import io.grove.server.security.Authenticator;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Workers;
import io.grove.server.tracing.Spans;
import io.grove.tree.Caller;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server for clients: the services of {@code grove.v1}, health and reflection. Requests run on gRPC's event
 * loops, because the pipeline never blocks; only large ones run elsewhere, see {@link MessageLimits}. The frames of
 * session streams are sent on the loops, too; a few separate threads send other asynchronous responses.
 */
public final class GrpcEndpoint implements AutoCloseable {
    /**
     * The size limit of a call's headers: large enough for the largest token, as with HTTP/1.1. gRPC's default is half
     * that token's size.
     */
    private static final int HEADERS_BYTES_MAX = 2 * Authenticator.CREDENTIAL_BYTES_MAX;

    /** The client libraries combine requests into frames of this size, however low the request size limit is. */
    private static final int LIBRARY_FRAME_BYTES = 256 << 10;

    private static final int DRAIN_THREADS = 2;
    private static final long CONNECTION_IDLE_MINUTES = 5;

    private final EndpointServices services;
    private final EventLoops loops = new EventLoops();
    private final Workers executor = new Workers("grove-endpoint", DRAIN_THREADS);
    /** Sends only heartbeat responses, so that nothing delays them. */
    private final Workers heartbeatExecutor = new Workers("grove-keepalive", 1);

    private final Workers parsers = LargeRequests.threads("grove-parse");
    private final HealthStatusManager health = new HealthStatusManager();
    private final UnaryResponses calls;
    private final Workers backupWriter = new Workers("grove-backup", 1);
    private final Workers historyWriters = new Workers("grove-history-read", HistoryGrpcService.CALLS_MAX);
    private final Workers historyReplays = Workers.inBackground("grove-history-replay", 1);
    private final ClusterGrpcService cluster;
    private final ReadableRecords records;

    private final JsonCalls consoleCalls;
    private final Server server;
    private final List<String> serviceNames;
    private @Nullable ScheduledTask healthChecks;

    /**
     * Creates the server; no port is bound yet.
     *
     * @param tls the TLS configuration, which has to be started before the server; null for plain text
     */
    public GrpcEndpoint(EndpointServices services, NetworkBuffers buffers, String version, @Nullable EndpointTls tls) {
        this.services = services;
        GroveConfig config = services.config();
        Headers headers = new Headers(config.ensemble(), services.ensemble(), services.log(), services.core()::staleMs);
        Spans spans = services.spans();
        this.calls = new UnaryResponses(
                services.meters(), services.ticker(), executor, config.get(Settings.REQUEST_TIMEOUT));
        WaitingCalls waits = new WaitingCalls(services, executor);

        HistorySensitivity sensitivity = new HistorySensitivity(services.history(), historyReplays);
        services.core().observe(sensitivity);
        records = new ReadableRecords(config.ensemble().self().value(), services.core()::state, sensitivity);
        BackupCalls backups = new BackupCalls(services, headers, sensitivity, executor, backupWriter);
        cluster = new ClusterGrpcService(
                services, headers, version, backups, records, new ProtectedPast(sensitivity), calls);
        ClientLimits limits = new ClientLimits(config, services.meters());
        limits.report(services.core().pipeline().reserves());
        List<ServerServiceDefinition> own = List.of(
                LateParsing.of(new TreeGrpcService(new CallRequests(services), calls, headers, scans(headers))),
                LateParsing.of(new SessionGrpcService(services, calls, headers, heartbeatExecutor, loops::current)),
                LateParsing.of(new WatchGrpcService(services, calls, waits, headers, executor)),
                LateParsing.of(new LockGrpcService(services, calls, waits, headers)),
                LateParsing.of(cluster),
                LateParsing.of(new AccessGrpcService(services, calls, headers)));

        LargeRequests large = new LargeRequests(parsers);
        MessageLimits messages = new MessageLimits(buffers, large, messageBytesMax(config));
        JsonCalls.Limits bodies =
                new JsonCalls.Limits(messageBytesMax(config), config.get(Settings.REQUEST_TIMEOUT), buffers, large);
        // The last interceptor sees calls first, so it also sees the calls that the others reject.
        List<ServerInterceptor> interceptors = new ArrayList<>(List.of(
                new CrashGuard(),
                new CredentialCalls(services, loops::current, false),
                messages,
                limits,
                new RejectedCalls()));
        if (spans != null) {
            interceptors.add(new TracedCalls(spans));
        }
        consoleCalls = json(own, interceptors, limits, bodies, new PageGuard(List.of(), ""));
        // Throttle passwords on the client port. The console's calls are exempt, because their password was already
        // throttled at login.
        interceptors.set(interceptors.indexOf(messages) - 1, new CredentialCalls(services, loops::current, true));
        Reflection reflection = new Reflection();
        List<ServerServiceDefinition> all = new ArrayList<>(own);
        all.addAll(reflection.services());
        JsonCalls json = json(all, interceptors, limits, bodies, PageGuard.of(config));
        NettyServerBuilder builder = builder(config, credentials(tls, json, buffers, config));
        interceptors.forEach(builder::intercept);
        all.forEach(builder::addService);
        this.server = loops.serve(builder, buffers.connections())
                .addTransportFilter(limits)
                .addService(LateParsing.of(health.getHealthService()))
                .addService(LateParsing.of(new MoveGrpcService(services, calls, backups)))
                .addService(LateParsing.of(
                        new HistoryGrpcService(services, sensitivity, executor, historyWriters, historyReplays)))
                .build();
        this.serviceNames = publicNames(server);
        reflection.describe(server);
    }

    /** The services of the API, each of which has a health status. */
    private static List<String> publicNames(Server server) {
        return server.getImmutableServices().stream()
                .map(service -> service.getServiceDescriptor().getName())
                .filter(name -> name.startsWith("grove.v1."))
                .toList();
    }

    /** Exposes the services to clients that use the Connect protocol. */
    private static JsonCalls json(
            List<ServerServiceDefinition> services,
            List<ServerInterceptor> interceptors,
            ClientLimits limits,
            JsonCalls.Limits bodies,
            PageGuard guard) {
        return new JsonCalls(
                services.stream()
                        .map(service -> ServerInterceptors.intercept(service, interceptors))
                        .toList(),
                List.of("authorization", "traceparent", "tracestate"),
                limits,
                bodies,
                guard);
    }

    private static ServerCredentials credentials(
            @Nullable EndpointTls tls, JsonCalls json, NetworkBuffers buffers, GroveConfig config) {
        return InternalNettyServerCredentials.create(ArrivingFrames.at(
                tls == null ? new ClientPortPlain(json) : new ClientPortTls(tls.context(), json),
                buffers,
                messageBytesMax(config)));
    }

    /**
     * The size above which gRPC does not read a message at all. It exceeds {@code request.bytes.max}, so that the
     * pipeline can reject an oversized request with a typed error, and a frame can hold several requests.
     */
    private static int messageBytesMax(GroveConfig config) {
        return 2 * Math.max(config.get(Settings.REQUEST_BYTES_MAX), LIBRARY_FRAME_BYTES) + (64 << 10);
    }

    private ScanCalls scans(Headers headers) {
        long timeoutMs = services.config().get(Settings.REQUEST_TIMEOUT);
        return new ScanCalls(
                ScanCalls.Pages.of(new CallRequests(services), timeoutMs),
                headers::of,
                services.meters(),
                services.ticker(),
                executor,
                services.scheduler());
    }

    private static NettyServerBuilder builder(GroveConfig config, ServerCredentials credentials) {
        long keepAliveMs = config.get(Settings.KEEP_ALIVE);
        InetSocketAddress address = new InetSocketAddress(
                config.listenHost(), config.ensemble().selfAddress().clientPort());
        return NettyServerBuilder.forAddress(address, credentials)
                .directExecutor()
                // A fixed window saves the pings with which gRPC measures each new connection.
                .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                .decompressorRegistry(RequestBytes.LEFT_COMPRESSED)
                .maxInboundMessageSize(messageBytesMax(config))
                .maxInboundMetadataSize(HEADERS_BYTES_MAX)
                // Closes idle connections, which ClientLimits does not count if they make no calls. Clients reconnect
                // when they need to.
                .maxConnectionIdle(CONNECTION_IDLE_MINUTES, TimeUnit.MINUTES)
                .keepAliveTime(keepAliveMs, TimeUnit.MILLISECONDS)
                .keepAliveTimeout(keepAliveMs, TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /**
     * Binds the port and starts to serve.
     *
     * @throws IOException when the port cannot be bound
     */
    public void start() throws IOException {
        checkHealth();
        server.start();
        healthChecks =
                services.scheduler().repeat(this::checkHealth, services.config().get(Settings.TICK));
    }

    private void checkHealth() {
        ServingStatus status = services.core().isInContact() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        for (String name : serviceNames) {
            // The cluster service responds even without a leader.
            health.setStatus(name, name.equals(ClusterServiceGrpc.SERVICE_NAME) ? ServingStatus.SERVING : status);
        }
    }

    /** The calls for the console; other web pages must not read their responses. */
    public JsonCalls consoleCalls() {
        return consoleCalls;
    }

    /** Returns the caller on a connection. The {@code authorization} counts only if it is already known to be valid. */
    public Caller caller(Attributes connection, @Nullable String authorization) {
        Caller known = Callers.ofConnection(connection);
        Request.Authenticate presented = Callers.credential(authorization);
        return presented == null
                ? known
                : known.with(services.core()
                        .credentials()
                        .examineWithoutRateLimit(known, presented.scheme(), presented.credential())
                        .getNow(Proof.NONE)
                        .proven());
    }

    /** This member's status, including the configuration details that only callers with the duty OBSERVE may see. */
    public GetStatusResponse status() {
        return cluster.status();
    }

    /** Decides which audit records a caller may read. */
    public ReadableRecords readableRecords() {
        return records;
    }

    /** A page of audit records, for a caller who may read them. */
    public CompletableFuture<ListAuditRecordsResponse> auditRecords(ListAuditRecordsRequest request) {
        return cluster.auditRecords(request);
    }

    /**
     * Notifies clients and load balancers to use other members, and accepts no new calls; calls in progress continue.
     */
    public void drain() {
        if (healthChecks != null) {
            healthChecks.cancel();
        }
        health.enterTerminalState();
        server.shutdown();
    }

    /**
     * Waits until all calls have ended, with a time limit; after half of it, the remaining unary calls are ended.
     *
     * @return whether all have ended
     */
    public boolean awaitEnd(long timeoutMs) throws InterruptedException {
        if (server.awaitTermination(timeoutMs / 2, TimeUnit.MILLISECONDS)) {
            return true;
        }
        calls.giveUp();
        return server.awaitTermination(timeoutMs / 2, TimeUnit.MILLISECONDS);
    }

    /** Ends all remaining calls. */
    @Override
    public void close() {
        server.shutdownNow();
        parsers.close();
        backupWriter.close();
        historyWriters.close();
        historyReplays.close();
        executor.close();
        heartbeatExecutor.close();
        loops.close();
    }
}
