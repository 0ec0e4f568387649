package io.grove.server.kit;

import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.KillSessionRequest;
import io.grove.api.v1.ListSessionsRequest;
import io.grove.api.v1.ListSessionsResponse;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionDescription;
import io.grove.api.v1.SessionServiceGrpc;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** Manages other clients' sessions, in the same way for the clients of every endpoint. */
final class Administrator {
    private final SessionServiceGrpc.SessionServiceBlockingStub sessions;
    private final SessionServiceGrpc.SessionServiceBlockingStub withoutCredential;

    /** Calls as the superuser. */
    Administrator(Channel channel) {
        Metadata superuser = new Metadata();
        superuser.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Basic " + Base64.getEncoder().encodeToString("root:secret".getBytes(StandardCharsets.UTF_8)));
        withoutCredential = SessionServiceGrpc.newBlockingStub(channel);
        sessions = withoutCredential.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(superuser));
    }

    private Administrator(SessionServiceGrpc.SessionServiceBlockingStub stub) {
        withoutCredential = stub;
        sessions = stub;
    }

    /** Makes the same calls without a credential. */
    Administrator anonymous() {
        return new Administrator(withoutCredential);
    }

    /** One page; throws {@link Rejected}. */
    ListSessionsResponse page(ListSessionsRequest.Builder request) {
        return rejecting(() -> sessions.listSessions(request.build()));
    }

    /** All sessions, in pages of this size. */
    List<SessionDescription> list(int pageSize) {
        List<SessionDescription> all = new ArrayList<>();
        ListSessionsRequest.Builder request = ListSessionsRequest.newBuilder().setPageSize(pageSize);
        do {
            ListSessionsResponse page = page(request);
            all.addAll(page.getSessionsList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }

    /** Closes the session of another client and returns the zxid; throws {@link Rejected}. */
    long kill(long sessionId) {
        return rejecting(() -> sessions.killSession(KillSessionRequest.newBuilder()
                        .setSessionId(sessionId)
                        .setNow(true)
                        .build()))
                .getHeader()
                .getWriteZxid();
    }

    /** Ends a session as its owner would; throws {@link Rejected}. */
    void close(SessionCredential session) {
        rejecting(() -> sessions.closeSession(
                CloseSessionRequest.newBuilder().setSession(session).build()));
    }

    private static <T> T rejecting(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw Rejected.of(e);
        }
    }
}
