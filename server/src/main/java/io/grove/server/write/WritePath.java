package io.grove.server.write;

import io.grove.command.WriteOrigin;
import io.grove.replication.Leadership;
import io.grove.replication.MemberId;
import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.session.SecretSource;
import io.grove.server.state.LocalState;
import io.grove.server.time.LogClock;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The path of this member's writes to the log. A write waits in the request queue ({@link Lanes}) of its stream or of
 * an {@link InternalSession}. The {@link Forwarder} sends it to the leader's {@link ProposalBatcher}. Guarded by the
 * state lock, unless a method or a component says otherwise.
 */
public final class WritePath {
    /**
     * Timeout of a member's own session, subject to the configured session timeout limits: long enough for an election.
     */
    private static final long INTERNAL_TIMEOUT_MS = 30_000;

    /** The batcher's queue has space for the requests in flight of this number of members. */
    private static final int QUEUE_FACTOR = 4;

    private final MemberId self;
    private final Lanes lanes;
    private final WriteLimits writeLimits;
    private final ProposalBatcher batcher;
    private final Forwarder forwarder;
    private final InternalSession internal;
    private final InternalSession sessionless;
    private final BarrierGate barriers;
    private final NumberedWrites numbered;

    /** What the path needs from outside: the batcher's thread, the connection to the leader, and session secrets. */
    public record Ports(Ticker ticker, Scheduler scheduler, Executor batcher, PeerLink peers, SecretSource secrets) {}

    /** A path without a known leader; {@code isAlone} returns whether the ensemble has no other member. */
    public WritePath(
            MemberId self, BooleanSupplier isAlone, LocalState state, LogClock clock, GroveConfig config, Ports ports) {
        this.self = self;
        int inFlightMax = config.get(Settings.WRITES_IN_FLIGHT_MAX);
        lanes = new Lanes(state, ports.scheduler(), ports.ticker());
        writeLimits = new WriteLimits(inFlightMax, new StateLimit(config.get(Settings.STATE_BYTES_MAX)));
        BootstrapPolicy bootstrap = new BootstrapPolicy(config.get(Settings.BOOTSTRAP_CLOSED_PATH));
        LogEntrance entrance = new LogEntrance(state::current, writeLimits.stateLimit(), bootstrap);
        batcher = new ProposalBatcher(
                clock,
                ports.ticker(),
                entrance,
                ports.batcher(),
                ports.scheduler(),
                new ProposalBatcher.Limits(
                        config.get(Settings.BATCH_COMMANDS_MAX),
                        QUEUE_FACTOR * (config.get(Settings.REQUESTS_IN_FLIGHT_MAX) + inFlightMax),
                        config.get(Settings.BYTES_IN_FLIGHT_MAX)));
        forwarder = new Forwarder(
                self,
                batcher,
                ports.peers(),
                lanes::commandsLost,
                isAlone,
                () -> state.current().featureLevel());
        long timeoutMs = internalTimeoutMs(config);
        List<String> names = internalNames(self.value());
        Function<String, InternalSession> session = name -> new InternalSession(
                state,
                name,
                timeoutMs,
                new SendWindow(inFlightMax, writeLimits.stateLimit()),
                ports.secrets(),
                forwarder,
                lanes);
        internal = session.apply(names.getFirst());
        sessionless = session.apply(names.get(1));
        barriers = new BarrierGate(internal);
        numbered = new NumberedWrites(state, forwarder, writeLimits.stateLimit(), lanes, internal);
    }

    /** The names of a member's two internal sessions, which are the same in all its processes. */
    public static List<String> internalNames(String member) {
        return List.of("member " + member, "clients of " + member);
    }

    /** The timeout of a member's own sessions. */
    public static long internalTimeoutMs(GroveConfig config) {
        return Math.max(
                config.get(Settings.SESSION_TIMEOUT_MIN),
                Math.min(config.get(Settings.SESSION_TIMEOUT_MAX), INTERNAL_TIMEOUT_MS));
    }

    /** The origin of the writes that arrive at this member on a route, without a checksum. */
    public WriteOrigin origin(WriteOrigin.Route route) {
        return new WriteOrigin(route, self.value(), 0);
    }

    public Lanes lanes() {
        return lanes;
    }

    public WriteLimits writeLimits() {
        return writeLimits;
    }

    public ProposalBatcher batcher() {
        return batcher;
    }

    public Forwarder forwarder() {
        return forwarder;
    }

    public BarrierGate barriers() {
        return barriers;
    }

    /** The session whose writes open, attach and close the sessions of clients. */
    public InternalSession internal() {
        return internal;
    }

    /** The session that carries the writes of clients without a stream. */
    public InternalSession sessionless() {
        return sessionless;
    }

    /** The exactly-once writes of clients without a stream. */
    public NumberedWrites numbered() {
        return numbered;
    }

    /** The open internal sessions. Needs no lock. */
    public List<SessionId> ownSessions() {
        return Stream.of(internal.sessionId(), sessionless.sessionId())
                .filter(id -> !id.isNone())
                .toList();
    }

    /** Whether a session is one of the two internal sessions. Needs no lock. */
    public boolean isOwnSession(SessionId session) {
        return !session.isNone() && (session.equals(sessionless.sessionId()) || session.equals(internal.sessionId()));
    }

    /** Directs all further writes to the new leader. */
    public void leadershipChanged(Leadership leadership, ReplicatedLog log) {
        Leadership before = forwarder.leadership();
        forwarder.leadershipChanged(leadership);
        if (before.isReadyHere() && (leadership.term() != before.term() || !leadership.isReadyHere())) {
            // Drop the commands queued in the earlier term, such as session expiries: another leader may have renewed
            // those sessions since.
            batcher.stepDown();
        }
        if (leadership.isReadyHere()) {
            batcher.lead(log);
        }
    }

    /** Resends commands that have had no effect for a long time. */
    public void tick() {
        internal.tick();
        sessionless.tick();
        lanes.tick();
        numbered.tick();
    }
}
