package io.grove.client.internal;

import io.grove.api.v1.KeepAliveRequest;
import io.grove.api.v1.KeepAliveResponse;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Looks after a session while the messages of its stream are not read. gRPC reports the end of a stream only after its
 * last message, so the member may have ended the stream long ago, and heartbeats on it may go nowhere. The probe is
 * therefore a heartbeat itself, in a call of its own on the same connection.
 */
final class ContactProbe {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private ContactProbe() {}

    /** Asks as {@code Dialer.MemberStream.ask} describes; the answer arrives on the loop. */
    static void ask(Channel channel, SessionCredential session, Executor loop, Consumer<Optional<Boolean>> answered) {
        StreamObserver<KeepAliveResponse> outcome =
                UnaryCall.observer(kept -> answered.accept(Optional.of(true)), end -> {
                    switch (end.error().reason()) {
                        case REQUEST_TIMEOUT, TLS_FAILED -> {} // The connection's fault, not the member's.
                        default -> answered.accept(Optional.of(false));
                    }
                });
        StreamObserver<KeepAliveRequest> call = UnaryCall.stub(SessionServiceGrpc.newStub(channel), loop, LIMIT_NANOS)
                .keepAlive(outcome);
        call.onNext(KeepAliveRequest.newBuilder().setSession(session).build());
        call.onCompleted();
    }
}
