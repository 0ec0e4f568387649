package io.grove.server.endpoint.grpc;

import io.grove.api.v1.GetHoldersRequest;
import io.grove.api.v1.GetHoldersResponse;
import io.grove.api.v1.LockRequest;
import io.grove.api.v1.LockResponse;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.UnlockRequest;
import io.grove.api.v1.UnlockResponse;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.LockMapping;
import io.grove.server.longpoll.LockCall;
import io.grove.server.longpoll.LockClaim;
import io.grove.server.longpoll.UnlockCall;
import io.grove.server.request.Credential;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.tree.ZnodePath;
import io.grpc.stub.StreamObserver;

/** Locks, elections and semaphores for clients that make unary calls. */
final class LockGrpcService extends LockServiceGrpc.LockServiceImplBase {
    private final EndpointServices services;
    private final CallRequests requests;
    private final UnaryResponses calls;
    private final WaitingCalls waits;
    private final Headers headers;

    LockGrpcService(EndpointServices services, UnaryResponses calls, WaitingCalls waits, Headers headers) {
        this.services = services;
        this.requests = new CallRequests(services);
        this.calls = calls;
        this.waits = waits;
        this.headers = headers;
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        calls.run(
                Operation.LOCK,
                observer,
                timeoutMs -> {
                    LockClaim claim = LockMapping.claim(request);
                    boolean isWrite = !claim.isQueued(services.core().state());
                    requests.record(
                            Operation.LOCK,
                            claim.session(),
                            isWrite,
                            claim.queue().value());
                    return waits.start(
                            new LockCall(waits.context(timeoutMs), claim, services.ticker()), request.getWait());
                },
                response -> LockMapping.toProto((Reply.Contender) response.reply())
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        calls.run(
                Operation.UNLOCK,
                observer,
                timeoutMs -> {
                    Credential session = FieldMapping.credential(request.hasSession(), request.getSession());
                    ZnodePath queue = LockMapping.queue(request.getPath());
                    requests.record(Operation.UNLOCK, session, true, queue.value());
                    return new UnlockCall(waits.context(timeoutMs), session, queue, LockMapping.token(request)).start();
                },
                response -> UnlockResponse.newBuilder()
                        .setHeader(headers.of(response))
                        .build());
    }

    @Override
    public void getHolders(GetHoldersRequest request, StreamObserver<GetHoldersResponse> observer) {
        calls.run(
                Operation.GET_HOLDERS,
                observer,
                timeoutMs -> requests.submit(Operation.GET_HOLDERS, LockMapping.holders(request), timeoutMs),
                response -> LockMapping.toProto((Reply.Holders) response.reply())
                        .setHeader(headers.ofRead(request.getRead(), response))
                        .build());
    }
}
