package io.grove.server.longpoll;

import io.grove.server.watch.Watch;
import io.grove.tree.ZnodePath;

/**
 * The position of a contender in its queue, by the rule of the client libraries: it waits for all earlier contenders,
 * whichever library created them, except that a semaphore admits as many of its own contenders as it has permits.
 */
sealed interface Standing {
    /**
     * The largest number of children that are examined, apart from the contenders with the same prefix. The work runs
     * on threads that also send other clients' responses.
     */
    int OTHERS_MAX = 1_000;

    /** The contender holds the lock. */
    record Holds() implements Standing {}

    /** The contender must wait. The watch fires when it may have acquired the lock. */
    record Waits(Watch watch) implements Standing {}

    /** The first contender belongs to another of Grove's recipes. */
    record Conflicts(ZnodePath other, String message) implements Standing {}

    /** The queue has more than {@link #OTHERS_MAX} children with other names. */
    record Crowded() implements Standing {}
}
