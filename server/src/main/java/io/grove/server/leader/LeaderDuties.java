package io.grove.server.leader;

import io.grove.command.Command;
import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.time.LogClock;
import io.grove.server.time.Ticker;
import io.grove.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The leader's background tasks: it expires sessions, deletes containers and TTL znodes, and publishes the member list.
 * The other members follow the applied commands, so that they can take over at any time.
 */
public final class LeaderDuties {
    /** Largest number of znodes that the leader deletes in one pass. */
    private static final int ZNODES_PER_SWEEP = 1_000;

    private final SessionExpirer expirer;
    private final NodeReaper reaper;
    private final ConfigPublisher publisher;
    private final SoftQuotas softQuotas;
    private final RestartGrace restartGrace;
    private final EnsembleProposer proposer;
    private volatile IntSupplier commonLevel = () -> FeatureLevel.FIRST;

    /**
     * The duties of a member that does not lead yet.
     *
     * @param members the member list for the config znode
     * @param isTermCurrent whether the log is still in the term that this member has last acted on
     */
    public LeaderDuties(
            MemberId self,
            Supplier<String> members,
            EnsembleProposer proposer,
            BooleanSupplier isTermCurrent,
            LogClock clock,
            Ticker ticker,
            GroveConfig config) {
        long stormGraceMs = config.get(Settings.SESSION_RUSH_GRACE);
        expirer = new SessionExpirer(ticker, config.get(Settings.TICK), stormGraceMs, expiry -> {
            // Drop expiries from an ended leadership term: the expirer learns of the end late, when this member may
            // already be leader again.
            if (isTermCurrent.getAsBoolean()) {
                proposer.propose(expiry);
            }
        });
        reaper = new NodeReaper(clock, ZNODES_PER_SWEEP, config.get(Settings.CONTAINER_EMPTY_MAX), proposer);
        publisher = new ConfigPublisher(members, proposer);
        softQuotas = new SoftQuotas(ticker);
        this.proposer = proposer;
        restartGrace = new RestartGrace(self, ticker, config);
    }

    public RestartGrace restartGrace() {
        return restartGrace;
    }

    public SessionExpirer expirer() {
        return expirer;
    }

    public NodeReaper reaper() {
        return reaper;
    }

    public SoftQuotas softQuotas() {
        return softQuotas;
    }

    /** Sets the source of the feature level that all members are known to support. */
    public void beginAt(IntSupplier level) {
        commonLevel = level;
    }

    /**
     * Proposes the feature level that all members are known to support. No administrator has to raise it: a new
     * ensemble has no version to roll back to, and every supported release knows the baseline.
     */
    private void raiseLevel(MachineState state) {
        int level = commonLevel.getAsInt();
        if (level > state.featureLevel()) {
            proposer.propose(new Command.RaiseFeatureLevel(level));
        }
    }

    /** Called when this member becomes leader for this term. */
    public void lead(long term, MachineState state) {
        raiseLevel(state);
        // Publish the member list before any session is opened, so that a client that watches everything gets no event
        // for it.
        publisher.lead(state);
        // Restart all timeouts, even if this member led before: it may have lost and regained leadership, and missed
        // heartbeats in between.
        List<Session> sessions = new ArrayList<>();
        state.sessions().forEach(sessions::add);
        // Until a migration from ZooKeeper has finished, ZooKeeper decides when client sessions expire.
        sessions.removeIf(session -> state.move().isRunning() && !session.isInternal());
        expirer.promote(term, sessions, restartGrace.graceLeftMs());
    }

    /**
     * Runs the periodic checks: every member reports exceeded soft quotas, and the leader also updates the feature
     * level, deletes expired znodes and publishes the member list.
     */
    public void sweep(MachineState state, boolean isLeading) {
        softQuotas.check(state);
        if (isLeading) {
            raiseLevel(state);
            if (!state.move().isRunning()) {
                reaper.sweep(state);
            }
            publisher.check(state);
        }
    }
}
