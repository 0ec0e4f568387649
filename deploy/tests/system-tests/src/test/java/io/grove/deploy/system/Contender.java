package io.grove.deploy.system;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Committed;
import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.SessionState;
import io.grove.client.SetOptions;
import io.grove.deploy.system.ContestedRecipe.Claim;
import io.grove.deploy.system.ContestedRecipe.Grant;
import io.grove.deploy.system.LockUses.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A client with its own session that contends for all recipes concurrently. It repeatedly acquires each lock, writes
 * twice under it and releases it, and sometimes cancels a wait. If its session expires, it opens a new session.
 */
final class Contender {
    static final String GUARDED = "/guarded";

    private final ClientConfig config;
    private final Random random;
    private final LockUses uses;
    private final Map<ContestedRecipe, Claim> claims = new ConcurrentHashMap<>();
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();
    private volatile boolean finishing;
    private GroveClient client;

    Contender(ClientConfig config, long seed, LockUses uses) {
        this.config = config;
        this.uses = uses;
        random = new Random(seed);
        client = Grove.connect(config);
    }

    void start() {
        for (ContestedRecipe recipe : ContestedRecipe.values()) {
            CompletableFuture<Void> finished = new CompletableFuture<>();
            loops.add(finished);
            next(recipe, finished);
        }
    }

    private void next(ContestedRecipe recipe, CompletableFuture<Void> finished) {
        if (finishing) {
            finished.complete(null);
            return;
        }
        GroveClient holder = client();
        Claim claim = recipe.claim(holder, random);
        claims.put(recipe, claim);
        if (random.nextInt(4) == 0) {
            var unusedLimit = claim.waiting().orTimeout(random.nextInt(500), TimeUnit.MILLISECONDS);
        }
        var _ = claim.granted()
                .thenCompose(grant -> use(holder, claim, grant))
                .whenCompleteAsync((done, failure) -> next(recipe, finished));
    }

    /**
     * Completes after the release. A successful write proves that the session was alive, and so the lock was still
     * held.
     */
    private CompletableFuture<Void> use(GroveClient holder, Claim claim, Grant grant) {
        return write(holder, grant)
                .thenCompose(first -> write(holder, grant)
                        .exceptionally(failure -> first)
                        .thenAccept(last -> note(claim, grant, first, last)))
                .exceptionally(failure -> null)
                .thenCompose(written -> grant.release().get());
    }

    private static CompletableFuture<Long> write(GroveClient holder, Grant grant) {
        List<Operation> operations = new ArrayList<>(grant.checks());
        operations.add(Operation.set(GUARDED, new byte[0], SetOptions.any()));
        return holder.commit(operations).thenApply(Committed::zxid);
    }

    private void note(Claim claim, Grant grant, long firstZxid, long lastZxid) {
        claim.paths().forEach(path -> uses.add(new Use(path, claim.permits(), grant.token(), firstZxid, lastZxid)));
    }

    /** Cancels all pending acquisitions. Completes when no lock is held. */
    CompletableFuture<Void> finish() {
        finishing = true;
        claims.values().forEach(claim -> claim.waiting().cancel(false));
        return CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
    }

    /** The current client, which is replaced when its session has expired. */
    synchronized GroveClient client() {
        if (client.state() == SessionState.EXPIRED && !finishing) {
            client.close();
            client = Grove.connect(config);
        }
        return client;
    }

    void close() {
        finishing = true;
        client().close();
    }
}
