package io.grove.client.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.Committed;
import io.grove.client.CreateOptions;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.IfExists;
import io.grove.client.Operation;
import io.grove.client.recipe.DistributedLock.Held;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of one run of a ShedLock job: the lock, which ends with the session, and a TTL znode for
 * {@code lockAtLeastFor}, which outlives the session. The TTL znode is written before the job starts, so that a crash
 * cannot cause a second run. Thread-safe.
 */
final class JobRun {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private final GroveClient session;
    private final Held held;
    private final String record;
    private final ApplicationName name;

    /** The commit that creates this run's TTL znode; null if the run has none. */
    private volatile @Nullable CompletableFuture<Committed> recorded;

    /** @param lock the path of the lock that is held */
    JobRun(GroveClient session, String lock, Held held, ApplicationName name) {
        this.session = session.patient();
        this.held = held;
        this.record = lock + "/started";
        this.name = name;
    }

    /**
     * Prevents other runs for this time. Returns false if an earlier run still prevents this one. Unless it returns
     * true, it releases the lock.
     *
     * @throws GroveException if the ensemble rejects the request, or does not answer within 10 s
     */
    boolean start(Duration atLeast) {
        try {
            write(List.of(Operation.checkNotExists(record)), atLeast);
            return true;
        } catch (GroveException e) {
            release();
            if (e.reason() == Reason.NODE_EXISTS) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Replaces the time for which other runs are prevented. Returns false if the lock is lost.
     *
     * @throws GroveException if the ensemble rejects the request, or does not answer within 10 s
     */
    boolean extend(Duration atLeast) {
        if (!held.isCertain()) {
            return false;
        }
        // A TTL cannot be changed, so the znode is deleted first. It may be missing, which would fail the deletion.
        List<Operation> removal = List.of(
                Operation.create(record, null, CreateOptions.persistent().ifExists(IfExists.KEEP)),
                Operation.delete(record, DeleteOptions.any()));
        try {
            write(removal, atLeast);
            return true;
        } catch (GroveException e) {
            return switch (e.reason()) {
                case NO_NODE, BAD_VERSION, SESSION_EXPIRED, CLOSED -> false;
                default -> throw e;
            };
        }
    }

    private void write(List<Operation> preparation, Duration ttl) {
        List<Operation> operations = new ArrayList<>(List.of(held.check()));
        operations.addAll(preparation);
        boolean hasRecord = ttl.toMillis() > 0;
        if (hasRecord) {
            operations.add(Operation.create(record, name.toString().getBytes(UTF_8), CreateOptions.withTtl(ttl)));
        }
        CompletableFuture<Committed> commit = session.commit(operations);
        recorded = hasRecord ? commit : null;
        await(commit.copy());
    }

    private void await(CompletableFuture<Committed> answer) {
        Timers.unlessDone(answer, ANSWER_LIMIT, () -> {
            String problem = session.connectionProblem().orElse("the member has not responded");
            answer.completeExceptionally(
                    new GroveException(Reason.REQUEST_TIMEOUT, "no answer about " + record + "; " + problem));
        });
        try {
            answer.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof GroveException cause ? cause : e;
        }
    }

    /** Allows the next run after this delay. Does not block. */
    void releaseAfter(Duration delay) {
        if (delay.isPositive()) {
            Timers.unlessDone(held.ended(), delay, this::release);
        } else {
            release();
        }
    }

    /**
     * Allows the next run. Does not block. It deletes the TTL znode, because the ensemble does that only at intervals,
     * and a frequent job would miss runs.
     */
    void release() {
        CompletableFuture<Committed> commit = recorded;
        if (commit != null) {
            var _ = commit.thenCompose(done -> session.delete(record, DeleteOptions.ifMzxid(done.zxid())));
        }
        held.close();
    }
}
