package io.grove.server.peer;

import io.grove.peer.v1.GetSecretHashRequest;
import io.grove.peer.v1.GetSecretHashResponse;
import io.grove.peer.v1.OperatorServiceGrpc;
import io.grpc.stub.StreamObserver;

/** Tells other members the hash of this member's operator secret. */
public final class OperatorGrpcService extends OperatorServiceGrpc.OperatorServiceImplBase {
    private final GetSecretHashResponse response;

    public OperatorGrpcService(String member, String hash) {
        response = GetSecretHashResponse.newBuilder()
                .setMember(member)
                .setHash(hash)
                .build();
    }

    @Override
    public void getSecretHash(GetSecretHashRequest request, StreamObserver<GetSecretHashResponse> observer) {
        observer.onNext(response);
        observer.onCompleted();
    }
}
