package io.grove.server.session;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.request.Reply;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;

/**
 * The sessions that are attached at this member, each with one connection. A connection ends only because of the log:
 * the session was closed, was revoked or has expired (EXPIRE_ONLY_BY_LOG), or was attached by another stream, as its
 * epoch shows. Guarded by the state lock, unless a method says otherwise.
 */
public final class SessionRegistry {
    /** Changed under the state lock only, but heartbeats read it without the lock. */
    private final Map<SessionId, SessionConnection> connections = new ConcurrentHashMap<>();

    private final Set<SessionId> keptAlive = ConcurrentHashMap.newKeySet();

    /** Adds a connection after its attach was applied. Ends any older connection of the same session. */
    public void attach(SessionConnection connection) {
        SessionConnection older = connections.put(connection.sessionId(), connection);
        if (older != null) {
            older.moved();
        }
    }

    /**
     * The stream of a connection is gone, but its session continues. Data since the last report still counts as a
     * heartbeat.
     */
    public void detach(SessionConnection connection) {
        if (remove(connection) && connection.takeActivity()) {
            touch(connection.sessionId());
        }
    }

    private boolean remove(SessionConnection connection) {
        return connections.remove(connection.sessionId(), connection);
    }

    /** Records a heartbeat that needs no response. Thread-safe, needs no lock. */
    public void touch(SessionId sessionId) {
        keptAlive.add(sessionId);
    }

    /** A command was applied; the state is already published. */
    public void applied(Applied applied) {
        Command command = applied.envelope().command();
        if (command instanceof Command.CloseSession close && applied.result() instanceof Result.Done) {
            SessionConnection connection = connections.remove(close.sessionId());
            if (connection != null) {
                connection.sessionGone(applied.next().zxid());
            }
        } else if (command instanceof Command.Linger linger && applied.result() instanceof Result.Done) {
            left(linger, applied.next().zxid());
        } else if (applied.result() instanceof Result.SessionAttached attached) {
            SessionConnection connection = connections.get(attached.sessionId());
            if (connection != null && connection.attachEpoch() < attached.attachEpoch()) {
                remove(connection);
                connection.moved();
            }
        }
    }

    private void left(Command.Linger linger, long zxid) {
        SessionConnection connection = connections.get(linger.sessionId());
        // Skip a connection that has attached since: a late resend of the command only returns its first result.
        if (connection != null && connection.attachEpoch() <= linger.expectedEpoch()) {
            remove(connection);
            connection.left(zxid);
        }
    }

    /** The state was replaced. */
    public void restored(MachineState state) {
        for (SessionConnection connection : List.copyOf(connections.values())) {
            Session session = state.sessions().findUsable(connection.sessionId());
            if (session == null) {
                remove(connection);
                connection.sessionGone(state.zxid());
            } else if (session.attachEpoch() != connection.attachEpoch()) {
                remove(connection);
                connection.replaced(session, state.zxid());
            }
        }
    }

    /** The connections that this member has for these sessions. Needs no lock. */
    public List<SessionConnection> connectionsOf(List<SessionId> sessionIds) {
        return sessionIds.stream()
                .map(connections::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** All connections. A copy. */
    public List<SessionConnection> connections() {
        return List.copyOf(connections.values());
    }

    /** Makes all clients reconnect elsewhere. Each endpoint releases its stream when it has sent the rejection. */
    public void sendAway(Reply.Rejection rejection) {
        for (SessionConnection connection : connections.values()) {
            connection.outbox().offer(new OutboundFrame.Ended(rejection));
        }
    }

    /** Ends all connections, because the member stops. The sessions continue. */
    public void endAll(Reply.Rejection rejection) {
        for (SessionConnection connection : List.copyOf(connections.values())) {
            remove(connection);
            connection.outbox().offer(new OutboundFrame.Ended(rejection));
        }
    }

    /**
     * Takes the heartbeats since the last call. Needs no lock, because heartbeats must not wait.
     *
     * @param nowNanos the time by the monotonic clock
     * @param attached receives the connections that have sent data, each with the time of its previous data
     * @param others receives the sessions without a connection
     */
    void takeAlive(long nowNanos, ObjLongConsumer<SessionConnection> attached, Set<SessionId> others) {
        for (SessionConnection connection : connections.values()) {
            boolean hasSent = connection.takeActivity();
            long previousNanos = connection.silentSinceNanos(nowNanos);
            connection.checkSilence(nowNanos, hasSent);
            if (hasSent) {
                attached.accept(connection, previousNanos);
            }
        }
        for (SessionId sessionId : List.copyOf(keptAlive)) {
            keptAlive.remove(sessionId);
            others.add(sessionId);
        }
    }

    /** Number of connections. Needs no lock. */
    public int count() {
        return connections.size();
    }

    /** Whether a session is attached here. Needs no lock. */
    public boolean has(SessionId sessionId) {
        return connections.containsKey(sessionId);
    }
}
