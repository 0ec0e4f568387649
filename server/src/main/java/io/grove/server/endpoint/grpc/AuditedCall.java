package io.grove.server.endpoint.grpc;

import com.google.rpc.ErrorInfo;
import io.grove.server.endpoint.AuditedRequests;
import io.grove.server.request.ServerResponse;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Objects;

/**
 * Audits a call that was rejected for lack of permission. A session stream audits its own rejections, and rejected
 * writes are audited when the ensemble applies them.
 */
final class AuditedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private static final String SESSION_STREAM = "connect";
    private static final Context.Key<Facts> FACTS = Context.key("audit");

    private final AuditedRequests audit;
    private final Caller caller;
    private final Facts facts = new Facts();

    /** What only a call's service learns. */
    static final class Facts {
        private volatile SessionId session = SessionId.NONE;
        private volatile boolean isLogged;

        void inSession(SessionId verified) {
            session = verified;
        }

        void responded(ServerResponse response) {
            isLogged = response.writeZxid() != 0;
        }
    }

    AuditedCall(ServerCall<Q, R> call, AuditedRequests audit, Caller caller) {
        super(call);
        this.audit = audit;
        this.caller = caller;
    }

    /** The call's context, in which {@link #current} finds this call. */
    Context addTo(Context context) {
        return context.withValue(FACTS, facts);
    }

    /** The facts of the current call. */
    static Facts current() {
        return Objects.requireNonNullElseGet(FACTS.get(), Facts::new);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        super.close(status, trailers);
        if (!status.isOk()) {
            record(status, trailers);
        }
    }

    private void record(Status status, Metadata trailers) {
        ErrorInfo error = CallErrors.info(status, trailers);
        String operation = CallErrors.operation(getMethodDescriptor());
        boolean isRecorded = operation.equals(SESSION_STREAM) || facts.isLogged;
        if (!isRecorded && audit.isForbidden(error.getReason())) {
            audit.rejected(
                    audit.client(caller, facts.session),
                    operation,
                    error.getMetadataOrDefault("path", ""),
                    error.getReason(),
                    String.valueOf(status.getDescription()));
        }
    }
}
