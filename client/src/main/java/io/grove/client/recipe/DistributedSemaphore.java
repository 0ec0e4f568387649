package io.grove.client.recipe;

import io.grove.api.internal.lock.LockNote;
import io.grove.client.GroveClient;

/**
 * A lock that a limited number of clients hold at the same time, granted in the order of the requests. All clients must
 * use the same number: an acquisition behind a contender with another number fails with BAD_ARGUMENTS. A semaphore with
 * one permit is a {@link DistributedLock}. Thread-safe.
 *
 * <p>A release notifies one waiter. After a reconnect, it notifies all waiters, and each then reads as many names as
 * there are permits.
 */
public final class DistributedSemaphore {
    private static final int PERMITS_MAX = 1_000;

    private final GroveClient client;
    private final String path;
    private final int permits;

    /**
     * A semaphore at this path, which is created as for {@link DistributedLock}. Throws
     * {@link IllegalArgumentException} when {@code permits} is out of range.
     *
     * @param client the client whose session holds the permit
     * @param path a znode for this semaphore only
     * @param permits how many may hold it at the same time, 1 to 1,000
     */
    public DistributedSemaphore(GroveClient client, String path, int permits) {
        if (permits < 1 || permits > PERMITS_MAX) {
            throw new IllegalArgumentException("permits " + permits + " is not within 1 to " + PERMITS_MAX);
        }
        this.client = client;
        this.path = RecipePaths.checked(path);
        this.permits = permits;
    }

    /** One permit, to acquire and release like a lock. */
    public DistributedLock permit() {
        return new DistributedLock(client, path, new Claim(Role.LOCK, Naming.GROVE, new LockNote(permits, "")));
    }
}
