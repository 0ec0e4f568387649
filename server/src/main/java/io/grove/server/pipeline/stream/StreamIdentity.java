package io.grove.server.pipeline.stream;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.OperatorGate;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.time.ScheduledTask;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The identities of one attached stream, and the expiry of its token. Guarded by the state lock. */
final class StreamIdentity {
    /**
     * A stream without a valid token ends after this many rejected tokens, so that the client tries another member: the
     * cause may be this member's clock.
     */
    private static final int REJECTIONS_MAX = 12;

    /**
     * The rejection limit if this member can't check the token. Other members may have its key, or reach its issuer.
     */
    private static final int UNCHECKED_MAX = 3;

    private final LocalState state;
    private final Credentials credentials;
    private final OperatorGate gate;
    private final SessionConnection connection;
    private final Consumer<Reply.Rejection> end;

    private @Nullable Proof token;
    private ScheduledTask expiry = () -> {};
    private volatile boolean awaitsToken;
    private int rejections;

    /** {@code end} ends the stream, after its earlier writes. */
    StreamIdentity(
            LocalState state,
            Credentials credentials,
            OperatorGate gate,
            SessionConnection connection,
            Consumer<Reply.Rejection> end) {
        this.state = state;
        this.credentials = credentials;
        this.gate = gate;
        this.connection = connection;
        this.end = end;
    }

    /** Why the stream's caller may not send a write that only an operator may send; otherwise null. */
    Reply.@Nullable Rejection rejectionOfWrite(Request.Write write) {
        return gate.rejection(state.current(), connection.caller(), write.command());
    }

    /**
     * Applies the result of a credential check, in order with the surrounding requests. After a rejection no request
     * runs under other identities than the client expects: the stream ends, or waits for a token.
     */
    void authenticated(long xid, Proof proof, boolean isToken) {
        Reply.Rejection rejection = proof.rejection();
        // If the token may just not be valid yet, give an established client a retryable error, because AUTH_FAILED
        // would close a client that may hold locks. A new client has nothing to lose, and fails immediately.
        if (rejection != null && proof.mayPassLater() && (token != null || connection.attachEpoch() > 1)) {
            rejection = Reply.Rejection.of(RejectionReason.ISSUER_UNAVAILABLE, rejection.message());
        }
        if (rejection != null && isToken && !endsStream(rejection)) {
            postpone(xid, rejection);
            return;
        }
        Caller before = connection.caller();
        Caller after = (isToken ? withoutToken(before) : before).with(proof.proven());
        if (rejection == null && !effectiveIdentities(before).equals(effectiveIdentities(after))) {
            // RESYNC comes first, because the stream may end now, and the next one does not know these identities.
            state.callerChanged(connection);
        }
        rejection = rejection == null ? rejectionOf(before, after) : rejection;
        if (rejection != null) {
            end.accept(rejection);
            return;
        }
        connection.authenticated(after);
        expireWith(proof);
        connection.reply(xid, new Reply.Authenticated(after.identities()));
    }

    private Set<Identity> effectiveIdentities(Caller caller) {
        return Set.copyOf(state.current().access().withoutUnnamedGroups(caller).identities());
    }

    /**
     * Whether a token's rejection ends the stream. Clients send another token after an error response, but switch
     * members only when their stream ends.
     */
    private static boolean endsStream(Reply.Rejection rejection) {
        return rejection.reason() == RejectionReason.AUTH_FAILED || rejection.reason() == RejectionReason.NO_LEADER;
    }

    private void postpone(long xid, Reply.Rejection rejection) {
        awaitsToken = token == null;
        connection.reply(xid, rejection);
        int most = rejection.reason() == RejectionReason.ISSUER_UNAVAILABLE ? UNCHECKED_MAX : REJECTIONS_MAX;
        if (awaitsToken && ++rejections >= most) {
            end.accept(rejection);
        }
    }

    private static Caller withoutToken(Caller caller) {
        return new Caller(caller.identities().stream()
                .filter(identity -> !identity.scheme().equals(Identity.JWT) && !isGroup(identity))
                .toList());
    }

    private static boolean isGroup(Identity identity) {
        return identity.scheme().equals(Identity.GROUP);
    }

    private Reply.@Nullable Rejection rejectionOf(Caller before, Caller after) {
        long count = after.identities().stream()
                .filter(identity -> !isGroup(identity))
                .count();
        Caller logged = state.current().access().withoutUnnamedGroups(after);
        long bytes = CommandEnvelope.ofEnsemble(logged, new Command.Barrier()).encodedBytesMax();
        if ((connection.kind().hasCountLimits() && count > RequestRules.IDENTITIES_MAX)
                || bytes > RequestRules.ENVELOPE_BYTES_MAX) {
            return Reply.Rejection.of(RejectionReason.AUTH_FAILED, "the stream has too many identities");
        }
        // Check for lost permissions: the policy may have changed since the credential was verified, and a new token
        // may have fewer groups.
        return Revocations.rejection(
                state.current().accessOf(before), state.current().accessOf(after), connection, state.watches());
    }

    /**
     * Ends the stream when this proof's token expires, unless another token replaces it. Ignores proofs without an
     * expiry.
     */
    @SuppressWarnings("ReferenceEquality")
    void expireWith(Proof proof) {
        if (proof.expiresAtMs() == Proof.NEVER) {
            return;
        }
        token = proof;
        awaitsToken = false;
        expiry.cancel();
        expiry = credentials.atExpiry(proof, () -> {
            if (token == proof && !connection.isReleased()) {
                end.accept(Credentials.EXPIRED);
            }
        });
    }

    /** Whether the stream has only presented tokens that cannot be accepted now. Needs no lock. */
    boolean awaitsToken() {
        return awaitsToken;
    }

    /** Why the stream may make no request that needs permissions; null if it may. Needs no lock. */
    Reply.@Nullable Rejection rejectionOfRequests() {
        return awaitsToken ? Credentials.EXPIRED : credentials.rejectionOfUnauthenticated(connection.caller());
    }

    void release() {
        expiry.cancel();
    }
}
