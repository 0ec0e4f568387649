package io.grove.client.recipe;

/**
 * How a lock or election names the znodes of its contenders. This library waits for contenders of every naming, but
 * Curator and kazoo see only their own names.
 */
public enum Naming {
    /** Grove's own names. */
    GROVE,
    /**
     * Names that Curator respects: for a lock {@code InterProcessMutex} and {@code LeaderSelector}, for a read-write
     * lock {@code InterProcessReadWriteLock}, for an election {@code LeaderLatch}.
     */
    CURATOR,
    /**
     * Names that kazoo respects: its {@code Lock}, {@code ReadLock}, {@code WriteLock} and {@code Election}. A missing
     * path is created as a persistent znode, as kazoo expects.
     */
    KAZOO
}
