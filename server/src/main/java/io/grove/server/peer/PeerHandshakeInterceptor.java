package io.grove.server.peer;

import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.Recognition;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Validates the handshake of each call on the peer port. This member's own handshake is sent in the response headers,
 * or in the trailers after an identity mismatch.
 */
final class PeerHandshakeInterceptor implements ServerInterceptor {
    static final Metadata.Key<String> HANDSHAKE = Metadata.Key.of("grove-greeting", Metadata.ASCII_STRING_MARSHALLER);

    private final Recognition recognition;

    PeerHandshakeInterceptor(Recognition recognition) {
        this.recognition = recognition;
    }

    /**
     * Whether non-members may make the call. They may ask for the member list, as do a joining member, a removed
     * member, and a member with a wrong data directory.
     */
    static boolean isOpen(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(PeerServiceGrpc.getDescribeMembersMethod().getFullMethodName());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String handshake = headers.get(HANDSHAKE);
        if (handshake == null) {
            return reject(call, recognition.baseline().rejectWithoutHandshake(host(call)), new Metadata());
        }
        if (!isOpen(call.getMethodDescriptor())) {
            Optional<String> mismatch = recognition.rejectionOfCaller(handshake, host(call));
            if (mismatch.isPresent()) {
                return reject(call, mismatch.get(), withHandshake(new Metadata()));
            }
            Optional<String> tooOld = recognition.baseline().rejectionOf(IdentityHandshake.parse(handshake));
            if (tooOld.isPresent()) {
                return reject(call, tooOld.get(), new Metadata());
            }
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata response) {
                        super.sendHeaders(withHandshake(response));
                    }
                },
                headers);
    }

    private static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call, String reason, Metadata trailers) {
        call.close(Status.FAILED_PRECONDITION.withDescription(reason), trailers);
        return new ServerCall.Listener<>() {};
    }

    private Metadata withHandshake(Metadata metadata) {
        metadata.put(HANDSHAKE, recognition.handshake().encode());
        return metadata;
    }

    private static String host(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from
                ? from.getHostString()
                : "an unknown host";
    }
}
