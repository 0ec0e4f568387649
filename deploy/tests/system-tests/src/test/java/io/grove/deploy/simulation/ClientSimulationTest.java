package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the real client library against real members, under all simulated faults plus broken, silent and slow client
 * connections. The test is here because no other module depends on both client and server.
 *
 * <p>{@code -Dsim.seeds=N -Dsim.seed=S} runs N seeds starting at S instead of the default seeds.
 */
@Timeout(3_600)
class ClientSimulationTest {
    private static final int SEEDS = 40;
    /** The seeds from this one on cover every session state transition that is asserted below. */
    private static final long FIRST_SEED = 61;

    private static final String RERUN_ARGUMENTS = "-pl deploy/tests/system-tests -am test -Dtest=ClientSimulationTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dsim.seed=";

    private final TreeSet<String> steps = new TreeSet<>();
    private int responses;
    private int events;

    @Test
    void guaranteesHoldForRealClientsWithFixedSeeds() {
        Long first = Long.getLong("sim.seed");
        if (first == null) {
            run(FIRST_SEED, SEEDS);
            assertThat(steps)
                    .contains(
                            "CONNECTED BROKEN",
                            "ATTACHING OPENED",
                            "ATTACHING BROKEN",
                            "ATTACHING GONE",
                            "OPENING BROKEN");
            assertThat(responses).isGreaterThan(SEEDS * 100);
            assertThat(events).isGreaterThan(SEEDS * 50);
        } else {
            run(first, Integer.getInteger("sim.seeds", 1));
        }
    }

    @Test
    void guaranteesHoldForRealClientsWithRandomSeeds() {
        if (Long.getLong("sim.seed") == null) {
            run(ThreadLocalRandom.current().nextLong(1L << 40), SEEDS);
        }
    }

    private void run(long first, int seeds) {
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                SimRun run = new SimRun(seed, steps);
                run.users.forEach(user -> {
                    responses += user.responses;
                    events += user.events;
                });
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " fails; again by mvn " + RERUN_ARGUMENTS + seed, e);
            }
        }
    }
}
