package io.grove.replication;

import io.grove.machine.Applied;
import io.grove.machine.MachineState;

/**
 * Receives the effects of the log on the state, on the apply thread, in log order. An implementation must not throw,
 * and may wait only briefly and for nothing that depends on the log.
 */
public interface AppliedListener {
    /**
     * A command was applied. The next command is applied only after this call, so the states and changes of an entry
     * are in memory together only if a listener retains them.
     */
    void applied(Applied command);

    /**
     * The state was replaced: at start, by the newest snapshot (or the empty state), and when a snapshot of the leader
     * was installed because this member lagged too far behind. The changes in between are unknown.
     */
    void restored(MachineState state);
}
