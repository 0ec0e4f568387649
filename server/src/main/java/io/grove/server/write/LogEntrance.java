package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.level2.LevelTwo;
import io.grove.machine.MachineState;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The leader's last steps before a batch becomes a log entry. They make the decisions that depend on a member's
 * settings, which the state machine must not read. Thread-safe; one thread at a time passes batches, in the order of
 * the log.
 */
public final class LogEntrance {
    private final Supplier<MachineState> current;
    private final StateLimit limit;
    private final BootstrapPolicy bootstrap;
    private final StateGate gate;
    private final EntriesInFlight inFlight = new EntriesInFlight();

    LogEntrance(Supplier<MachineState> current, StateLimit limit, BootstrapPolicy bootstrap) {
        this.current = current;
        this.limit = limit;
        this.bootstrap = bootstrap;
        this.gate = new StateGate(limit);
    }

    /** The current state, without the entries in flight. */
    MachineState state() {
        return current.get();
    }

    /** Proposes a batch. The future of the log completes when the entry is applied or has failed. */
    CompletableFuture<Void> pass(Batch requested, Function<Batch, CompletableFuture<Void>> log) {
        EntriesInFlight.Outlook outlook = inFlight.outlook(current);
        MachineState state = outlook.state();
        // A follower writes level 2 until it has applied the end of the upgrade, which may be later than here.
        Batch batch = bootstrap.prependedTo(requested.map(LevelTwo::read), state);
        batch = gate.admit(ImpliedPaths.limited(batch, state.tree(), limit.bytesMax()), outlook);
        if (LevelTwo.appliesAt(state.featureLevel())) {
            batch = LevelTwoConditions.evaluated(batch, outlook).map(LevelTwo::write);
        }
        return inFlight.add(batch, log.apply(batch));
    }

    /** This member no longer leads. */
    void stepDown() {
        inFlight.clear();
    }
}
