package io.grove.server.peer;

import com.google.protobuf.Empty;
import io.grove.api.internal.net.PeerPortAdvice;
import io.grove.peer.v1.PeerProto;
import io.grove.replication.Member;
import io.grove.replication.Recognition;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import org.jspecify.annotations.Nullable;

/** Handles calls that the peer port does not serve, by directing the caller to the client port. */
final class WrongPort extends HandlerRegistry {
    private static final String MEMBER_SERVICES = PeerProto.getDescriptor().getPackage() + ".";
    private static final MethodDescriptor.Marshaller<Empty> UNREAD = ProtoUtils.marshaller(Empty.getDefaultInstance());

    private final Recognition recognition;

    WrongPort(Recognition recognition) {
        this.recognition = recognition;
    }

    /** Whether only members call this method, so that its caller has not mistaken the port. */
    static boolean isOnlyForMembers(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().startsWith(MEMBER_SERVICES);
    }

    /** Ends a call with the status by which all client libraries recognize another kind of server. */
    <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call) {
        Member self = recognition.handshake().sender().member();
        Metadata trailers = new Metadata();
        trailers.put(PeerPortAdvice.CLIENT_ADDRESS, self.clientAddress());
        call.close(Status.UNIMPLEMENTED.withDescription(PeerPortAdvice.text(self.clientAddress())), trailers);
        return new ServerCall.Listener<>() {};
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(UNREAD, UNREAD)
                .setType(MethodDescriptor.MethodType.UNKNOWN)
                .setFullMethodName(name)
                .build();
        return ServerMethodDefinition.create(method, (call, _) -> reject(call));
    }
}
