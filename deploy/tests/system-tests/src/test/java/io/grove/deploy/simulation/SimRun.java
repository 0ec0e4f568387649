package io.grove.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.GroveException;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.internal.session.Interference;
import io.grove.command.Command;
import io.grove.machine.Applied;
import io.grove.server.sim.Nemesis;
import io.grove.server.sim.SimEnsemble;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One simulation run of real clients against real members. The same seed produces the same history. */
final class SimRun {
    private static final int USERS = 3;
    private static final int RUN_MS = 4_000;
    private static final int FAULT_PERIOD_MS = 700;
    private static final int SETTLE_MS = 14_000;

    final SimEnsemble ensemble;
    final Set<String> steps;
    /** The additional faults of each new client. */
    final Supplier<Interference> interference;

    final List<SimUser> users = new ArrayList<>();
    /** The highest zxid of a write that was acknowledged to any client. */
    long acknowledgedZxid;

    boolean isQuiet;
    /** The first failure in a callback. It is stored here because the client only logs what callbacks throw. */
    private @Nullable Throwable violation;

    /**
     * Runs the simulation, and throws if it finds a violation.
     *
     * @param steps receives the state transitions of the sessions
     */
    SimRun(long seed, Set<String> steps) {
        this(seed, steps, Interference::new);
    }

    /** Runs the simulation with additional faults injected around each client. */
    SimRun(long seed, Set<String> steps, Supplier<Interference> interference) {
        this.steps = steps;
        this.interference = interference;
        ensemble = new SimEnsemble(seed);
        Nemesis nemesis = new Nemesis(ensemble);
        for (int i = 0; i < USERS; i++) {
            users.add(new SimUser(this, i));
        }
        nemesis.begin(FAULT_PERIOD_MS);
        ensemble.time.advance(RUN_MS);
        users.get(0).kill();
        nemesis.quiet();
        isQuiet = true;
        ensemble.time.advance(SETTLE_MS);
        users.forEach(SimUser::checkAtEnd);
        checkAppliedOnce();
        if (violation != null) {
            throw new AssertionError(violation);
        }
    }

    void check(Runnable assertions) {
        try {
            assertions.run();
        } catch (RuntimeException | AssertionError e) {
            violation = violation == null ? e : violation;
        }
    }

    WatchListener checking(ExpectedEvents expected) {
        return new WatchListener() {
            @Override
            public void changed(WatchEvent event) {
                check(() -> expected.changed(event));
            }

            @Override
            public void progressed(long zxid) {
                check(() -> expected.progressed(zxid));
            }

            @Override
            public void ended(GroveException why) {}
        };
    }

    private void checkAppliedOnce() {
        Map<String, Integer> applied = new HashMap<>();
        for (long zxid = 1; zxid <= ensemble.oracle.zxid(); zxid++) {
            Applied one = ensemble.oracle.at(zxid);
            byte[] data = one.envelope().command() instanceof Command.Create create
                    ? create.data()
                    : one.envelope().command() instanceof Command.SetData set ? set.data() : null;
            if (data != null && one.writeZxid() == zxid && !one.changes().isEmpty()) {
                applied.merge(new String(data, StandardCharsets.US_ASCII), 1, Integer::sum);
            }
        }
        for (SimUser user : users) {
            user.outcomes.forEach((id, outcome) -> {
                int times = applied.getOrDefault(id, 0);
                assertThat(times).as("APPLIED_ONCE: %s", id).isLessThanOrEqualTo(1);
                if (!outcome.equals("unknown")) {
                    assertThat(times)
                            .as("APPLIED_ONCE: %s was %s", id, outcome)
                            .isEqualTo(outcome.equals("done") ? 1 : 0);
                }
            });
        }
    }
}
