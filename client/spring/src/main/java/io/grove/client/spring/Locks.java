package io.grove.client.spring;

import io.grove.client.GroveException;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import java.time.Duration;
import java.util.Optional;

/** Adapts Grove's locks to interfaces whose methods cannot be interrupted. */
final class Locks {
    private Locks() {}

    /**
     * Takes the lock if it is free; empty if the ensemble says that it is taken. Keeps the thread's interrupt status.
     * Throws {@link GroveException} if the ensemble rejects the attempt, or does not answer within 10 s.
     */
    static Optional<Held> acquireIfFree(DistributedLock lock) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return lock.tryAcquire(Duration.ZERO);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
