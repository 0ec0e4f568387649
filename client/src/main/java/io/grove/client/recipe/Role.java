package io.grove.client.recipe;

import io.grove.api.internal.lock.QueueEntry;

/** What a contender wants, which decides the name of its znode. */
enum Role {
    /** A lock, alone. */
    LOCK(QueueEntry.LOCK, "lock-", "grove__lock__"),
    /** A read-write lock, together with other readers. */
    READER(QueueEntry.LOCK, "__READ__", "grove__rlock__"),
    /** A read-write lock, alone. */
    WRITER(QueueEntry.LOCK, "__WRIT__", "grove__lock__"),
    /** To lead. */
    CANDIDATE(QueueEntry.CANDIDATE, "latch-", "grove__lock__");

    private final String ofGrove;
    private final String ofCurator;
    private final String ofKazoo;

    Role(String ofGrove, String ofCurator, String ofKazoo) {
        this.ofGrove = ofGrove;
        this.ofCurator = ofCurator;
        this.ofKazoo = ofKazoo;
    }

    /** The name of the znode without its number. */
    String prefix(Naming naming) {
        return switch (naming) {
            case GROVE -> ofGrove;
            case CURATOR -> ofCurator;
            case KAZOO -> ofKazoo;
        };
    }
}
