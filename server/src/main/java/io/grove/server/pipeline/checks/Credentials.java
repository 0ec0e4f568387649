package io.grove.server.pipeline.checks;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Administrators;
import io.grove.access.EditRejectedException;
import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.read.ReadGate;
import io.grove.server.request.Consistency;
import io.grove.server.request.Overload;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.security.Authenticator;
import io.grove.server.security.OperatorSecret;
import io.grove.server.security.PasswordGuard;
import io.grove.server.security.ShownSecret;
import io.grove.server.security.TokenVerdict;
import io.grove.server.security.Verdict;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.time.ScheduledTask;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies credentials for all ports: passwords, users' secrets and tokens. Thread-safe; no method blocks. Futures are
 * usually complete already. They never fail, and may complete under the state lock.
 */
public final class Credentials {
    /** The rejection of a caller who has not authenticated, where that is required. */
    public static final Rejection REQUIRED = Rejection.of(
            RejectionReason.AUTH_FAILED,
            "this member requires authentication, and the credentials are missing or wrong: give a user's secret, a"
                    + " token, a certificate, SASL, or a digest identity that is bound to a role");

    /** The error that closes a stream whose token has expired. */
    public static final Rejection EXPIRED =
            Rejection.of(RejectionReason.TOKEN_EXPIRED, "the token has expired: send a new one");

    private static final ReadOptions NEWEST = new ReadOptions(Consistency.LINEARIZABLE, 0);
    private static final long RETRY_AFTER_MS = 1_000;

    private final LocalState state;
    private final ReadGate gate;
    private final AdmissionController admission;
    private final PasswordGuard passwords;
    private final CorePorts ports;
    private final long timeoutMs;
    private final boolean isRequired;
    private final boolean closesAtBootstrap;
    private final Optional<Identity> firstAdministrator;

    public Credentials(
            LocalState state, ReadGate gate, AdmissionController admission, GroveConfig config, CorePorts ports) {
        this.state = state;
        this.gate = gate;
        this.admission = admission;
        this.ports = ports;
        passwords = new PasswordGuard(ports.authenticator(), ports.ticker());
        timeoutMs = config.get(Settings.REQUEST_TIMEOUT);
        isRequired = config.get(Settings.AUTHENTICATION_REQUIRED);
        closesAtBootstrap = !config.get(Settings.BOOTSTRAP_CLOSED_PATH).isEmpty();
        firstAdministrator = config.get(Settings.FIRST_ADMINISTRATOR);
    }

    public PasswordGuard passwords() {
        return passwords;
    }

    /** Verifies a credential. Passwords, which can be guessed, are rate limited. */
    public CompletableFuture<Proof> examine(PasswordGuard.Origin origin, String scheme, byte[] credential) {
        if (!isPassword(scheme, credential)) {
            return examineWithoutRateLimit(origin.caller(), scheme, credential);
        }
        CompletableFuture<Proof> proof = afterRateLimit(passwords.authenticate(origin, scheme, credential));
        // A digest identity counts as authenticated only if the policy binds it to a role. If it seems unbound, catch
        // up first: this member may not have applied the binding yet.
        return !isRequired
                ? proof
                : proof.thenCompose(done -> whenCertain(
                        Owner.of(origin.caller(), Owner.ANY_CONNECTION),
                        root -> done.rejection() != null
                                || !isUnauthenticated(origin.caller().with(done.proven()), root.access()),
                        root -> done));
    }

    /**
     * Verifies the credential of a caller who creates the ensemble. There is no leader to catch up with, and no policy,
     * so a user's secret proves nothing.
     */
    public CompletableFuture<Proof> examineCreator(PasswordGuard.Origin origin, String scheme, byte[] credential) {
        if (isPassword(scheme, credential)) {
            return afterRateLimit(passwords.authenticate(origin, scheme, credential));
        }
        ShownSecret secret = scheme.equals(Identity.DIGEST) ? ShownSecret.in(credential) : null;
        return secret != null && secret.member() == null
                ? CompletableFuture.completedFuture(Proof.NONE)
                : examineWithoutRateLimit(origin.caller(), scheme, credential);
    }

    /** Applies the password rate limit to an attempt that an endpoint has verified itself. */
    public CompletableFuture<Proof> rateLimited(
            PasswordGuard.Origin origin, String user, String what, Caller claimed, boolean isRight) {
        return afterRateLimit(passwords.admit(origin, user, what, claimed, isRight));
    }

    private CompletableFuture<Proof> afterRateLimit(Verdict verdict) {
        Proof proof = verdict.passes() ? Proof.of(verdict.proven()) : Proof.rejected(PasswordRejections.of(verdict));
        if (verdict.waitMs() == 0) {
            return CompletableFuture.completedFuture(proof);
        }
        CompletableFuture<Proof> later = new CompletableFuture<>();
        ports.scheduler().schedule(() -> later.complete(proof), verdict.waitMs());
        return later;
    }

    /** Whether a credential is neither a token nor a user's secret. */
    public static boolean isPassword(String scheme, byte[] credential) {
        return !scheme.equals(Identity.JWT) && !(scheme.equals(Identity.DIGEST) && ShownSecret.in(credential) != null);
    }

    /** Verifies a credential without the rate limit, for a password that has already passed it. */
    public CompletableFuture<Proof> examineWithoutRateLimit(Caller known, String scheme, byte[] credential) {
        Owner owner = Owner.of(known, Owner.ANY_CONNECTION);
        if (credential.length > Authenticator.CREDENTIAL_BYTES_MAX) {
            return CompletableFuture.completedFuture(
                    Proof.failed("the credential has more than " + Authenticator.CREDENTIAL_BYTES_MAX + " bytes"));
        }
        if (scheme.equals(Identity.JWT)) {
            return ports.authenticator()
                    .tokens()
                    .verify(owner, new String(credential, StandardCharsets.UTF_8).strip())
                    .thenApply(Credentials::ofToken);
        }
        ShownSecret secret = scheme.equals(Identity.DIGEST) ? ShownSecret.in(credential) : null;
        if (secret != null) {
            String member = secret.member();
            return member != null
                    ? ofOperator(owner, member, secret.hash())
                    : whenCertain(
                            owner, root -> secret.provenUnder(root.access()) != null, root -> ofSecret(secret, root));
        }
        Optional<Caller> found = ports.authenticator().authenticate(scheme, credential);
        return CompletableFuture.completedFuture(
                found.map(Proof::of).orElseGet(() -> Proof.failed("the credential is not accepted")));
    }

    /** Checking may take a call to another member, so it needs admission like a request. */
    private CompletableFuture<Proof> ofOperator(Owner owner, String member, String hash) {
        Rejection overload = admission.admit(owner, 1);
        if (overload != null) {
            return CompletableFuture.completedFuture(Proof.rejected(overload));
        }
        return ports.authenticator().operators().of(member).handle((expected, silence) -> {
            admission.release(owner, 1);
            if (silence != null) {
                return Proof.failed("member " + member + " does not answer, so its " + Administrators.OPERATOR_FILE
                        + " cannot be checked: use the file of a running member");
            }
            return hash.equals(expected)
                    ? Proof.of(OperatorSecret.provenBy(member))
                    : Proof.failed("this is not the current " + Administrators.OPERATOR_FILE + " of a member " + member
                            + ": a member replaces the file at each start");
        });
    }

    private static Proof ofSecret(ShownSecret secret, MachineState root) {
        Caller proven = secret.provenUnder(root.access());
        if (proven != null) {
            return Proof.of(proven);
        }
        return Proof.failed(
                secret.user().isEmpty()
                        ? "a secret must be given as USER:SECRET"
                        : "there is no user " + secret.user() + " with this secret");
    }

    private static Proof ofToken(TokenVerdict verdict) {
        Rejection rejection = switch (verdict.outcome()) {
            case ACCEPTED -> null;
            case INVALID, NOT_YET -> Rejection.of(RejectionReason.AUTH_FAILED, verdict.reason());
            case EXPIRED -> Rejection.of(RejectionReason.TOKEN_EXPIRED, verdict.reason());
            case UNAVAILABLE -> Rejection.of(RejectionReason.ISSUER_UNAVAILABLE, verdict.reason());
            case CLOCK_SKEWED -> Rejection.of(RejectionReason.NO_LEADER, verdict.reason());
            case BUSY -> Rejection.overloaded(Overload.TOKENS, verdict.reason(), RETRY_AFTER_MS);
        };
        return rejection == null
                ? new Proof(verdict.proven(), verdict.expiresAtMs(), null, false)
                : new Proof(
                        Caller.ANONYMOUS, Proof.NEVER, rejection, verdict.outcome() == TokenVerdict.Outcome.NOT_YET);
    }

    /**
     * Catches up with the leader before rejecting, because this member may only be lagging, and AUTH_FAILED closes a
     * client permanently.
     */
    private CompletableFuture<Proof> whenCertain(
            Owner owner, Predicate<MachineState> passes, Function<MachineState, Proof> proof) {
        MachineState current = state.current();
        if (passes.test(current)) {
            return CompletableFuture.completedFuture(proof.apply(current));
        }
        Rejection overload = admission.admit(owner, 1);
        if (overload != null) {
            return CompletableFuture.completedFuture(Proof.rejected(overload));
        }
        CompletableFuture<Proof> later = new CompletableFuture<>();
        state.locked(() -> gate.pass(
                NEWEST,
                timeoutMs,
                root -> later.complete(proof.apply(root)),
                rejection -> later.complete(Proof.rejected(rejection))));
        return later.whenComplete((done, never) -> admission.release(owner, 1));
    }

    /** Milliseconds until a proof expires, even if this member's clock is skewed; 0 or less when it has expired. */
    public long remainingMs(Proof proof) {
        return proof.expiresAtMs()
                - ports.authenticator().tokens().expiryTimeMs(ports.ticker().wallMillis());
    }

    /** Runs a step under the state lock when a proof expires. */
    public ScheduledTask atExpiry(Proof proof, Runnable step) {
        ExpiryTimer timer = new ExpiryTimer(state, ports.scheduler(), () -> remainingMs(proof), step);
        if (proof.expiresAtMs() != Proof.NEVER) {
            timer.start();
        }
        return timer;
    }

    /**
     * Why a caller is not served, or null. Rejects everyone until this member has the ensemble's initial policy, if the
     * settings define one; then unauthenticated callers, if authentication is required.
     */
    public @Nullable Rejection rejectionOfUnauthenticated(Caller caller) {
        if (closesAtBootstrap && state.current().zxid() == 0) {
            return Rejection.of(
                    RejectionReason.NO_LEADER, "this member has not yet received the ensemble's access policy");
        }
        return isRequired && isUnauthenticated(caller, state.current().access()) ? REQUIRED : null;
    }

    /**
     * Why a caller may not create the ensemble, or null. There is no policy yet, so only the settings can show that the
     * ensemble is meant to be protected.
     */
    public @Nullable Rejection rejectionOfCreator(Caller caller) {
        boolean isProtected = isRequired || closesAtBootstrap;
        return !isProtected || new OperatorGate(firstAdministrator).isOperator(caller)
                ? null
                : Rejection.of(
                        RejectionReason.NO_AUTH,
                        Administrators.operatorNeeded("creating the ensemble").text());
    }

    private static boolean isUnauthenticated(Caller caller, AccessTable table) {
        for (Identity identity : caller.identities()) {
            // A digest identity counts only if the policy names it, because any user name and password produce one.
            if (identity.isProven() && (!identity.scheme().equals(Identity.DIGEST) || table.names(identity))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Rejects a change after which this member would reject the administrator who makes it. The state machine finds all
     * other lockouts, but does not know the settings of members.
     */
    public @Nullable Rejection rejectionOfLockout(Caller caller, List<AccessEdit> edits) {
        MachineState root = state.current();
        if (!isRequired
                || !isUnauthenticated(caller, AccessTable.EMPTY)
                || !root.accessOf(caller).hasAdminPermission(root.tree())) {
            return null;
        }
        try {
            return isUnauthenticated(caller, root.access().with(edits, root.zxid()))
                    ? Rejection.badArguments("the caller's digest identity would no longer be bound to a role, as"
                            + " authentication.required demands, so the caller could not undo this change:"
                            + " have another administrator make it")
                    : null;
        } catch (EditRejectedException rejected) {
            // Let an invalid change pass: the state machine rejects it, and names the invalid edit.
            return null;
        }
    }
}
