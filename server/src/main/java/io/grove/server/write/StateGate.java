package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state within its {@link StateLimit}. The leader decides before the log, so the apply does not depend on any
 * setting. A rejected write is replaced by a {@link Command.Rejected}, which takes its position in the session's order.
 *
 * <p>Far from the limit, an upper bound on the growth from the entries in flight is enough. Near it, the gate applies
 * these entries and the new one to the current state as a trial, and so knows what each write really adds: a write that
 * will fail, or frees as much as it adds, passes.
 *
 * <p>Thread-safe.
 */
final class StateGate {
    private static final Logger LOG = LoggerFactory.getLogger(StateGate.class);
    private static final long WARNING_EVERY_MS = 60_000;

    private final StateLimit limit;
    private long nextWarningMs;

    StateGate(StateLimit limit) {
        this.limit = limit;
    }

    /** The batch, with the writes replaced that would exceed the limit. */
    Batch admit(Batch batch, EntriesInFlight.Outlook outlook) {
        return isNearLimit(outlook.state(), outlook.growthMaxWith(batch), batch)
                ? tried(outlook.expectedState(), batch)
                : batch;
    }

    private boolean isNearLimit(MachineState state, long growthMax, Batch batch) {
        boolean isNear = limit.mayReject(state, state.footprint().bytes() + growthMax);
        for (CommandEnvelope envelope : batch.envelopes()) {
            if ((isNear || limit.mayExceedShare(state, growthMax, envelope)) && mayBeRejected(envelope)) {
                return true;
            }
        }
        return false;
    }

    private Batch tried(MachineState before, Batch batch) {
        List<CommandEnvelope> admitted = new ArrayList<>(batch.envelopes().size());
        MachineState state = before;
        for (CommandEnvelope requested : batch.envelopes()) {
            CommandEnvelope envelope = requested;
            Applied trial = CoordinationMachine.apply(state, batch.timeMs(), envelope);
            if (mayBeRejected(envelope) && !limit.allows(state.footprint(), trial)) {
                warn(state, batch.timeMs());
                envelope = requested.with(Command.Rejected.stateFull(requested.command(), limit.bytesMax()));
                trial = CoordinationMachine.apply(state, batch.timeMs(), envelope);
            }
            admitted.add(envelope);
            state = trial.next();
        }
        return new Batch(batch.timeMs(), admitted);
    }

    /** Logs a full state, because ZooKeeper clients get no message with their error. */
    private synchronized void warn(MachineState state, long nowMs) {
        if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_EVERY_MS;
            LOG.warn(
                    "event=state_full bytes={} limit={}: writes beyond state.bytes.max are rejected",
                    state.footprint().bytes(),
                    limit.bytesMax());
        }
    }

    /** Commands of the ensemble itself always pass, and so do those that can only add a small result. */
    private static boolean mayBeRejected(CommandEnvelope envelope) {
        return !envelope.sessionId().isNone()
                && (HeapBytes.contentMax(envelope) > 0
                        || HeapBytes.recordedMax(envelope.command()) > StateLimit.SMALL_RESULT_BYTES);
    }
}
