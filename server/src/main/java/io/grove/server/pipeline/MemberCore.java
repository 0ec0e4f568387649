package io.grove.server.pipeline;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.MachineState;
import io.grove.replication.AppliedListener;
import io.grove.replication.Leadership;
import io.grove.replication.LeadershipListener;
import io.grove.replication.MemberId;
import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.history.KeptState;
import io.grove.server.leader.LeaderDuties;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.GrantReports;
import io.grove.server.pipeline.sessions.ClientSessions;
import io.grove.server.pipeline.sessions.Confirmations;
import io.grove.server.pipeline.sessions.CoreParts;
import io.grove.server.pipeline.sessions.Heartbeats;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.CostlyReads;
import io.grove.server.read.ReadGate;
import io.grove.server.read.ReadPath;
import io.grove.server.read.ReadPoints;
import io.grove.server.read.ReadRounds;
import io.grove.server.security.PasswordGuard;
import io.grove.server.session.ConfirmationTimes;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionRegistry;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.state.RootHistory;
import io.grove.server.tenant.TenantUse;
import io.grove.server.time.ClockMonitor;
import io.grove.server.time.LogClock;
import io.grove.server.time.ScheduledTask;
import io.grove.server.watch.ChangeHistory;
import io.grove.server.watch.WatchTable;
import io.grove.server.write.BurstThrottle;
import io.grove.server.write.PeerInbox;
import io.grove.server.write.StateLimit;
import io.grove.server.write.WritePath;
import io.grove.tree.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The core of one member: creates and connects everything between the log and the client endpoints, in the same way for
 * a server and for the simulation. It is created first, because the log needs its listeners; started with the log; and
 * stopped before it. Thread-safe.
 */
public final class MemberCore {
    private final GroveConfig config;
    private final CorePorts ports;
    private final WatchTable watches = new WatchTable();
    private final LocalState state;
    private final SessionRegistry registry = new SessionRegistry();
    private final LogClock clock;
    private final ClockMonitor clockMonitor;
    private final WritePath writes;
    private final ReadPath reads;
    private final ContactMonitor contact;
    private final LeaderDuties duties;
    private final Confirmations confirmations;
    private final RequestPipeline pipeline;
    private final PeerInbox inbox;

    // Guarded by the state lock.
    private final List<ScheduledTask> timers = new ArrayList<>();
    private volatile @Nullable ReplicatedLog log;

    /**
     * Creates the core; nothing runs yet.
     *
     * @param members the member list for the ensemble's config znode, one line for each; empty while a change is in
     *     progress
     */
    public MemberCore(MemberId self, Supplier<String> members, GroveConfig config, CorePorts ports) {
        this.config = config;
        this.ports = ports;
        RootHistory roots = new RootHistory(ports.ticker(), config);
        ChangeHistory.Limits historyLimits = new ChangeHistory.Limits(
                config.get(Settings.HISTORY_CHANGES_MAX), config.get(Settings.HISTORY_BYTES_MAX));
        state = new LocalState(
                watches,
                new ChangeHistory(historyLimits, roots::view),
                roots,
                ports.ticker(),
                config.get(Settings.OUTBOXES_BYTES_MAX));
        clock = new LogClock(ports.ticker());
        clockMonitor = new ClockMonitor(ports.ticker());
        writes = new WritePath(
                self,
                () -> log != null && members.get().lines().count() == 1,
                state,
                clock,
                config,
                new WritePath.Ports(
                        ports.ticker(), ports.scheduler(), ports.batcher(), ports.peers(), ports.secrets()));
        contact = new ContactMonitor(
                ports.ticker(), config.get(Settings.STALENESS_MAX), new ConfirmationTimes(config.get(Settings.TICK)));
        CostlyReads.Limits costLimits =
                new CostlyReads.Limits(config.get(Settings.CHEAP_READ_MAX), config.get(Settings.READ_COST_MAX));
        duties = new LeaderDuties(
                self, members, this::proposeForEnsemble, this::isTermCurrent, clock, ports.ticker(), config);
        ReadRounds rounds =
                new ReadRounds(state, writes, new ReadPoints(duties.expirer()), ports.scheduler(), ports.ticker());
        reads = new ReadPath(
                roots,
                new ReadGate(state, rounds, contact, writes.forwarder(), ports.scheduler()),
                new CostlyReads(costLimits, ports.reads()));
        confirmations = new Confirmations(registry, writes, duties.expirer(), contact, config, ports);
        Heartbeats heartbeats = new Heartbeats(
                state,
                registry,
                writes.forwarder(),
                duties.expirer(),
                confirmations.reporter(),
                contact,
                config.get(Settings.SESSIONS_MAX));
        ClientSessions sessions = new ClientSessions(state, registry, writes.internal(), ports, config);
        pipeline = new RequestPipeline(new CoreParts(state, writes, reads, sessions, heartbeats, config, ports));
        inbox = new PeerMessages(writes, rounds, heartbeats, confirmations);
        state.observe(new ApplyFanout(writes, registry, duties, clock));
        // The throttle comes first, because it asks whether a numbered write is still pending here.
        state.observe(pipeline.checks().tenants().throttle());
        state.observe(writes.numbered());
        state.observe(sessions.slots());
        state.observe(pipeline.streams().revocations());
        state.observe(new BurstThrottle(
                state, pipeline.streams().outboxes().backlogs(), writes.forwarder(), ports.scheduler()));
    }

    /** The listener for the commands that the log applies. */
    public AppliedListener appliedListener() {
        return state;
    }

    /** Like {@link #appliedListener}, for a log that has an apply thread of its own; see {@link PacedApply}. */
    public AppliedListener pacedAppliedListener() {
        return new PacedApply(state, pipeline.streams().outboxes().backlogs());
    }

    /** Adds an observer of all applied commands. Must be called before the log runs. */
    public void observe(AppliedObserver observer) {
        state.observe(observer);
    }

    /** Sets the observer of the session writes that this member proposes. It is called under the state lock. */
    public void observeProposals(Consumer<CommandEnvelope> observer) {
        writes.forwarder().observe(observer);
    }

    /** The listener for changes of leadership; it returns immediately. */
    public LeadershipListener leadershipListener() {
        return leadership -> ports.scheduler().schedule(() -> state.locked(() -> leadershipChanged(leadership)), 0);
    }

    /** Starts to serve. */
    public void start(ReplicatedLog startedLog) {
        state.locked(() -> {
            log = startedLog;
            confirmations.start(startedLog);
            reads.gate().rounds().points().start(startedLog);
            timers.add(ports.heartbeatScheduler().repeat(confirmations.reporter()::tick, config.get(Settings.TICK)));
            timers.add(ports.scheduler().repeat(this::tick, config.get(Settings.TICK)));
            timers.add(ports.scheduler().repeat(this::sweep, config.get(Settings.REAP_INTERVAL)));
            duties.restartGrace().started(startedLog.status().term());
            leadershipChanged(startedLog.leadership());
            contact.restoredBy(startedLog::isRestored);
            contact.start(() -> startedLog.status().staleMs());
        });
    }

    private void leadershipChanged(Leadership leadership) {
        ReplicatedLog started = log;
        if (started == null) {
            return;
        }
        boolean wasLeading = writes.forwarder().leadership().isReadyHere();
        writes.leadershipChanged(leadership, started);
        duties.restartGrace().leadershipChanged(leadership);
        if (leadership.isReadyHere()) {
            duties.lead(leadership.term(), state.current());
        } else if (wasLeading) {
            duties.expirer().demote();
        }
        contact.leaderChanged();
        confirmations.reporter().leaderChanged();
        writes.lanes().resendAll();
    }

    private void tick() {
        state.locked(() -> {
            if (log != null) {
                if (!contact.check()) {
                    pipeline.streams().endWatchStreams(ContactMonitor.BEHIND);
                }
                if (contact.isLagging(log.diskBlockedMs())) {
                    registry.sendAway(ContactMonitor.BEHIND);
                }
                writes.tick();
                reads.gate().rounds().tick();
            }
        });
        duties.expirer().tick();
        clockMonitor.check();
        state.roots().dropOldPins();
    }

    /** Whether a session is one of this member's internal sessions, which carry client requests. Needs no lock. */
    public boolean isOwnSession(SessionId session) {
        return writes.isOwnSession(session);
    }

    /** How long the readiness probe still has to fail, because clients may have this member's former address. */
    public long readyInMs() {
        return duties.restartGrace().readyInMs();
    }

    private void sweep() {
        duties.sweep(state.current(), writes.forwarder().leadership().isReadyHere());
    }

    private boolean isTermCurrent() {
        ReplicatedLog started = log;
        return started != null
                && started.status().term() == writes.forwarder().leadership().term();
    }

    private void proposeForEnsemble(Command command) {
        // If the command is lost, the next tick or sweep proposes it again.
        writes.batcher().submit(List.of(CommandEnvelope.ofEnsemble(command)), () -> {});
    }

    /** Ends all streams and timers. May be called repeatedly. */
    public void stop() {
        state.locked(() -> {
            log = null;
            timers.forEach(ScheduledTask::cancel);
            timers.clear();
            writes.batcher().stepDown();
            duties.expirer().demote();
            writes.forwarder().leadershipChanged(Leadership.UNKNOWN);
            pipeline.streams().endAll();
        });
    }

    /** The entry points of all requests. */
    public RequestPipeline pipeline() {
        return pipeline;
    }

    /** The entry point of messages from other members. */
    public PeerInbox peerInbox() {
        return inbox;
    }

    /** The state after the last applied command. Lock-free. */
    public MachineState state() {
        return state.current();
    }

    /** The guard that all ports use to check passwords. */
    public PasswordGuard passwords() {
        return pipeline.checks().credentials().passwords();
    }

    /** Verifies credentials for all ports. */
    public Credentials credentials() {
        return pipeline.checks().credentials();
    }

    /** Finds the requests that lack a grant at a path in REPORT mode (a dry run of a closed path). */
    public GrantReports grantReports() {
        return pipeline.checks().reports();
    }

    /** See {@link LeaderDuties#beginAt}. */
    public void beginAt(IntSupplier level) {
        duties.beginAt(level);
    }

    /** The state size limit. */
    public StateLimit stateLimit() {
        return writes.writeLimits().stateLimit();
    }

    /** The recent states that this member keeps, the current one included; oldest first. */
    public List<KeptState> recentStates() {
        return state.roots().all();
    }

    /**
     * Drops the states before the current one, and starts to release the stored results of this member's clients
     * without a session. Returns the current state.
     */
    public MachineState forgetEarlierValues() {
        return state.computeLocked(() -> {
            writes.sessionless().releaseResults();
            state.forgetEarlierStates();
            return state.current();
        });
    }

    /** Whether this member may serve SESSION reads: it has contact with a leader, or had until a moment ago. */
    public boolean isInContact() {
        return contact.isInContact();
    }

    /** The most that this member's state may be out of date, in milliseconds; -1 if unknown. */
    public long staleMs() {
        return contact.staleMs();
    }

    /** The connections that this member holds for these sessions. */
    public List<SessionConnection> connectionsHere(List<SessionId> sessionIds) {
        return registry.connectionsOf(sessionIds);
    }

    /** Reports on the watches of this member. */
    public WatchReports watchReports() {
        return new WatchReports(state, config.get(Settings.WATCHES_BYTES_MAX));
    }

    /** Number of jumps of the machine's clock. */
    public int clockJumps() {
        return clockMonitor.jumps();
    }

    /** Milliseconds by which the log's clock is ahead of the machine's, negative if behind. */
    public long logClockAheadMs() {
        return clock.aheadMs();
    }

    /** See {@link LogClock#jumps}. */
    public Map<Long, Long> logClockJumps() {
        return clock.jumps();
    }

    /** See {@link io.grove.server.leader.SessionExpirer#isDelaying}. */
    public boolean isExpiryDelayed() {
        return duties.expirer().isDelaying();
    }

    /** Number of exceeded soft quotas. */
    public int softQuotasExceeded() {
        return duties.softQuotas().exceededCount();
    }

    /** Gauges. Needs no lock. */
    public CoreCounts counts() {
        RootHistory roots = state.roots();
        return new CoreCounts(
                registry.count(),
                watches.count(),
                watches.bytes(),
                pipeline.checks().admission().requests(),
                pipeline.checks().admission().bytes(),
                writes.lanes().pendingWrites(),
                reads.costly().waitingCost(),
                writes.batcher().queueSize(),
                writes.batcher().inFlight(),
                pipeline.streams().outboxes().bytes(),
                state.history().size(),
                state.history().bytes(),
                roots.size(),
                roots.bytes(),
                roots.pinCount());
    }

    /** A tenant's resource use on this member. Needs no lock. */
    public TenantUse tenantUse(String tenant) {
        return pipeline.checks().tenants().throttle().use(tenant, watches.countOf(tenant));
    }
}
