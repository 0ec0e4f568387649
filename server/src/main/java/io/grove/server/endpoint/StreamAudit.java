package io.grove.server.endpoint;

import io.grove.server.pipeline.checks.PasswordRejections;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;

/**
 * Knows who the client of one session stream is, and records its authentications and rejected requests. A write that
 * has reached the log is audited from there instead. Thread-safe.
 */
public final class StreamAudit {
    private final AuditedRequests audit;
    private volatile Caller caller;
    private volatile SessionId session = SessionId.NONE;

    /** Creates the audit of a stream, whose client is {@code caller}. */
    public StreamAudit(AuditedRequests audit, Caller caller) {
        this.audit = audit;
        this.caller = caller;
    }

    /** The client, with the identities from all acknowledged authentications. */
    public Caller caller() {
        return caller;
    }

    /** The session; none until the stream is open. */
    public SessionId session() {
        return session;
    }

    void opened(SessionId id) {
        session = id;
    }

    void ended(Rejection rejection) {
        if (rejection.reason() == RejectionReason.AUTH_FAILED && !rejection.equals(PasswordRejections.WRONG)) {
            audit.rejected(caller, session, Operation.AUTHENTICATE, rejection);
        }
    }

    void rejected(Operation operation, String path, Rejection rejection, boolean isLogged) {
        RejectionLog.log(caller, session, operation, path, rejection);
        if (!isLogged) {
            audit.rejected(caller, session, operation, rejection);
        }
    }

    void authenticated(Reply.Authenticated reply) {
        caller = new Caller(reply.identities());
        audit.done(caller, session, Operation.AUTHENTICATE);
    }
}
