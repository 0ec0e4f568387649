package io.grove.ratis.inside;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.MemoizedSupplier;

/**
 * What Ratis's apply thread waits on between commits. Unlike Ratis's own signal, it keeps a signal that comes just
 * before the wait, which would else delay a commit by 100 ms. Thread-safe; only the apply thread waits.
 */
public final class ApplySignal extends AwaitForSignal {
    private static final String FIELD = "awaitForSignal";

    /** Shorter waits are raised to this. Ratis wakes every 100 ms only because its own signal can get lost. */
    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final Semaphore signals = new Semaphore(0);

    /** A signal without effect until it is installed. */
    public ApplySignal() {
        super("apply");
    }

    /** Replaces Ratis's signal. Must be called once, when the division has started. */
    public void installIn(RaftServer.Division division) {
        Object updaters = RatisFields.read(RatisFields.read(division, "state"), "stateMachineUpdater");
        Object updater = updaters instanceof MemoizedSupplier<?> made && made.isInitialized() ? made.get() : null;
        if (updater != null
                && RatisFields.read(updater, FIELD) instanceof AwaitForSignal replaced
                && RatisFields.replace(updater, FIELD, this)) {
            // The thread may wait on either.
            replaced.signal();
            signal();
        }
    }

    @Override
    public void signal() {
        signals.release();
    }

    @Override
    public void await() throws InterruptedException {
        await(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean isSignalled = signals.tryAcquire(Math.max(unit.toNanos(time), WAIT_NANOS_MIN), TimeUnit.NANOSECONDS);
        // The caller looks at everything that was signalled so far.
        return signals.drainPermits() > 0 || isSignalled;
    }
}
