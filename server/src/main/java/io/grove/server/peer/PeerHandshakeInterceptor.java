package io.grove.server.peer;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.peer.v1.ConnectionServiceGrpc;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.Identity;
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
import java.util.Set;

/**
 * Validates the handshake of each call on the peer port. This member's own handshake is sent in the response headers,
 * or in the trailers after an identity mismatch.
 */
final class PeerHandshakeInterceptor implements ServerInterceptor {
    static final Metadata.Key<String> HANDSHAKE = Metadata.Key.of("grove-greeting", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * The calls that reveal what clients do. A process that is waiting to be added passes the handshake with only the
     * ensemble's name, so these calls also need a caller from the member list.
     */
    private static final Set<String> ABOUT_CLIENTS = Set.of(
            ClusterServiceGrpc.getListAuditRecordsMethod().getFullMethodName(),
            ConnectionServiceGrpc.getDescribeConnectionsMethod().getFullMethodName());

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
            return WrongPort.isOnlyForMembers(call.getMethodDescriptor())
                    ? reject(call, recognition.baseline().rejectWithoutHandshake(host(call)), new Metadata())
                    : new WrongPort(recognition).reject(call);
        }
        if (!isOpen(call.getMethodDescriptor())) {
            Optional<String> mismatch = recognition.rejectionOfCaller(handshake, host(call));
            if (mismatch.isPresent()) {
                return reject(call, mismatch.get(), withHandshake(new Metadata()));
            }
            IdentityHandshake caller = IdentityHandshake.parse(handshake);
            Optional<String> tooOld = recognition.baseline().rejectionOf(caller);
            if (tooOld.isPresent()) {
                return reject(call, tooOld.get(), new Metadata());
            }
            if (ABOUT_CLIENTS.contains(call.getMethodDescriptor().getFullMethodName()) && !isListed(caller.sender())) {
                return reject(call, caller.sender() + " has not been admitted to the ensemble", new Metadata());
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

    private boolean isListed(Identity caller) {
        return caller.admission() != Identity.WAITING
                && recognition.membership().contains(caller.member().id());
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
