package io.grove.server.pipeline.sessions;

import io.grove.command.Command;
import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.session.SecretHash;
import io.grove.server.session.SecretSource;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.shares.Owner;
import io.grove.server.state.LocalState;
import io.grove.server.time.Ticker;
import io.grove.server.write.InternalSession;
import io.grove.session.Session;
import io.grove.tree.Caller;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Opens and closes client sessions: validates their parameters, reserves their slots, and builds the commands. */
public final class ClientSessions {
    private static final int SHORT_LABELS_CHARS = 256;

    private final LocalState state;
    private final SessionRegistry registry;
    private final InternalSession internal;
    private final SecretSource secrets;
    private final Ticker ticker;
    private final GroveConfig config;
    private final SessionSlots slots;
    private final FailedRestores failedRestores;
    private final WatchCleaner watchCleaner;
    private volatile ConnectionReserve connections = ConnectionReserve.NONE;

    public ClientSessions(
            LocalState state, SessionRegistry registry, InternalSession internal, CorePorts ports, GroveConfig config) {
        this.state = state;
        this.registry = registry;
        this.internal = internal;
        this.secrets = ports.secrets();
        this.ticker = ports.ticker();
        this.config = config;
        this.watchCleaner = new WatchCleaner(state, ports.scheduler());
        this.failedRestores = new FailedRestores(ports.ticker());
        int max = config.get(Settings.SESSIONS_MAX);
        this.slots = new SessionSlots(max, new SessionEviction(state, registry, internal, ports.scheduler(), max));
    }

    public void follow(ConnectionReserve reserve) {
        connections = reserve;
    }

    /** A client has attached to an existing session. */
    public void reattached() {
        connections.sessionAttached();
    }

    public SessionSlots slots() {
        return slots;
    }

    public WatchCleaner watchCleaner() {
        return watchCleaner;
    }

    public FailedRestores failedRestores() {
        return failedRestores;
    }

    public SessionRegistry registry() {
        return registry;
    }

    /**
     * Reserves a slot for the session, see {@link SessionSlots#reserve}. Returns null, or the reason why the session
     * may not be opened.
     */
    public Reply.@Nullable Rejection admit(OpenSessionParams params, Object opening, Owner owner, Caller caller) {
        Reply.Rejection rejection = checkText("client_name", params.clientName());
        rejection = rejection == null ? checkLabels(params.labels()) : rejection;
        rejection = rejection == null ? checkStateShare(params.labels()) : rejection;
        rejection = rejection == null ? checkConnections(owner, caller) : rejection;
        return rejection == null ? slots.reserve(opening, owner, caller, state.current()) : rejection;
    }

    private Reply.@Nullable Rejection checkConnections(Owner owner, Caller caller) {
        MachineState current = state.current();
        if (connections.admitsSession(owner.address())
                || current.accessOf(caller).isAdministrator(current.tree())) {
            return null;
        }
        // Sessions are evicted to free connections for new sessions only here, on a rejection; otherwise a failover
        // would evict the sessions that moved to this member. Skip it if most connections have no session.
        if (2L * registry.count() >= connections.used()) {
            slots.eviction().check(connections::freeForNewSessions);
        }
        String text = "this member reserves its remaining connections for a failover, and for other addresses";
        return Reply.Rejection.overloaded(Overload.CONNECTIONS, text, 1_000);
    }

    /**
     * Rejects long labels once sessions take a quarter of the state size limit. Sessions count toward no tenant's
     * bytes, so leaked sessions with long labels would fill the state for all tenants.
     */
    private Reply.@Nullable Rejection checkStateShare(Map<String, String> labels) {
        boolean isFull = state.current().footprint().sessions() > config.get(Settings.STATE_BYTES_MAX) / 4;
        String text = "sessions use a quarter of state.bytes.max, so a new session may have only short labels";
        return isFull && labels.toString().length() > SHORT_LABELS_CHARS
                ? Reply.Rejection.overloaded(Overload.SESSIONS, text, 1_000)
                : null;
    }

    private static Reply.@Nullable Rejection checkLabels(Map<String, String> labels) {
        if (labels.size() > OpenSessionParams.LABELS_MAX) {
            return Reply.Rejection.badArguments(
                    "there are " + labels.size() + " labels; the limit is " + OpenSessionParams.LABELS_MAX);
        }
        for (Map.Entry<String, String> label : labels.entrySet()) {
            Reply.Rejection rejection = checkText("a label key", label.getKey());
            rejection = rejection == null ? checkText("a label", label.getValue()) : rejection;
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }

    /** Validates text that other users will see on their terminals and in their logs. */
    private static Reply.@Nullable Rejection checkText(String what, String text) {
        if (text.length() > OpenSessionParams.TEXT_CHARS_MAX) {
            return Reply.Rejection.badArguments(
                    what + " has " + text.length() + " characters; the limit is " + OpenSessionParams.TEXT_CHARS_MAX);
        }
        return text.chars().anyMatch(Character::isISOControl)
                ? Reply.Rejection.badArguments(what + " has a control character")
                : null;
    }

    public byte[] secret(OpenSessionParams params) {
        return params.secret(secrets.next());
    }

    /** A random password for a moved session that still has ZooKeeper's password; null for any other session. */
    public @Nullable PasswordOffer passwordOffer(MachineState root, Session session) {
        return PasswordOffer.isDue(root, session)
                ? new PasswordOffer(state, internal, ticker, session, secrets.next())
                : null;
    }

    public Command.OpenSession opening(OpenSessionParams params, byte[] secret) {
        long allowedMs = Math.max(
                config.get(Settings.SESSION_TIMEOUT_MIN),
                Math.min(config.get(Settings.SESSION_TIMEOUT_MAX), params.timeoutMs()));
        return new Command.OpenSession(
                allowedMs,
                SecretHash.of(secret),
                params.clientName(),
                new TreeMap<>(params.labels()),
                config.get(Settings.SESSION_EPHEMERALS_MAX),
                false);
    }

    /**
     * Closes a stream's session, or keeps it for {@code lingerMs} so that another client can attach. Guarded by the
     * state lock.
     */
    public void close(SessionConnection connection, long lingerMs) {
        long allowedMs = Math.min(lingerMs, config.get(Settings.SESSION_LINGER_MAX));
        connection.closing();
        Command close = allowedMs == 0
                ? new Command.CloseSession(connection.sessionId(), Command.CloseReason.CLIENT, 0)
                : new Command.Linger(connection.sessionId(), allowedMs, connection.attachEpoch());
        // The stream ends once its session is closed, for any reason, or is left for another client to attach.
        // Repeating the command is harmless: a session closes only once, and a Linger command applies only to the
        // current attach.
        Caller caller = state.current().access().withoutUnnamedGroups(connection.caller());
        internal.submit(new InternalSession.Write(caller, close, applied -> {}, () -> {
            if (!connection.isReleased()) {
                close(connection, lingerMs);
            }
        }));
    }
}
