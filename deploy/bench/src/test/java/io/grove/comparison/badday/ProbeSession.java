package io.grove.comparison.badday;

import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A session of a real client library, through which {@link WellBehavedClients} send requests. */
interface ProbeSession extends AutoCloseable {
    enum Reply {
        SERVED,
        REJECTED,
        /** The connection was lost, and the library leaves the retry to the application. */
        DISCONNECTED
    }

    CompletableFuture<Reply> read(String path);

    /** May be repeated, because a znode that already exists is a success. */
    CompletableFuture<Reply> create(String path);

    /** Sets a one-shot watch for a znode that does not exist. */
    CompletableFuture<Reply> watchOnce(String path);

    /** Sets a persistent recursive watch below which znodes are either only created or only set. */
    void watchAll(String parent, boolean areCreated, EventLedger ledger) throws Exception;

    /** Takes a lock below this path, and keeps it. */
    void hold(String path, Deadline deadline) throws Exception;

    /** What this session has lost so far, each at most once. */
    Map<Loss, Integer> losses();

    @Override
    void close() throws IOException;
}
