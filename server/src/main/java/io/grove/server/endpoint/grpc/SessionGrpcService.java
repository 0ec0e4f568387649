package io.grove.server.endpoint.grpc;

import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.CloseSessionResponse;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.HeartbeatRequest;
import io.grove.api.v1.HeartbeatResponse;
import io.grove.api.v1.KeepAliveRequest;
import io.grove.api.v1.KeepAliveResponse;
import io.grove.api.v1.KillSessionRequest;
import io.grove.api.v1.KillSessionResponse;
import io.grove.api.v1.ListSessionsRequest;
import io.grove.api.v1.ListSessionsResponse;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.OpenSessionResponse;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.WhoAmIRequest;
import io.grove.api.v1.WhoAmIResponse;
import io.grove.api.v1.WriteRequest;
import io.grove.api.v1.WriteResponse;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.NumberedWriteMapping;
import io.grove.server.endpoint.grpc.mapping.ReadMapping;
import io.grove.server.endpoint.grpc.mapping.ReplyMapping;
import io.grove.server.endpoint.grpc.mapping.SessionMapping;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Session streams, and the sessions of clients that make unary calls. */
final class SessionGrpcService extends SessionServiceGrpc.SessionServiceImplBase {
    /** A lease is shorter than its session's timeout, because the clocks of client and leader may drift apart. */
    private static final int LEASE_PERCENT = 98;

    private final EndpointServices services;
    private final CallRequests requests;
    private final UnaryResponses calls;
    private final UnaryResponses heartbeats;
    private final Headers headers;
    private final Executor executor;
    private final Supplier<Executor> ownLoop;

    /**
     * Creates the service.
     * @param executor sends the heartbeat responses for clients without a stream
     * @param ownLoop supplies the event loop of the current call's connection, which sends the stream's frames
     */
    SessionGrpcService(
            EndpointServices services,
            UnaryResponses calls,
            Headers headers,
            Executor executor,
            Supplier<Executor> ownLoop) {
        this.services = services;
        this.requests = new CallRequests(services);
        this.calls = calls;
        this.heartbeats = calls.on(executor);
        this.headers = headers;
        this.executor = executor;
        this.ownLoop = ownLoop;
    }

    @Override
    public StreamObserver<ConnectRequest> connect(StreamObserver<ConnectResponse> observer) {
        return new SessionConnection(
                services, headers, ownLoop.get(), (ServerCallStreamObserver<ConnectResponse>) observer);
    }

    @Override
    public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionResponse> observer) {
        calls.run(
                Operation.OPEN_SESSION,
                observer,
                timeoutMs -> services.core()
                        .pipeline()
                        .unary()
                        .openSession(
                                new OpenSessionParams(
                                        FieldMapping.timeoutMs(request.hasTimeout(), request.getTimeout()),
                                        request.getClientName(),
                                        request.getLabelsMap()),
                                Callers.current(),
                                timeoutMs),
                this::opened);
    }

    private OpenSessionResponse opened(ServerResponse response) {
        Reply.SessionOpened opened = (Reply.SessionOpened) response.reply();
        return OpenSessionResponse.newBuilder()
                .setHeader(headers.of(response))
                .setSession(FieldMapping.credential(opened.sessionId(), opened.secret()))
                .setTimeout(FieldMapping.duration(opened.timeoutMs()))
                .setLeaseMs(leaseMs(opened.timeoutMs()))
                .build();
    }

    private static int leaseMs(long timeoutMs) {
        return Math.toIntExact(timeoutMs * LEASE_PERCENT / 100);
    }

    @Override
    public void listSessions(ListSessionsRequest request, StreamObserver<ListSessionsResponse> observer) {
        calls.run(
                Operation.LIST_SESSIONS,
                observer,
                timeoutMs -> services.core()
                        .pipeline()
                        .unary()
                        .submitUnary(ReadMapping.UNARY.listSessions(request), Callers.current(), timeoutMs),
                response -> SessionMapping.sessions((Reply.Sessions) response.reply(), services.core()::connectionsHere)
                        .setHeader(headers.ofRead(request.getRead(), response))
                        .build());
    }

    @Override
    public void killSession(KillSessionRequest request, StreamObserver<KillSessionResponse> observer) {
        calls.run(
                Operation.KILL_SESSION,
                observer,
                timeoutMs -> services.core()
                        .pipeline()
                        .unary()
                        .killSession(
                                SessionMapping.sessionId(request.getSessionId()),
                                request.getNow(),
                                Callers.current(),
                                timeoutMs),
                response -> KillSessionResponse.newBuilder()
                        .setHeader(headers.of(response))
                        .setPending(exists(request.getSessionId()))
                        .build());
    }

    private boolean exists(long session) {
        return services.core().state().sessions().find(SessionMapping.sessionId(session)) != null;
    }

    @Override
    public void whoAmI(WhoAmIRequest request, StreamObserver<WhoAmIResponse> observer) {
        calls.run(
                Operation.WHO_AM_I,
                observer,
                timeoutMs -> requests.submit(Operation.WHO_AM_I, new Request.WhoAmI(), timeoutMs),
                response -> ReplyMapping.whoAmI((Reply.CallerKnown) response.reply())
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public StreamObserver<KeepAliveRequest> keepAlive(StreamObserver<KeepAliveResponse> observer) {
        return new KeepAliveStream(services, headers, executor, (ServerCallStreamObserver<KeepAliveResponse>) observer);
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> observer) {
        heartbeats.run(
                Operation.KEEP_ALIVE,
                observer,
                timeoutMs -> services.core()
                        .pipeline()
                        .unary()
                        .keepAlive(FieldMapping.credential(request.hasSession(), request.getSession()), timeoutMs),
                response -> HeartbeatResponse.newBuilder()
                        .setHeader(headers.of(response))
                        .setLeaseMs(leaseMs(((Reply.KeptAlive) response.reply()).timeoutMs()))
                        .build());
    }

    @Override
    public void write(WriteRequest request, StreamObserver<WriteResponse> observer) {
        NumberedWriteMapping mapping = new NumberedWriteMapping(request);
        calls.run(
                mapping.operation(),
                observer,
                timeoutMs -> requests.submit(mapping.operation(), mapping.request(), timeoutMs),
                response -> mapping.response(response)
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public void closeSession(CloseSessionRequest request, StreamObserver<CloseSessionResponse> observer) {
        calls.run(
                Operation.CLOSE_SESSION,
                observer,
                timeoutMs -> services.core()
                        .pipeline()
                        .unary()
                        .closeSession(
                                FieldMapping.credential(request.hasSession(), request.getSession()),
                                Callers.current(),
                                timeoutMs),
                response -> CloseSessionResponse.newBuilder()
                        .setHeader(headers.of(response))
                        .build());
    }
}
