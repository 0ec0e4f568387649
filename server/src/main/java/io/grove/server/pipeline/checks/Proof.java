package io.grove.server.pipeline.checks;

import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.tree.Caller;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying a credential.
 *
 * @param proven the identities; none if it was rejected
 * @param expiresAtMs when the identities expire, in milliseconds since 1970; {@link #NEVER} unless the credential is a
 *     token
 * @param rejection why the credential was rejected, or null
 * @param mayPassLater whether this is a token that is rejected with AUTH_FAILED but may just not be valid yet
 */
public record Proof(Caller proven, long expiresAtMs, Reply.@Nullable Rejection rejection, boolean mayPassLater) {
    /** The expiry of everything but tokens. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The proof of a client without a credential. */
    public static final Proof NONE = of(Caller.ANONYMOUS);

    /** Identities that do not expire. */
    public static Proof of(Caller proven) {
        return new Proof(proven, NEVER, null, false);
    }

    /** A rejected credential. */
    public static Proof rejected(Reply.Rejection rejection) {
        return new Proof(Caller.ANONYMOUS, NEVER, rejection, false);
    }

    public static Proof failed(String message) {
        return rejected(Reply.Rejection.of(RejectionReason.AUTH_FAILED, message));
    }
}
