package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.deploy.simulation.LeaseRun.Holder;
import io.grove.server.sim.Nemesis.Fault;
import io.grove.server.sim.SimEnsemble;
import io.grove.server.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Leases of the real client under partitions that last longer than its session. {@code -Dsim.seeds=N} runs more seeds.
 */
@Timeout(3_600)
class LeaseSimulationTest {
    private static final int SEEDS = Integer.getInteger("sim.seeds", 60);
    /** Ensures that sessions do expire in these runs. On average, slightly more than one session expires per seed. */
    private static final int EXPIRIES_MIN = SEEDS / 2;

    private static final String ALL = "m1:1,m2:1,m3:1";
    private static final int SPAN_MAX_MS = 14_000;
    private static final List<Fault> PARTITIONS = List.of(Fault.CUT_OFF, Fault.MUTE, Fault.DEAF, Fault.UNDIALABLE);

    @Test
    void noSessionExpiresWhileClientReportsRemainingLease() {
        assertThat(expiriesUnderPartitions(ensemble -> {})).isGreaterThan(EXPIRIES_MIN);
    }

    @Test
    void detectsFollowerThatConfirmsHeartbeatsWithoutLeader() {
        assertThatThrownBy(() -> expiriesUnderPartitions(SimEnsemble::letFollowersConfirm))
                .rootCause()
                .hasMessageContaining("LEASE_WITHIN_SESSION");
    }

    @Test
    void detectsLeaderThatDoesNotVerifyItsLeadership() {
        assertThatThrownBy(() -> expiriesUnderPartitions(SimEnsemble::letLeadersTrustTheirRole))
                .rootCause()
                .hasMessageContaining("LEASE_WITHIN_SESSION");
    }

    private static long expiriesUnderPartitions(Consumer<SimEnsemble> change) {
        long expiries = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                LeaseRun run = new LeaseRun(seed);
                change.accept(run.ensemble);
                run.nemesis.inflict(Fault.LEADER_CHANGE, run.ensemble.nodes().get(0), 0);
                partition(run);
                expiries += run.holders.stream()
                        .filter(holder -> !run.isAlive(holder))
                        .count();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " fails", e);
            }
        }
        return expiries;
    }

    private static void partition(LeaseRun run) {
        Random random = run.ensemble.random;
        for (int seconds : new int[] {2, 2, 3, 4, 6, 10}) {
            run.hold(ALL, Duration.ofSeconds(seconds));
        }
        run.ensemble.time.advance(2_000 + random.nextInt(4_000));
        if (random.nextBoolean()) {
            run.nemesis.begin(3_000);
        }
        for (int round = 0; round < 2; round++) {
            SimNode member = run.ensemble.nodes().get(random.nextInt(3));
            run.separate(member, false);
            run.nemesis.inflict(PARTITIONS.get(random.nextInt(PARTITIONS.size())), member, SPAN_MAX_MS);
            run.ensemble.time.advance(1 + random.nextInt(SPAN_MAX_MS));
            run.ensemble.heal();
            run.holders.forEach(holder -> holder.process.reachOnly(node -> true));
            run.ensemble.time.advance(random.nextInt(3_000));
        }
    }

    /**
     * A fifth matters because {@code grove lock} stops the program that it runs when only a fifth of the session
     * timeout is left on the lease.
     */
    @ParameterizedTest
    @CsvSource({"CUT_OFF,false", "CUT_OFF,true", "MUTE,false", "DEAF,false", "UNDIALABLE,false", "STOP,false"})
    void holderThatReachesMajorityKeepsAFifthOfItsLease(Fault fault, boolean isHostSilent) {
        for (long seed = 1; seed <= SEEDS / 3; seed++) {
            LeaseRun run = new LeaseRun(seed);
            for (int seconds : new int[] {6, 6, 6, 6, 8, 10, 10, 10}) {
                run.hold(ALL, Duration.ofSeconds(seconds));
                run.ensemble.time.advance(run.ensemble.random.nextInt(1_000));
            }
            run.ensemble.time.advance(1_000);
            SimNode member = run.ensemble.nodes().get((int) (seed % 3));
            if (isHostSilent) {
                run.separate(member, true);
            }
            run.nemesis.inflict(fault, member, SPAN_MAX_MS);
            run.ensemble.time.advance(SPAN_MAX_MS - 1);

            for (Holder holder : run.holders) {
                assertThat(holder.leastRemaining).as("seed %s", seed).isGreaterThan(holder.timeout.dividedBy(5));
            }
        }
    }
}
