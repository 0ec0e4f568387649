package io.grove.client.recipe;

import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.OperationResult.Created;
import io.grove.client.ReadOptions;
import io.grove.client.Stat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An ephemeral znode with a name that the application chose. A restarted instance uses the same name, so the znode may
 * belong to a predecessor's or a successor's session. A client's calls for one path take effect in order.
 */
final class NamedEphemeral {
    private static final long RETRY_MS = 250;

    /** The last unfinished call for each znode. It is shared because applications create recipe objects per call. */
    private static final Map<Key, Call> LAST = new ConcurrentHashMap<>();

    private final GroveClient client;
    private final String path;

    NamedEphemeral(GroveClient client, String path) {
        this.client = client;
        this.path = path;
    }

    /** Identifies a znode as one client uses it. */
    private record Key(GroveClient client, String path) {}

    /**
     * A create or delete in progress. Completing {@code stopWaiting} ends the wait for a free name, for this call and
     * all earlier calls.
     */
    private record Call(CompletableFuture<Void> stopWaiting, CompletableFuture<Void> finished) {}

    /**
     * Creates the znode, after waiting for another session's znode to expire if necessary. If the caller completes or
     * cancels the future, the wait ends and no znode is left behind.
     */
    <T> CompletableFuture<T> create(byte @Nullable [] data, Function<Created, T> value) {
        byte[] copy = data == null ? null : data.clone();
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<Void> stop = new CompletableFuture<>();
        var unusedEnd = result.whenComplete((done, failure) -> stop.complete(null));
        Supplier<CompletableFuture<Created>> work = () -> attempt(copy, stop).whenComplete((created, failure) -> {
            if (failure != null) {
                result.completeExceptionally(Failures.cause(failure));
            } else if (!result.complete(value.apply(created))) {
                new Removal(client.patient(), created, new CompletableFuture<>()).begin();
            }
        });
        var _ = inOrder(stop, work);
        return result;
    }

    private CompletableFuture<Created> attempt(byte @Nullable [] data, CompletableFuture<Void> stop) {
        CreateOptions options = CreateOptions.ephemeral().withParents(CreateParents.PERSISTENT);
        return client.patient()
                .create(path, data, options)
                .exceptionallyCompose(failure -> isRetryable(failure)
                        .thenCompose(isRetryable -> isRetryable ? pause(stop) : CompletableFuture.failedFuture(failure))
                        .thenCompose(paused ->
                                stop.isDone() ? CompletableFuture.failedFuture(failure) : attempt(data, stop)));
    }

    /** Whether the failure is temporary, or caused by another session's ephemeral znode. */
    private CompletableFuture<Boolean> isRetryable(Throwable failure) {
        return Failures.is(failure, Reason.NODE_EXISTS)
                ? stat().thenApply(stat -> stat.stream().allMatch(held -> held.ephemeralOwner() != 0 && !isOwn(held)))
                        .exceptionally(why -> !Failures.is(why, Reason.NO_AUTH))
                : CompletableFuture.completedFuture(Failures.isTemporary(failure));
    }

    /**
     * Waits before the next attempt to create the znode. The first pause starts the overall time limit, which is long
     * enough for a dead predecessor's session to expire.
     */
    private CompletableFuture<Void> pause(CompletableFuture<Void> stop) {
        long limitMs = 2 * client.session().orElseThrow().timeout().toMillis() + 2_000;
        Delays.run(limitMs, () -> stop.complete(null));
        return Delays.pause(RETRY_MS);
    }

    /** Ends the wait of earlier calls, and deletes the znode if this session owns it. */
    CompletableFuture<Void> delete() {
        CompletableFuture<Void> deleted = inOrder(CompletableFuture.completedFuture(null), this::deleteOwn);
        PendingReleases.OF_PROCESS.add(client, deleted);
        return deleted.copy();
    }

    private CompletableFuture<Void> deleteOwn() {
        return stat().thenCompose(stat -> stat.filter(this::isOwn)
                        .map(own -> client.patient().delete(path, DeleteOptions.ifMzxid(own.mzxid())))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .thenRun(() -> {})
                .exceptionallyCompose(failure -> Failures.is(failure, Reason.BAD_VERSION)
                                || Failures.is(failure, Reason.NO_NODE)
                                || Failures.isTemporary(failure)
                        ? Delays.pause(RETRY_MS).thenCompose(paused -> deleteOwn())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Optional<Stat>> stat() {
        return client.patient().exists(path, ReadOptions.session()).thenApply(existence -> existence.stat());
    }

    private boolean isOwn(Stat stat) {
        return stat.ephemeralOwner() == client.session().orElseThrow().id();
    }

    private <T> CompletableFuture<T> inOrder(CompletableFuture<Void> stopWaiting, Supplier<CompletableFuture<T>> work) {
        Call call = new Call(stopWaiting, new CompletableFuture<>());
        Key key = new Key(client, path);
        Call before = LAST.put(key, call);
        if (before != null) {
            var _ = stopWaiting.thenRun(() -> before.stopWaiting().complete(null));
        }
        return (before == null ? CompletableFuture.completedFuture(null) : before.finished())
                .thenCompose(ready -> work.get())
                .whenComplete((value, failure) -> {
                    LAST.remove(key, call);
                    call.finished().complete(null);
                })
                .copy();
    }
}
