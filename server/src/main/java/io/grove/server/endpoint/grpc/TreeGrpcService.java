package io.grove.server.endpoint.grpc;

import io.grove.api.v1.TreeServiceGrpc;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.OperationRow;
import io.grove.server.endpoint.grpc.mapping.Operations;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

/** Unary calls on the tree: one method for each row of {@link Operations#UNARY}, and scans. */
final class TreeGrpcService implements BindableService {
    private final CallRequests requests;
    private final UnaryResponses calls;
    private final Headers headers;
    private final ScanCalls scans;

    TreeGrpcService(CallRequests requests, UnaryResponses calls, Headers headers, ScanCalls scans) {
        this.scans = scans;
        this.requests = requests;
        this.calls = calls;
        this.headers = headers;
    }

    /** gRPC refuses to build a service that lacks a method of the protocol. */
    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(TreeServiceGrpc.getServiceDescriptor());
        Operations.UNARY.forEach(operation -> add(service, operation));
        return service.addMethod(TreeServiceGrpc.getScanMethod(), ServerCalls.asyncServerStreamingCall(scans::run))
                .build();
    }

    private <Q, R> void add(ServerServiceDefinition.Builder service, OperationRow.Unary<Q, R> operation) {
        service.addMethod(
                operation.method(),
                ServerCalls.asyncUnaryCall((request, observer) -> run(operation, request, observer)));
    }

    private <Q, R> void run(OperationRow.Unary<Q, R> operation, Q request, StreamObserver<R> observer) {
        calls.run(
                operation.row().label(),
                observer,
                timeoutMs -> requests.submit(operation.row().label(), operation.decode(request), timeoutMs),
                response -> operation.encode(request, response, headers));
    }
}
