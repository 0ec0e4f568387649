package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.DistributedLock.Work;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Runs work under a lock in the calling thread, and interrupts it when a third of the session timeout is left of the
 * lease, so that the work can stop before the ensemble gives the lock to another client.
 */
final class LeasedWork {
    private final Held held;
    private final LeaseAlarm alarm;
    private final Thread worker = Thread.currentThread();
    private boolean isDone;
    private boolean isInterrupted;

    LeasedWork(GroveClient client, Held held) {
        this.held = held;
        this.alarm = LeaseAlarm.atPart(client, 3, this::interrupt);
    }

    void run(Work work) throws Exception {
        alarm.set();
        var _ = held.ended().whenComplete((done, failure) -> interrupt());
        try {
            work.run(held);
        } catch (Throwable e) { // Errors must cancel the alarm, too, or it would interrupt later work.
            if (finish() && e instanceof Exception) {
                throw lost(e);
            }
            throw e;
        }
        // Work that ends in time has done everything under the lock, even if it was asked to end.
        if (finish() && !held.isCertain()) {
            throw lost(null);
        }
    }

    private CancellationException lost(@Nullable Throwable cause) {
        CancellationException lost =
                new CancellationException("the lock " + held.znode() + " may have been lost, so its work was stopped");
        lost.initCause(cause);
        return lost;
    }

    private synchronized void interrupt() {
        if (!isDone && !isInterrupted) {
            isInterrupted = true;
            worker.interrupt();
        }
    }

    /** Cancels the alarm. Returns whether the work was interrupted, and if so clears the thread's interrupt flag. */
    private synchronized boolean finish() {
        isDone = true;
        alarm.cancel();
        if (isInterrupted) {
            var _ = Thread.interrupted();
        }
        return isInterrupted;
    }
}
