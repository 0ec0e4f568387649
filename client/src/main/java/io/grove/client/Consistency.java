package io.grove.client;

/** How fresh a read must be, which also determines its cost. */
public enum Consistency {
    /** Never older than what this client has already seen, nor than the requested zxid. One member answers alone. */
    SESSION,
    /**
     * Reflects every write that was acknowledged to any client before the read began. Costs one round of the ensemble,
     * shared with all concurrent reads.
     */
    LINEARIZABLE,
    /** The current state of the member, even if it has no contact with the others. */
    STALE
}
