package io.grove.server.pipeline.checks;

import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.security.PasswordGuard;
import io.grove.server.security.Verdict;

/** The rejections of credentials, the same for all protocols. */
public final class PasswordRejections {
    /** The rejection of a wrong credential. The password guard has already reported the attempt. */
    public static final Rejection WRONG = Rejection.of(RejectionReason.AUTH_FAILED, PasswordGuard.WRONG);

    /** The rejection of an attempt that exceeds the password rate limit. */
    public static final Rejection BUSY = Rejection.overloaded(Overload.PASSWORDS, PasswordGuard.BUSY, 1_000);

    private PasswordRejections() {}

    /** The rejection for a failing verdict. */
    public static Rejection of(Verdict verdict) {
        return switch (verdict.outcome()) {
            case WRONG -> WRONG;
            case BUSY -> BUSY;
            case INVALID -> Rejection.of(RejectionReason.AUTH_FAILED, "the credential is not accepted");
            case ACCEPTED, TOLERATED -> throw new IllegalArgumentException(verdict.outcome() + " is no refusal");
        };
    }
}
