package io.grove.ratis.inside;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.MemoizedSupplier;

/**
 * The signal on which Ratis's apply thread waits between commits. Unlike Ratis's own, it remembers a signal that
 * arrives just before the wait; losing that would delay a commit by 100 ms (RB-25). It replaces a private field of
 * {@code StateMachineUpdater}. Thread-safe; only the apply thread waits.
 */
public final class ApplySignal extends AwaitForSignal {
    private static final RatisField STATE = new RatisField("impl.RaftServerImpl", "ServerState", "state");
    private static final RatisField UPDATER =
            new RatisField("impl.ServerState", "MemoizedSupplier", "stateMachineUpdater");
    private static final RatisField SIGNAL =
            new RatisField("impl.StateMachineUpdater", "AwaitForSignal", "awaitForSignal");

    /** Shorter waits are raised to this. Ratis wakes every 100 ms only because its own signal can get lost. */
    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final Semaphore signals = new Semaphore(0);

    /** The signal has no effect until it is installed. */
    public ApplySignal() {
        super("apply");
    }

    /** Replaces Ratis's signal. Must be called once, when the division has started. */
    public void installIn(RaftServer.Division division) {
        Object updaters = UPDATER.read(STATE.read(division));
        Object updater = updaters instanceof MemoizedSupplier<?> made && made.isInitialized() ? made.get() : null;
        if (updater != null
                && SIGNAL.read(updater) instanceof AwaitForSignal replaced
                && SIGNAL.replace(updater, this)) {
            // The apply thread may be waiting on Ratis's old signal or already on this one.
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
        // Drains the permits, because the caller handles everything that was signalled so far.
        return signals.drainPermits() > 0 || isSignalled;
    }
}
