package io.grove.client.recipe;

import io.grove.api.internal.lock.LockNote;
import io.grove.client.GroveClient;
import java.util.Objects;

/**
 * A lock that either several readers share or one writer holds alone, granted in the order of the requests: a reader
 * that comes after a waiting writer waits for it. Thread-safe.
 *
 * <p>Readers that ask while others hold the lock read the names and data of the readers before them. A
 * {@link DistributedLock} at the same path is treated as a writer.
 */
public final class DistributedReadWriteLock {
    private final GroveClient client;
    private final String path;
    private final Naming naming;

    /**
     * A lock at this path, which is created as for {@link DistributedLock}.
     *
     * @param client the client whose session holds the lock
     * @param path a znode for this lock only
     */
    public DistributedReadWriteLock(GroveClient client, String path) {
        this(client, path, Naming.GROVE);
    }

    private DistributedReadWriteLock(GroveClient client, String path, Naming naming) {
        this.client = client;
        this.path = RecipePaths.checked(path);
        this.naming = naming;
    }

    /** The same lock, whose znodes are named so that the read-write lock of Curator or kazoo waits for them. */
    public DistributedReadWriteLock withNaming(Naming other) {
        return new DistributedReadWriteLock(client, path, Objects.requireNonNull(other, "naming"));
    }

    /** The lock that readers share. */
    public DistributedLock readLock() {
        return new DistributedLock(
                client, path, new Claim(Role.READER, naming, new LockNote(LockNote.SHARED_BY_ALL, "")));
    }

    /** The lock that one writer holds. */
    public DistributedLock writeLock() {
        return new DistributedLock(client, path, Claim.alone(Role.WRITER).withNaming(naming));
    }
}
