package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.Invariants;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One seed: random clients on three members under faults, followed by checks of the final state. The same seed gives
 * the same history. Runs are short, so that there can be many.
 */
final class SimRun {
    private static final int CLIENTS = 4;
    private static final int RUN_MS = 4_000;
    private static final int FAULT_PERIOD_MS = 700;
    private static final int SETTLE_MS = 14_000;
    /** Round-trip time between members, for every third seed. */
    private static final int ROUND_TRIP_MS = 40;

    private final SimEnsemble ensemble;
    private final Nemesis nemesis;
    private final List<SimClient> clients = new ArrayList<>();
    private final SimUnaryCaller caller;

    private final @Nullable SimTenants tenants;

    private SimRun(long seed, Sabotage sabotage, boolean hasTenants) {
        // Half of the seeds begin at the level of release 0.3.0, and half of those finish the upgrade under faults.
        int levels = Math.floorMod(seed / 3, 4);
        ensemble = new SimEnsemble(seed, SimBounds.of(seed), levels < 2 ? FeatureLevel.KNOWN : FeatureLevel.BASELINE);
        if (levels == 3) {
            ensemble.time.schedule(() -> ensemble.featureLevel = FeatureLevel.KNOWN, RUN_MS / 2);
        }
        ensemble.oracle.sabotage = sabotage;
        ensemble.log.roundTripMs(seed % 3 == 0 ? ROUND_TRIP_MS : 0);
        tenants = hasTenants ? new SimTenants(ensemble) : null;
        nemesis = new Nemesis(ensemble);
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new SimClient(ensemble));
        }
        caller = new SimUnaryCaller(ensemble);
    }

    /** Runs one seed, and throws if a guarantee is violated. */
    static void run(long seed, SimStatistics statistics) {
        run(seed, statistics, new Sabotage());
    }

    /** Runs one seed with members that violate their guarantees. */
    static void run(long seed, SimStatistics statistics, Sabotage sabotage) {
        SimRun run = new SimRun(seed, sabotage, false);
        run.play();
        run.checkAtEnd();
        statistics.add(run.ensemble, run.clients, run.nemesis);
    }

    /** Runs one seed while tenants are added, changed and removed. Returns the final ensemble. */
    static SimEnsemble runWithTenants(long seed) {
        SimRun run = new SimRun(seed, new Sabotage(), true);
        run.tenants.begin();
        run.ensemble.time.schedule(run.tenants::quiet, RUN_MS);
        run.play();
        run.checkAtEnd();
        return run.ensemble;
    }

    private void play() {
        nemesis.begin(FAULT_PERIOD_MS);
        ensemble.time.advance(RUN_MS);
        clients.get(0).kill();
        nemesis.quiet();
        ensemble.expiries.enforceBound(ensemble.oracle);
        caller.quiet();
        clients.forEach(SimClient::quiet);
        ensemble.time.advance(SETTLE_MS);
    }

    private void checkAtEnd() {
        for (SimClient client : clients) {
            if (!client.isKilled()) {
                assertThat(client.isAttached())
                        .as("LIVENESS: in the end everybody is attached: %s", client)
                        .isTrue();
                assertThat(client.pending())
                        .as("LIVENESS: in the end everything is answered: %s", client)
                        .isZero();
            }
        }
        // Check for writes applied twice before the unary caller does, because its check covers only unary writes and
        // cannot name the cause.
        checkAppliedOnce();
        caller.checkAtEnd();
        assertThat(ensemble.digests.stopped()).as("no member differs").isEmpty();
        assertThat(ensemble.digests.isAnyInDoubt()).as("no member differs").isFalse();
        assertThat(ensemble.digests.agreedZxid())
                .as("digests are compared")
                .isGreaterThanOrEqualTo(ensemble.oracle.zxid() - 10);
        for (SimulatedLog.Replica replica : ensemble.log.replicas()) {
            assertThat(replica.state().zxid())
                    .as("LIVENESS: everything is applied")
                    .isEqualTo(ensemble.oracle.zxid());
            Invariants.check(replica.state());
        }
        ensemble.cores.forEach(core ->
                assertThat(core.counts().requestsInFlight()).as("NOTHING_LEAKS").isZero());
        checkSessions();
        checkReaped();
        ensemble.audit.check(ensemble.oracle);
    }

    /** No session remains for a client that was killed or never learned that its session was opened. */
    private void checkSessions() {
        Set<SessionId> alive = new HashSet<>();
        ensemble.oracle.state().sessions().forEach(session -> {
            if (!session.isInternal()) {
                alive.add(session.id());
            }
        });
        Set<SessionId> owned = new HashSet<>();
        clients.stream().filter(client -> !client.isKilled()).forEach(client -> owned.add(client.sessionId));
        assertThat(alive).as("DEAD_SESSIONS_EXPIRE").isEqualTo(owned);
    }

    /** Expired TTL znodes and empty containers are deleted, however often the leader changed. */
    private void checkReaped() {
        TreeWalk walk = ensemble.oracle.state().tree().walk();
        while (walk.advance()) {
            Znode znode = walk.znode();
            boolean isSpent = znode.kind() == NodeKind.CONTAINER && znode.createCount() > 0;
            assertThat(znode.children().isEmpty() && (isSpent || znode.kind() == NodeKind.TTL))
                    .as("REAPED: is left over: %s", walk.path())
                    .isFalse();
        }
    }

    private void checkAppliedOnce() {
        Set<List<Long>> seen = new HashSet<>();
        for (long zxid = 1; zxid <= ensemble.oracle.zxid(); zxid++) {
            Applied applied = ensemble.oracle.at(zxid);
            CommandEnvelope envelope = applied.envelope();
            boolean tookEffect =
                    applied.writeZxid() == zxid && !applied.changes().isEmpty();
            if (!envelope.sessionId().isNone() && tookEffect) {
                assertThat(seen.add(List.of(envelope.sessionId().value(), envelope.writeNumber())))
                        .as("APPLIED_ONCE: %s", envelope)
                        .isTrue();
            }
            if (envelope.command() instanceof Command.CloseSession close && applied.result() instanceof Result.Done) {
                assertThat(applied.next().sessions().ephemeralCount(close.sessionId()))
                        .as("EPHEMERAL_HAS_LIVE_OWNER")
                        .isZero();
            }
        }
    }
}
