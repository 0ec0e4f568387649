package io.grove.server.pipeline.unary;

import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.server.pipeline.checks.RequestChecks;
import io.grove.server.pipeline.sessions.CoreParts;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.Credential;
import io.grove.server.request.Departure;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SecretHash;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Billing;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The entry point of the requests that arrive outside of session streams. Thread-safe; no method blocks. */
public final class UnaryRequests {
    private final LocalState state;
    private final ContactMonitor contact;
    private final RequestChecks checks;
    private final UnaryCalls unaryCalls;
    private final TenantCalls tenantCalls;

    public UnaryRequests(CoreParts parts, RequestChecks checks) {
        this.state = parts.state();
        this.contact = parts.heartbeats().contact();
        this.checks = checks;
        UnarySteps steps = new UnarySteps(
                state,
                checks.admission(),
                parts.reads().gate(),
                checks.tenants().throttle(),
                parts.ports().scheduler());
        unaryCalls = new UnaryCalls(
                state, steps, parts.writes(), parts.reads(), parts.sessions(), parts.heartbeats(), checks.gate());
        tenantCalls = new TenantCalls(state, checks.tenants(), steps, unaryCalls);
    }

    /**
     * Submits a unary request. The future never completes exceptionally, even for a rejection. It may complete under
     * the state lock, so callbacks must only hand off the response.
     *
     * @param caller the known identities of the client
     * @param connection identifies the client's connection, see {@link Owner}
     * @param departure ends a wait for a rate limit
     * @param timeoutMs how long the client waits
     */
    public CompletableFuture<ServerResponse> submitUnary(
            Request request, Caller caller, Object connection, Departure departure, long timeoutMs) {
        SessionId session = verifiedSession(request.owner());
        checks.reports().check(state.current(), caller, session, request);
        Reply.Rejection rejection = checks.rules().checkUnary(request);
        UnaryClient client = new UnaryClient(caller, connection, departure);
        if (rejection != null
                && request instanceof Request.Write write
                && write.number() > 0
                && state.current().sessions().hasApplied(session, write.number())) {
            // Its first copy may have met other limits.
            return unaryCalls.firstResult(write, session, client, timeoutMs);
        }
        if (rejection != null
                && request instanceof Request.Write
                && state.current().featureLevel() < FeatureLevel.KNOWN) {
            rejection = contact.ifCurrent(rejection); // A stale member's feature level may be too low.
        }
        return rejection == null
                ? tenantCalls.submit(request, session, client, timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /** Submits a unary request that is not attributed to a specific connection of its caller. */
    public CompletableFuture<ServerResponse> submitUnary(Request request, Caller caller, long timeoutMs) {
        return submitUnary(request, caller, Owner.ANY_CONNECTION, Departure.NEVER, timeoutMs);
    }

    /** The session that a unary call names; none if this member does not know it yet, or the secret is wrong. */
    public SessionId verifiedSession(@Nullable Credential named) {
        if (named == null) {
            return SessionId.NONE;
        }
        Session session = state.current().sessions().find(named.sessionId());
        return session != null && SecretHash.matches(session.secretHash(), named.secret())
                ? session.id()
                : SessionId.NONE;
    }

    /**
     * Waits until this member has the newest policy and ACLs; responds with {@link Reply.Synced}. Completes like
     * {@link #submitUnary}. A membership change is not a state machine command, so the member that receives it checks
     * the caller's duty.
     */
    public CompletableFuture<ServerResponse> awaitNewestPolicy(Caller caller, long timeoutMs) {
        return submitUnary(new Request.Sync(), caller, timeoutMs);
    }

    /**
     * Writes a barrier (a no-op command), so that an idle ensemble's state has the current time. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> markTime(long timeoutMs) {
        return unaryCalls.markTime(timeoutMs);
    }

    /**
     * Opens a session without a stream; responds with {@link Reply.SessionOpened}. Completes like {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> openSession(OpenSessionParams params, Caller caller, long timeoutMs) {
        return unaryCalls.openSession(params, new UnaryClient(caller), timeoutMs);
    }

    /**
     * Kills any client session, for an administrator; responds with {@link Reply.SessionClosed}. Completes like
     * {@link #submitUnary}.
     *
     * @param isNow whether to close the session even if its client may have a lease; otherwise it is then only revoked
     */
    public CompletableFuture<ServerResponse> killSession(
            SessionId sessionId, boolean isNow, Caller caller, long timeoutMs) {
        checks.reports().checkDuty(state.current(), caller, SessionId.NONE, Duty.SESSIONS, Operation.KILL_SESSION);
        return unaryCalls.killSession(sessionId, isNow, new UnaryClient(caller), timeoutMs);
    }

    /**
     * Raises the feature level, for an administrator; responds with {@link Reply.Synced}. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> raiseFeatureLevel(int level, Caller caller, long timeoutMs) {
        checks.reports().checkDuty(state.current(), caller, SessionId.NONE, Duty.MEMBERS, Operation.FINISH_UPGRADE);
        return unaryCalls.raiseFeatureLevel(level, new UnaryClient(caller), timeoutMs);
    }

    /** Changes the access policy; responds with {@link Reply.Written}. Completes like {@link #submitUnary}. */
    public CompletableFuture<ServerResponse> changeAccess(Command.ChangeAccess change, Caller caller, long timeoutMs) {
        Reply.Rejection rejection = checks.credentials().rejectionOfLockout(caller, change.edits());
        rejection = rejection == null
                ? tenantCalls.rejectionOfPolicyChange(caller, change.edits())
                : contact.ifCurrent(rejection);
        return rejection == null
                ? atFeatureLevel(change, "the access policy", caller, timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /**
     * Applies a step of a migration from ZooKeeper or of a tenant's move; responds with {@link Reply.Written}.
     * Completes like {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> move(Command step, Caller caller, long timeoutMs) {
        return atFeatureLevel(step, "a move", caller, timeoutMs);
    }

    private CompletableFuture<ServerResponse> atFeatureLevel(
            Command change, String what, Caller caller, long timeoutMs) {
        Reply.Rejection rejection = checks.rules().checkSize(change);
        return rejection == null
                ? unaryCalls.atFeatureLevel(change, what, new UnaryClient(caller), timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /**
     * Processes a heartbeat; responds with {@link Reply.KeptAlive} once a leader has confirmed it. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> keepAlive(Credential credential, long timeoutMs) {
        return unaryCalls.keepAlive(credential, timeoutMs);
    }

    /**
     * Closes a session without a stream; responds with {@link Reply.SessionClosed}. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> closeSession(Credential credential, Caller caller, long timeoutMs) {
        return unaryCalls.closeSession(credential, new UnaryClient(caller), timeoutMs);
    }

    /** The tenant that a request without a session is charged to; empty if there is none. */
    public String tenantOf(Request request, Caller caller) {
        return Billing.of(state.current(), caller, "", request).tenant();
    }
}
