package io.grove.server.endpoint.grpc;

import io.grove.api.v1.KeepAliveRequest;
import io.grove.api.v1.KeepAliveResponse;
import io.grove.server.config.Settings;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.Overloads;
import io.grove.server.endpoint.grpc.mapping.ErrorMapping;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.request.Credential;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.ServerResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Receives heartbeats for sessions that have no session stream, and responds in order. Many heartbeats wait for
 * confirmation concurrently, because one stream may keep many sessions alive.
 */
final class KeepAliveStream implements StreamObserver<KeepAliveRequest> {
    /** The maximum pending heartbeats. Reading pauses at this limit. */
    private static final int PENDING_MAX = 5_000;

    private final EndpointServices services;
    private final Headers headers;
    private final Executor executor;
    private final ServerCallStreamObserver<KeepAliveResponse> call;
    private final long requestTimeoutMs;
    private final ArrayDeque<Heartbeat> pending = new ArrayDeque<>();
    private boolean isHeldBack;
    private boolean isHalfClosed;
    private boolean isEnded;

    private record Heartbeat(long sessionId, long start, CompletableFuture<ServerResponse> response) {}

    KeepAliveStream(
            EndpointServices services,
            Headers headers,
            Executor executor,
            ServerCallStreamObserver<KeepAliveResponse> call) {
        this.services = services;
        this.requestTimeoutMs = services.config().get(Settings.REQUEST_TIMEOUT);
        this.headers = headers;
        this.executor = executor;
        this.call = call;
        call.disableAutoRequest();
        call.setOnCancelHandler(this::forget);
        call.setOnReadyHandler(this::readOn);
        call.request(1);
    }

    @Override
    public void onNext(KeepAliveRequest request) {
        long start = services.ticker().nanos();
        Heartbeat heartbeat = new Heartbeat(request.getSession().getSessionId(), start, submit(request));
        synchronized (this) {
            pending.addLast(heartbeat);
            isHeldBack = true;
            readOn();
        }
        UnaryResponses.onResponse(heartbeat.response(), executor, response -> respondInOrder());
    }

    private CompletableFuture<ServerResponse> submit(KeepAliveRequest request) {
        try {
            Credential credential = FieldMapping.credential(request.hasSession(), request.getSession());
            return services.core().pipeline().unary().keepAlive(credential, requestTimeoutMs);
        } catch (RejectedException e) {
            return CompletableFuture.completedFuture(ServerResponse.at(0, e.rejection()));
        }
    }

    private synchronized void respondInOrder() {
        while (!isEnded && !pending.isEmpty() && pending.getFirst().response().isDone()) {
            respond(pending.removeFirst());
        }
        if (isHalfClosed && pending.isEmpty() && !isEnded) {
            complete();
        }
        readOn();
    }

    private void respond(Heartbeat heartbeat) {
        ServerResponse response = heartbeat.response().join();
        if (response.reply() instanceof Rejection rejection) {
            reject(rejection, heartbeat.start());
            return;
        }
        call.onNext(KeepAliveResponse.newBuilder()
                .setHeader(headers.of(response))
                .setSessionId(heartbeat.sessionId())
                .build());
        services.meters()
                .requestCompleted(
                        Operation.KEEP_ALIVE, ServerMeters.OK, services.ticker().nanos() - heartbeat.start());
    }

    /**
     * Reads the next heartbeat only if the client also reads the responses, which would otherwise accumulate without
     * limit.
     */
    private synchronized void readOn() {
        if (isHeldBack && !isEnded && call.isReady() && pending.size() < PENDING_MAX) {
            isHeldBack = false;
            call.request(1);
        }
    }

    private synchronized void reject(Rejection rejection, long start) {
        Overloads.count(services.meters(), rejection);
        services.meters()
                .requestCompleted(
                        Operation.KEEP_ALIVE,
                        rejection.reason().label(),
                        services.ticker().nanos() - start);
        if (!isEnded) {
            isEnded = true;
            call.onError(ErrorMapping.toException(rejection));
        }
    }

    private synchronized void forget() {
        isEnded = true;
    }

    private void complete() {
        isEnded = true;
        call.onCompleted();
    }

    @Override
    public void onError(Throwable cause) {
        forget();
    }

    @Override
    public synchronized void onCompleted() {
        isHalfClosed = true;
        if (pending.isEmpty() && !isEnded) {
            complete();
        }
    }
}
