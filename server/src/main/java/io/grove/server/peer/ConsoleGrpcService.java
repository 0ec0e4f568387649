package io.grove.server.peer;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves this member's data to the consoles of other members. The calling member has already authorized the user. */
public final class ConsoleGrpcService extends ClusterServiceGrpc.ClusterServiceImplBase {
    private final Supplier<GetStatusResponse> status;
    private final Function<ListAuditRecordsRequest, CompletableFuture<ListAuditRecordsResponse>> auditRecords;

    /**
     * Creates the service.
     *
     * @param status this member's status, as reported to clients
     * @param auditRecords reads a page of audit records
     */
    public ConsoleGrpcService(
            Supplier<GetStatusResponse> status,
            Function<ListAuditRecordsRequest, CompletableFuture<ListAuditRecordsResponse>> auditRecords) {
        this.status = status;
        this.auditRecords = auditRecords;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        observer.onNext(status.get());
        observer.onCompleted();
    }

    @Override
    public void listAuditRecords(ListAuditRecordsRequest request, StreamObserver<ListAuditRecordsResponse> observer) {
        // With a handler set, gRPC drops a response to a disconnected member instead of throwing an exception.
        ((ServerCallStreamObserver<ListAuditRecordsResponse>) observer).setOnCancelHandler(() -> {});
        CompletableFuture<Void> _ = auditRecords.apply(request).handle((page, failure) -> {
            if (failure == null) {
                observer.onNext(page);
                observer.onCompleted();
            } else {
                observer.onError(Status.UNAVAILABLE
                        .withDescription(String.valueOf(failure.getMessage()))
                        .asRuntimeException());
            }
            return null;
        });
    }
}
