package io.grove.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * What Ratis's apply thread waits on between commits. Unlike Ratis's own signal, it keeps a signal that comes just
 * before the wait, which would else delay a commit by 100 ms. The waiting thread also takes a step from other threads.
 * Thread-safe; only the apply thread waits.
 */
final class ApplySignal extends AwaitForSignal {
    @SuppressWarnings("UnnecessaryLambda") // Its identity matters.
    private static final Runnable IDLE = () -> {};

    /** Shorter waits are raised to this. Ratis wakes every 100 ms only because its own signal can get lost. */
    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final Semaphore signals = new Semaphore(0);

    /** Null while the thread works, {@link #IDLE} while it waits, or the step that it is about to take. */
    private final AtomicReference<@Nullable Runnable> next = new AtomicReference<>();

    ApplySignal() {
        super("apply");
    }

    /** Leaves a step to the apply thread; returns false if that thread is busy. */
    boolean offer(Runnable step) {
        boolean isTaken = next.compareAndSet(IDLE, step);
        if (isTaken) {
            signal();
        }
        return isTaken;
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
        boolean isSignalled;
        next.set(IDLE);
        try {
            isSignalled = signals.tryAcquire(Math.max(unit.toNanos(time), WAIT_NANOS_MIN), TimeUnit.NANOSECONDS);
        } finally {
            Runnable step = next.getAndSet(null);
            if (step != null) {
                step.run();
            }
        }
        // The caller looks at everything that was signalled so far, by the step, too.
        return signals.drainPermits() > 0 || isSignalled;
    }
}
