package io.grove.client.recipe;

import io.grove.client.Committed;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.OperationResult.Created;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Acquires several locks together. One commit requests all of them, so two clients are in the same order in every queue
 * and never deadlock, whatever paths they have in common. Mutually exclusive with a {@link DistributedLock} at any of
 * the paths. Thread-safe.
 */
public final class DistributedMultiLock {
    private final GroveClient client;
    private final List<String> paths;
    private final Claim claim;

    /**
     * Locks at these paths, which are created as for {@link DistributedLock}.
     *
     * @param client the client whose session holds the locks
     * @param paths one or more, all different
     */
    public DistributedMultiLock(GroveClient client, List<String> paths) {
        this(client, List.copyOf(paths), Claim.alone(Role.LOCK));
    }

    private DistributedMultiLock(GroveClient client, List<String> paths, Claim claim) {
        if (paths.isEmpty() || new HashSet<>(paths).size() < paths.size()) {
            throw new IllegalArgumentException("the paths " + paths + " are empty or contain a duplicate");
        }
        paths.forEach(RecipePaths::checked);
        this.client = client;
        this.paths = paths;
        this.claim = claim;
    }

    /** The same locks, whose znodes are named so that Curator or kazoo wait for them. */
    public DistributedMultiLock withNaming(Naming other) {
        return new DistributedMultiLock(client, paths, claim.withNaming(other));
    }

    /**
     * Waits for all locks. Cancelling the future, or completing it in another way, for example by
     * {@link CompletableFuture#orTimeout}, gives up all of them. Fails like {@link DistributedLock#acquireAsync()}.
     */
    public CompletableFuture<Held> acquireAsync() {
        CompletableFuture<Committed> commit = client.patient()
                .commit(paths.stream()
                        .map(path -> Operation.create(
                                RecipePaths.prefix(path) + claim.prefix(), claim.data(), claim.options()))
                        .toList());
        List<QueueSlot> contenders = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            int index = i;
            contenders.add(new QueueSlot(
                    client,
                    paths.get(i),
                    claim,
                    (patient, options) -> commit.thenApply(
                            committed -> (Created) committed.results().get(index))));
        }
        return held(contenders);
    }

    private CompletableFuture<Held> held(List<QueueSlot> contenders) {
        CompletableFuture<Held> result = new CompletableFuture<>();
        CompletableFuture<Long> all = CompletableFuture.completedFuture(0L);
        for (QueueSlot contender : contenders) {
            CompletableFuture<Long> acquired = contender.whenFirst(token -> token);
            var _ = acquired.exceptionally(failure -> {
                result.completeExceptionally(Failures.cause(failure));
                return null;
            });
            all = all.thenCombine(acquired, (before, token) -> token);
        }
        var unusedAll = all.thenAccept(token -> {
            Held held = new Held(contenders, token);
            if (!held.isCertain()) {
                result.completeExceptionally(new GroveException(
                        Reason.NO_NODE, "one of the locks " + paths + " was lost while waiting for the others"));
            } else if (!result.complete(held)) {
                held.close();
            }
        });
        var unusedEnd = result.whenComplete((held, failure) -> {
            if (failure != null) {
                contenders.forEach(QueueSlot::abandon);
            }
        });
        return result;
    }

    /** The locks while they are held. Closing it releases them; it may be closed repeatedly. Thread-safe. */
    public static final class Held implements AutoCloseable {
        private final List<QueueSlot> contenders;
        private final long fencingToken;

        Held(List<QueueSlot> contenders, long fencingToken) {
            this.contenders = contenders;
            this.fencingToken = fencingToken;
            contenders.forEach(QueueSlot::endWithLease);
        }

        /** The conditions for a {@code commit}, one for each lock, like {@link DistributedLock.Held#check()}. */
        public List<Operation> checks() {
            return contenders.stream().map(QueueSlot::condition).toList();
        }

        /** A token that increases with every holder of each of the locks, including {@link DistributedLock} holders. */
        public long fencingToken() {
            return fencingToken;
        }

        /** Whether all locks are held now, like {@link DistributedLock.Held#isCertain()}. */
        public boolean isCertain() {
            return contenders.stream().allMatch(QueueSlot::isCertain);
        }

        /** Completes when one of the locks is no longer certain, like {@link DistributedLock.Held#lost()}. */
        public CompletableFuture<Void> lost() {
            CompletableFuture<?>[] each =
                    contenders.stream().map(QueueSlot::lost).toArray(CompletableFuture<?>[]::new);
            return CompletableFuture.anyOf(each).thenRun(() -> {});
        }

        /** Releases the locks; completes like {@link DistributedLock.Held#release()}, when all znodes are gone. */
        public CompletableFuture<Void> release() {
            return CompletableFuture.allOf(
                    contenders.stream().map(QueueSlot::leave).toArray(CompletableFuture[]::new));
        }

        /** Releases the locks without waiting. */
        @Override
        public void close() {
            contenders.forEach(QueueSlot::abandon);
        }
    }
}
