package io.grove.server.sim;

import io.grove.command.FeatureLevel;
import io.grove.replication.MemberId;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.config.TestConfig;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.session.SecretSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;

/** Three real members with a simulated log, network and clock. */
public final class SimEnsemble {
    static final long SESSION_TIMEOUT_MS = 10_000;
    static final long LINGER_MAX_MS = 2_000;
    static final int DATA_BYTES_MAX = 100;
    static final int SESSIONS_MAX = 400;
    static final int EPHEMERALS_MAX = 3;
    static final int WATCHES_MAX = 20;
    /** Any read of more than one znode is queued as a costly read. */
    static final int CHEAP_READ_MAX = 1;

    static final String MEMBERS = "m1\nm2\nm3\n";
    static final long TICK_MS = 200;
    static final long STALENESS_MAX_MS = 1_000;

    /** The simulation's true time, from which the members' clocks may deviate. */
    public final SimTime time = new SimTime();

    /** The record of all committed commands. */
    public final Oracle oracle;

    /** The seeded source of randomness. */
    public final Random random;

    final SimulatedLog log;
    final SimPeers peers;
    final SimDigests digests;
    final ExpiryChecker expiries;
    final AuditChecker audit = new AuditChecker(time);
    final List<MemberId> ids = new ArrayList<>();
    final List<SimNode> nodes = new ArrayList<>();
    final List<MemberCore> cores = new ArrayList<>();
    /** Highest zxid of a write that was acknowledged to any client. */
    long acknowledgedZxid;

    /** The feature level to which the leader raises the ensemble. */
    int featureLevel;

    /** Creates three members with a leader, with generous limits except for the change history. */
    SimEnsemble(long seed, int historyChangesMax) {
        this(
                seed,
                new SimBounds(
                        historyChangesMax, SimBounds.WIDE.outboxBytesMax(), SimBounds.WIDE.requestsInFlightMax()));
    }

    /** Creates three members with a leader, with limits chosen by the seed. */
    public SimEnsemble(long seed) {
        this(seed, SimBounds.of(seed));
    }

    /** The settings of a member with these bounds. */
    static GroveConfig config(SimBounds bounds) {
        return settings(bounds)
                .with(Settings.TICK, TICK_MS)
                .with(Settings.STALENESS_MAX, STALENESS_MAX_MS)
                .build();
    }

    /** Creates three members with the default tick and staleness bound. */
    public static SimEnsemble withDefaultTiming(long seed) {
        return withDefaultTiming(seed, config -> config);
    }

    /** Creates three members with the default timing and additional settings. */
    static SimEnsemble withDefaultTiming(long seed, UnaryOperator<TestConfig> changes) {
        return withDefaultTiming(seed, FeatureLevel.KNOWN, changes);
    }

    /** Creates three members with the default timing and additional settings, at a feature level. */
    static SimEnsemble withDefaultTiming(long seed, int featureLevel, UnaryOperator<TestConfig> changes) {
        return new SimEnsemble(
                seed, SimBounds.WIDE, changes.apply(settings(SimBounds.WIDE)).build(), featureLevel);
    }

    private static TestConfig settings(SimBounds bounds) {
        return new TestConfig()
                .with(Settings.SESSION_TIMEOUT_MIN, 1_000L)
                .with(Settings.SESSION_TIMEOUT_MAX, SESSION_TIMEOUT_MS)
                .with(Settings.SESSION_LINGER_MAX, LINGER_MAX_MS)
                .with(Settings.REQUEST_TIMEOUT, 1_000L)
                .with(Settings.REAP_INTERVAL, 500L)
                .with(Settings.CONTAINER_EMPTY_MAX, 500L)
                .with(Settings.DATA_BYTES_MAX, DATA_BYTES_MAX)
                .with(Settings.REQUEST_BYTES_MAX, 10_000)
                .with(Settings.REQUESTS_IN_FLIGHT_MAX, bounds.requestsInFlightMax())
                .with(Settings.BYTES_IN_FLIGHT_MAX, 1_000_000)
                .with(Settings.WRITES_IN_FLIGHT_MAX, 30)
                .with(Settings.SESSIONS_MAX, SESSIONS_MAX)
                .with(Settings.SESSION_EPHEMERALS_MAX, EPHEMERALS_MAX)
                .with(Settings.WATCHES_MAX, WATCHES_MAX)
                .with(Settings.WATCHES_BYTES_MAX, 1_000_000L)
                .with(Settings.CHEAP_READ_MAX, CHEAP_READ_MAX)
                .with(Settings.READ_COST_MAX, 1_000_000)
                .with(Settings.HISTORY_CHANGES_MAX, bounds.historyChangesMax())
                .with(Settings.HISTORY_BYTES_MAX, 100_000_000)
                .with(Settings.OUTBOX_BYTES_MAX, bounds.outboxBytesMax())
                .with(Settings.FRAME_BYTES_MEAN, bounds.outboxBytesMax() / 60)
                .with(Settings.OUTBOXES_BYTES_MAX, 100 * bounds.outboxBytesMax())
                .with(Settings.BATCH_COMMANDS_MAX, 20)
                .with(Settings.HISTORY_STATES_MAX, 50)
                .with(Settings.HISTORY_STATES_BYTES_MAX, 1_000_000)
                .with(Settings.PINS_MAX, 8)
                .with(Settings.PIN_TIME, 1_000L);
    }

    SimEnsemble(long seed, SimBounds bounds) {
        this(seed, bounds, FeatureLevel.KNOWN);
    }

    SimEnsemble(long seed, SimBounds bounds, int featureLevel) {
        this(seed, bounds, config(bounds), featureLevel);
    }

    private SimEnsemble(long seed, SimBounds bounds, GroveConfig config, int featureLevel) {
        this.featureLevel = featureLevel;
        oracle = new Oracle(bounds);
        random = new Random(seed);
        log = new SimulatedLog(time, random, oracle);
        peers = new SimPeers(time, random, log);
        digests = new SimDigests(time, log);
        expiries = new ExpiryChecker(time, log);
        peers.onHeartbeat(expiries::seen);
        oracle.observe(expiries::committed);
        for (int i = 1; i <= 3; i++) {
            SimNode node = new SimNode(this, new MemberId("m" + i), config);
            ids.add(node.id());
            nodes.add(node);
            cores.add(node.core());
        }
        log.elect();
    }

    static SecretSource secrets(Random random) {
        return () -> {
            byte[] secret = new byte[32];
            random.nextBytes(secret);
            return secret;
        };
    }

    void restarted(SimNode node) {
        cores.set(nodes.indexOf(node), node.core());
    }

    /** The members, in ID order. */
    public List<SimNode> nodes() {
        return nodes;
    }

    SimNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Zxid of the newest snapshot that a member has installed, or started from. */
    long restoredZxid(SimNode node) {
        return log.replica(node.id()).restoredZxid();
    }

    /** From now on the network and the log lose messages with this probability. */
    public void lossProbability(double probability) {
        log.lossProbability(probability);
        peers.lossProbability(probability);
    }

    /** Whether this member leads, as the majority sees it. */
    public boolean leads(SimNode node) {
        return log.leads(node.id());
    }

    /** Sabotage: from now on followers confirm heartbeats without asking the leader. */
    public void letFollowersConfirm() {
        oracle.sabotage = new Sabotage() {
            @Override
            boolean confirmsItself() {
                return true;
            }
        };
    }

    /** Sabotage: from now on leaders serve reads without a quorum confirming their leadership. */
    public void letLeadersTrustTheirRole() {
        oracle.sabotage = new Sabotage() {
            @Override
            boolean trustsItsRole() {
                return true;
            }
        };
    }

    /** Whether this member is partitioned, paused or down. */
    public boolean isAbsent(SimNode node) {
        return log.isCut(node.id());
    }

    /** Heals all faults, and sets all wall clocks to match the clock that is furthest ahead. */
    public void heal() {
        lossProbability(0);
        peers.heal();
        long aheadMs = 0;
        for (SimNode node : nodes) {
            node.restart();
            node.resume();
            node.clock().endStall();
            log.heal(node.id());
            aheadMs = Math.max(aheadMs, node.clock().wallOffsetMs());
        }
        for (SimNode node : nodes) {
            node.clock().setWall(aheadMs);
        }
        log.electIfNeeded();
    }
}
