package io.grove.server.longpoll;

import io.grove.api.internal.lock.QueueEntry;
import io.grove.command.Command;

/**
 * The client recipes whose lock queues a contender can join. Each recognizes contenders by the prefix of their names.
 */
public enum Recipe {
    /** The locks and semaphores of Grove's libraries, and Curator's mutex. */
    LOCK(QueueEntry.LOCK),
    /** The elections of Grove's libraries. */
    ELECTION(QueueEntry.CANDIDATE),
    /** Curator's leader latch. */
    CURATOR_LATCH(QueueEntry.LATCH),
    /** The lock and the election of kazoo. */
    KAZOO(QueueEntry.KAZOO_LOCK);

    private final String prefix;

    Recipe(String prefix) {
        this.prefix = prefix;
    }

    /** The name of a contender's znode without its sequence number. */
    String prefix() {
        return prefix;
    }

    /** How a missing path is created. A kazoo lock creates its path only once, and fails for good if it is deleted. */
    Command.CreateParents parents() {
        return this == KAZOO ? Command.CreateParents.PERSISTENT : Command.CreateParents.CONTAINER;
    }
}
