package io.grove.server.write;

import io.grove.command.Command;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.tree.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Waits for a barrier in the log when the leader declines a read index round. A barrier is a command that changes
 * nothing; the state after its apply reflects everything that was acknowledged to any client before it was proposed.
 * One barrier serves all waiters that arrived before it was proposed. Guarded by the state lock.
 */
public final class BarrierGate {
    /** With a second barrier in flight, a waiter that has just missed the first one need not wait for its apply. */
    private static final int IN_FLIGHT_MAX = 2;

    private final InternalSession session;
    private final List<Consumer<MachineState>> gathering = new ArrayList<>();
    private int inFlight;

    public BarrierGate(InternalSession session) {
        this.session = session;
    }

    /**
     * Calls {@code then} with the state after a barrier (a no-op command) that is proposed no earlier than this call.
     */
    public void await(Consumer<MachineState> then) {
        gathering.add(then);
        proposeNext();
    }

    private void proposeNext() {
        if (inFlight >= IN_FLIGHT_MAX || gathering.isEmpty()) {
            return;
        }
        List<Consumer<MachineState>> served = List.copyOf(gathering);
        gathering.clear();
        inFlight++;
        // A barrier may be repeated: if its outcome is unknown, another one follows.
        session.submit(new InternalSession.Write(
                Caller.ENSEMBLE, new Command.Barrier(), applied -> passed(applied, served), () -> repeat(served)));
    }

    private void passed(Applied applied, List<Consumer<MachineState>> served) {
        inFlight--;
        served.forEach(then -> then.accept(applied.next()));
        proposeNext();
    }

    private void repeat(List<Consumer<MachineState>> served) {
        inFlight--;
        gathering.addAll(served);
        proposeNext();
    }
}
