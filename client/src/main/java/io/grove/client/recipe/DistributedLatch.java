package io.grove.client.recipe;

import io.grove.client.GroveClient;
import java.util.concurrent.CompletableFuture;

/**
 * Opens when the given number of parties have reported, and then stays open. Reports outlive the sessions that made
 * them. To use a latch again, delete its path. Thread-safe.
 */
public final class DistributedLatch {
    private final Gate gate;

    /**
     * A latch at this path, which is created if missing. All clients must use the same number.
     *
     * @param parties how many have to report, at least 1
     */
    public DistributedLatch(GroveClient client, String path, int parties) {
        gate = new Gate(client, path, parties);
    }

    /**
     * Reports for one party; completes when the ensemble has stored the report. A party counts once, however often it
     * reports.
     *
     * @param party its name, without {@code /}
     */
    public CompletableFuture<Void> report(String party) {
        return RecipePaths.ifName(party, () -> gate.report(party).thenApply(isOpen -> null));
    }

    /** Completes when the latch is open. Fails with SESSION_EXPIRED or CLOSED if the session ends first. */
    public CompletableFuture<Void> opened() {
        return gate.opened();
    }
}
