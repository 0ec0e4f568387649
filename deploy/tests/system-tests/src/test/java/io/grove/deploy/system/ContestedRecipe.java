package io.grove.deploy.system;

import io.grove.client.GroveClient;
import io.grove.client.Operation;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedMultiLock;
import io.grove.client.recipe.DistributedReadWriteLock;
import io.grove.client.recipe.DistributedSemaphore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The mutual exclusion recipes, behind a common acquisition interface. */
enum ContestedRecipe {
    LOCK,
    READ_WRITE_LOCK,
    SEMAPHORE,
    MULTI_LOCK;

    private static final int PERMITS = 3;

    /**
     * A request for a recipe.
     *
     * @param paths the requested locks
     * @param permits the maximum number of concurrent holders of each lock, including this one
     * @param waiting the recipe's future; cancelling or failing it abandons the request
     * @param granted completes when the locks are held
     */
    record Claim(List<String> paths, int permits, CompletableFuture<?> waiting, CompletableFuture<Grant> granted) {}

    /** A holder's fencing token, the checks that guard its writes, and its release action. */
    record Grant(long token, List<Operation> checks, Supplier<CompletableFuture<Void>> release) {}

    List<String> paths() {
        return this == MULTI_LOCK ? List.of("/multi-a", "/multi-b", "/multi-c") : List.of("/" + name());
    }

    Claim claim(GroveClient client, Random random) {
        String path = paths().get(0);
        return switch (this) {
            case LOCK -> claimOne(new DistributedLock(client, path), 1);
            case READ_WRITE_LOCK -> {
                DistributedReadWriteLock lock = new DistributedReadWriteLock(client, path);
                yield random.nextInt(3) == 0
                        ? claimOne(lock.writeLock(), 1)
                        : claimOne(lock.readLock(), Integer.MAX_VALUE);
            }
            case SEMAPHORE -> claimOne(new DistributedSemaphore(client, path, PERMITS).permit(), PERMITS);
            case MULTI_LOCK -> claimTwo(client, random);
        };
    }

    private Claim claimOne(DistributedLock lock, int permits) {
        CompletableFuture<DistributedLock.Held> waiting = lock.acquireAsync();
        CompletableFuture<Grant> granted =
                waiting.thenApply(held -> new Grant(held.fencingToken(), List.of(held.check()), held::release));
        return new Claim(paths(), permits, waiting, granted);
    }

    /** Requests two locks in random order, which would deadlock if they were acquired one by one. */
    private Claim claimTwo(GroveClient client, Random random) {
        List<String> shuffled = new ArrayList<>(paths());
        Collections.shuffle(shuffled, random);
        List<String> two = shuffled.subList(0, 2);
        CompletableFuture<DistributedMultiLock.Held> waiting = new DistributedMultiLock(client, two).acquireAsync();
        return new Claim(
                two, 1, waiting, waiting.thenApply(held -> new Grant(held.fencingToken(), List.of(), held::release)));
    }
}
