package io.grove.server.members;

import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;

/** A membership change was rejected, for a reason that its client receives. */
public final class ChangeRejectedException extends Exception {
    private final transient Rejection rejection;
    private final CallProblem problem;

    /** Why a call to another member has failed. */
    public enum CallProblem {
        /** No call has failed: a member has rejected the change. */
        NONE,
        /** The TLS handshake has failed, or only one side uses TLS. */
        TLS,
        /** Nothing has answered at the address. */
        NO_ANSWER
    }

    public ChangeRejectedException(RejectionReason reason, String message) {
        this(reason, message, CallProblem.NONE);
    }

    public ChangeRejectedException(RejectionReason reason, String message, CallProblem problem) {
        super(message);
        this.problem = problem;
        this.rejection = Rejection.of(reason, message);
    }

    public CallProblem problem() {
        return problem;
    }

    /** The rejection for the client. */
    public Rejection rejection() {
        return rejection;
    }
}
