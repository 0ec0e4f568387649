package io.grove.ratis;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Stops a member in which Ratis no longer releases its server lock. Such a member responds to no other member, and
 * nothing else would detect that. Thread-safe.
 */
final class RatisMutexMonitor {
    private final Object lock;
    private final LongSupplier diskStalledMs;
    private final FailStop failStop;
    private final int checksMax;
    private final AtomicLong passes = new AtomicLong();

    // The number of completed lock acquisitions at the last check. Used only by the thread that calls {@link #check}.
    private long passesSeen;
    private int missed;

    /**
     * @param lock Ratis's server lock
     * @param checksMax number of checks without a completed {@link #pass} after which the member stops. Checks are
     *     counted instead of time, because a pause of the process also stops the threads that would release the lock
     * @param diskStalledMs how long the disk has been stalled; 0 if it is not. The lock holder may be waiting for the
     *     disk
     */
    RatisMutexMonitor(Object lock, int checksMax, LongSupplier diskStalledMs, FailStop failStop) {
        this.lock = lock;
        this.checksMax = checksMax;
        this.diskStalledMs = diskStalledMs;
        this.failStop = failStop;
    }

    /** Acquires and releases the lock. Called periodically, on a dedicated thread. */
    void pass() {
        synchronized (lock) {
            passes.incrementAndGet();
        }
    }

    /**
     * Stops the member if the lock has been unavailable for too many checks. Called by one thread, several times a
     * second.
     */
    void check() {
        long now = passes.get();
        if (now != passesSeen) {
            missed = 0;
        } else if (diskStalledMs.getAsLong() == 0) {
            missed++;
        }
        passesSeen = now;
        if (missed >= checksMax) {
            failStop.stop("Ratis does not release its lock", null);
        }
    }
}
