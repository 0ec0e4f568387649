package io.grove.server.pipeline.sessions;

import io.grove.command.CommandEnvelope;
import io.grove.server.leader.SessionExpirer;
import io.grove.server.read.ContactMonitor;
import io.grove.server.request.Credential;
import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.ActivityReporter;
import io.grove.server.session.MovedPassword;
import io.grove.server.session.Renewal;
import io.grove.server.session.SecretHash;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.state.LocalState;
import io.grove.server.write.Forwarder;
import io.grove.server.write.UnverifiedHeartbeat;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leader's expirer informed of live sessions. Every tick a member reports the sessions from which it received
 * data ({@link Confirmations}). This alone is too late after the ensemble has responded to a session: the member may
 * lose its connection between the response and its next report, and the session would expire before its timeout is
 * over. So the leader also counts the commands that it receives, and the sessions in a read index request.
 *
 * <p>Thread-safe; never takes the state lock.
 */
public final class Heartbeats {
    private static final int KEEP_ALIVES_SPARE = 10_000;
    private static final long RETRY_AFTER_MS = 100;

    private final LocalState state;
    private final SessionRegistry registry;
    private final Forwarder forwarder;
    private final SessionExpirer expirer;
    private final ActivityReporter reporter;
    private final ContactMonitor contact;
    private final long keepAlivesMax;

    /** Unary heartbeats that await confirmation, by session. The map's monitor guards the map and the total count. */
    private final Map<SessionId, Integer> keepAlivesBySession = new HashMap<>();

    private int keepAlives;

    public Heartbeats(
            LocalState state,
            SessionRegistry registry,
            Forwarder forwarder,
            SessionExpirer expirer,
            ActivityReporter reporter,
            ContactMonitor contact,
            int sessionsMax) {
        this.state = state;
        this.registry = registry;
        this.forwarder = forwarder;
        this.expirer = expirer;
        this.reporter = reporter;
        this.contact = contact;
        this.keepAlivesMax = 2L * sessionsMax + KEEP_ALIVES_SPARE;
    }

    public ContactMonitor contact() {
        return contact;
    }

    /**
     * The reason why this member cannot serve a session now, or null. A rejected client can try other members
     * immediately; waiting here could use up the rest of its session timeout. If no other member will be ready earlier,
     * the client waits here, because ZooKeeper's Java client pauses for one to two seconds before it reconnects.
     * Guarded by the state lock.
     */
    public Reply.@Nullable Rejection unready(boolean hasSession) {
        if (forwarder.isNextToLead()) {
            return null;
        }
        if (!forwarder.hasTarget()) {
            return Reply.Rejection.of(RejectionReason.NO_LEADER, "this member has no leader: try another member");
        }
        boolean isOverdue = reporter.isOverdue();
        // A new leader has no contact until its first activity report is confirmed, but may already accept sessions.
        boolean isNewLeader = forwarder.leadership().isReadyHere() && !isOverdue;
        if (!contact.check() && !isNewLeader) {
            return ContactMonitor.BEHIND;
        }
        return hasSession && isOverdue ? Renewal.UNCONFIRMED : null;
    }

    /**
     * Whether an {@link #unready} member is about to regain contact, so that clients should wait for it. After an
     * outage, the member that is ready first would otherwise collect all clients.
     */
    public boolean expectsContact() {
        return forwarder.hasTarget() && reporter.isRecovering();
    }

    /** Handles a heartbeat on a stream, which is acknowledged once a leader has confirmed it. */
    public void keepAlive(SessionConnection connection) {
        connection.heartbeat();
        reporter.heartbeatOf(connection);
    }

    /** Handles a unary heartbeat whose session secret has been verified. */
    public CompletableFuture<ServerResponse> keepAlive(SessionId sessionId) {
        if (!admitKeepAlive(sessionId)) {
            Reply rejection = Reply.Rejection.overloaded(
                    Overload.REQUESTS, "too many heartbeats are waiting for confirmation", RETRY_AFTER_MS);
            return CompletableFuture.completedFuture(
                    ServerResponse.at(state.current().zxid(), rejection));
        }
        Session session = state.current().sessions().find(sessionId);
        KeepAliveCall call = new KeepAliveCall(state, sessionId, session == null ? 0 : session.timeoutMs());
        reporter.add(call);
        return call.response().whenComplete((response, failure) -> releaseKeepAlive(sessionId));
    }

    /**
     * Reserves a slot for a unary heartbeat, unless its session already has as many waiting as there are free slots.
     */
    private boolean admitKeepAlive(SessionId session) {
        synchronized (keepAlivesBySession) {
            if (keepAlivesBySession.getOrDefault(session, 0) >= keepAlivesMax - keepAlives) {
                return false;
            }
            keepAlivesBySession.merge(session, 1, Integer::sum);
            keepAlives++;
            return true;
        }
    }

    private void releaseKeepAlive(SessionId session) {
        synchronized (keepAlivesBySession) {
            keepAlivesBySession.computeIfPresent(session, (id, count) -> count == 1 ? null : count - 1);
            keepAlives--;
        }
    }

    /**
     * A client has sent its secret outside of an attached stream. If the secret is correct this is a heartbeat,
     * whatever happens to the request. A member that has not caught up may not know the session; then the leader checks
     * the secret.
     */
    public void received(Credential credential) {
        Session session = state.current().sessions().find(credential.sessionId());
        if (session == null) {
            forwarder.sendUnverified(
                    new UnverifiedHeartbeat(credential.sessionId(), SecretHash.of(credential.secret())));
        } else if (MovedPassword.resumes(session, credential.secret())) {
            registry.touch(session.id());
        }
    }

    /** On the leader: another member has forwarded a heartbeat. */
    public void received(UnverifiedHeartbeat heartbeat) {
        Session session = state.current().sessions().find(heartbeat.sessionId());
        if (session != null && SecretHash.areEqual(session.secretHash(), heartbeat.secretHash())) {
            expirer.touched(List.of(session.id()));
        }
    }

    /** On the leader: another member has sent commands of its clients. */
    public void received(List<CommandEnvelope> commands) {
        expirer.touched(commands.stream().map(CommandEnvelope::sessionId).collect(Collectors.toUnmodifiableSet()));
    }
}
