package io.grove.server.pipeline;

import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.replication.AppliedListener;
import io.grove.server.session.Backlogs;

/**
 * Keeps the apply thread from producing events faster than this member's own threads can send them. Commands that are
 * already in the log cannot be held back at their writer, and with thousands of watchers their events would not fit in
 * the heap. The thread never waits for a client.
 */
record PacedApply(AppliedListener state, Backlogs backlogs) implements AppliedListener {
    /** The wait ends after this time even if a sending thread is stuck or has stopped. */
    private static final long WAIT_MS_MAX = 1_000;

    @Override
    public void applied(Applied command) {
        try {
            backlogs.awaitDrained(WAIT_MS_MAX);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        state.applied(command);
    }

    @Override
    public void restored(MachineState restored) {
        state.restored(restored);
    }
}
