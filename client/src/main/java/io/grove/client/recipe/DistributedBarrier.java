package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.OperationResult.Created;
import java.util.concurrent.CompletableFuture;

/**
 * Holds back parties until the given number of them wait at the same time, and then lets all pass. A party whose
 * session ends before that no longer counts. To use a barrier again, delete its path. Thread-safe.
 */
public final class DistributedBarrier {
    private final GroveClient client;
    private final Gate gate;

    /**
     * A barrier at this path, which is created if missing. All clients must use the same number.
     *
     * @param parties how many have to arrive, at least 1
     */
    public DistributedBarrier(GroveClient client, String path, int parties) {
        this.client = client;
        this.gate = new Gate(client, path, parties);
    }

    /**
     * Arrives at the barrier; completes when all parties have arrived. Cancelling the future withdraws this party. If
     * the name is taken, waits for it like {@link GroupMembership#join}. Fails with SESSION_EXPIRED or CLOSED if the
     * session ends first.
     *
     * @param party the name of this party, without {@code /}
     */
    public CompletableFuture<Void> arrive(String party) {
        return RecipePaths.ifName(party, () -> pass(party));
    }

    private CompletableFuture<Void> pass(String party) {
        CompletableFuture<Void> opened = gate.opened();
        CompletableFuture<Created> marked = new NamedEphemeral(client, gate.mark(party)).create(null, mark -> mark);
        var _ = marked.thenCompose(mark -> gate.openIfComplete())
                .exceptionally(failure -> opened.completeExceptionally(Failures.cause(failure)));
        var unusedEnd = opened.handle((done, end) -> marked.cancel(false)) // On passing or giving up, drop the znode.
                .thenCompose(isCancelled -> marked)
                .thenAccept(mark -> new Removal(client.patient(), mark, new CompletableFuture<>()).begin());
        return opened;
    }
}
