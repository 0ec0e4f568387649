package io.grove.server.pipeline.sessions;

import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.server.watch.WatchSink;
import java.util.ArrayDeque;

/**
 * Removes the watches of streams that have ended. Many streams may end in one step, as when a role is removed, so large
 * numbers of watches are removed in later steps, between which the state lock is free. Events of the remaining watches
 * are dropped by the ended outbox. Guarded by the state lock.
 */
public final class WatchCleaner {
    /** The most watches removed in one step under the state lock, which takes a few milliseconds. */
    private static final int STEP_WATCHES = 10_000;

    private final LocalState state;
    private final Scheduler scheduler;
    private final ArrayDeque<WatchSink> waiting = new ArrayDeque<>();
    /** How many more watches may be removed before the next step. */
    private int allowance = STEP_WATCHES;

    WatchCleaner(LocalState state, Scheduler scheduler) {
        this.state = state;
        this.scheduler = scheduler;
    }

    public void removeAll(WatchSink sink) {
        if (!removeWithinAllowance(sink)) {
            waiting.addLast(sink);
            if (waiting.size() == 1) {
                scheduleStep();
            }
        }
    }

    /** Removes as many of a stream's watches as this step still allows; returns whether none are left. */
    private boolean removeWithinAllowance(WatchSink sink) {
        if (allowance > 0) {
            allowance -= state.watches().removeSome(sink, allowance);
        }
        return state.watches().count(sink) == 0;
    }

    private void scheduleStep() {
        scheduler.schedule(() -> state.locked(this::step), 1);
    }

    private void step() {
        allowance = STEP_WATCHES;
        while (!waiting.isEmpty() && removeWithinAllowance(waiting.getFirst())) {
            waiting.removeFirst();
        }
        if (!waiting.isEmpty()) {
            scheduleStep();
        }
    }
}
