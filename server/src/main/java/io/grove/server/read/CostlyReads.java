package io.grove.server.read;

import io.grove.server.request.Overload;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.shares.Owner;
import io.grove.server.shares.OwnerQueue;
import io.grove.server.shares.Usage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs reads that visit many znodes on dedicated threads. On the connection threads they would delay heartbeats, and
 * under the state lock they would delay every write. Clients are served round-robin, one read at a time. The total cost
 * of all waiting reads is limited and shared by the rule of {@link Usage}.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
public final class CostlyReads {
    private static final Logger LOG = LoggerFactory.getLogger(CostlyReads.class);
    private static final long RETRY_AFTER_MS = 500;

    private final Limits limits;
    private final Executor executor;

    // Guarded by this object.
    private final OwnerQueue<Task> waiting = new OwnerQueue<>();
    private final Map<Owner, Long> costs = new HashMap<>();
    private final Usage usage = new Usage();

    /**
     * Limits for costly reads.
     *
     * @param cheapMax a read of at most this number of znodes is served immediately
     * @param waitingMax number of znodes that all waiting reads may read together
     */
    public record Limits(int cheapMax, long waitingMax) {}

    /**
     * The client that waits for a response.
     *
     * @param client the owner of the read
     * @param isWaiting whether the client still waits
     * @param then receives the response, on any thread
     */
    public record Requester(Owner client, BooleanSupplier isWaiting, Consumer<ServerResponse> then) {}

    private record Task(Requester requester, AimedRead read) {}

    public CostlyReads(Limits limits, Executor executor) {
        this.limits = limits;
        this.executor = executor;
    }

    /** Whether a read must run on the costly read threads. */
    public boolean isCostly(AimedRead read) {
        return read.cost() > limits.cheapMax();
    }

    /** Checks whether a client may submit a read; returns null, or the rejection. */
    public synchronized Reply.@Nullable Rejection check(Owner client, AimedRead read) {
        long own = costs.getOrDefault(client, 0L);
        long free = limits.waitingMax() - usage.total();
        return usage.allows(client, own, cost(read), free)
                ? null
                : Reply.Rejection.overloaded(
                        Overload.READ_COST,
                        "queued reads on this member may visit " + limits.waitingMax() + " znodes, of which " + free
                                + " are free, and no client may hold more than remains free: this client holds " + own
                                + " and needs " + cost(read) + " more" + Usage.neighboursOf(client),
                        RETRY_AFTER_MS);
    }

    /** No read counts for more than one client's share, because it would never be admitted. */
    private long cost(AimedRead read) {
        return Math.min(read.cost(), limits.waitingMax() / 2);
    }

    /** Adds a read that {@link #check} has admitted. */
    public void submit(Requester requester, AimedRead read) {
        synchronized (this) {
            add(requester.client(), cost(read));
            waiting.add(requester.client(), new Task(requester, read));
        }
        executor.execute(this::runNext);
    }

    /** The rejection of a read that timed out in the queue. */
    public static Reply.Rejection tooLate() {
        return Reply.Rejection.overloaded(
                Overload.READ_COST, "the read waited too long behind other expensive reads", RETRY_AFTER_MS);
    }

    private void runNext() {
        Task task;
        synchronized (this) {
            task = waiting.poll();
        }
        if (task == null) {
            return;
        }
        try {
            if (task.requester().isWaiting().getAsBoolean()) {
                task.requester().then().accept(result(task.read()));
            }
        } finally {
            synchronized (this) {
                add(task.requester().client(), -cost(task.read()));
            }
        }
    }

    private static ServerResponse result(AimedRead read) {
        try {
            return read.response();
        } catch (RuntimeException | Error bug) {
            LOG.error("event=defect what=costly_read", bug);
            return ServerResponse.at(
                    read.state().zxid(), Reply.Rejection.of(RejectionReason.INTERNAL, "internal member error"));
        }
    }

    private void add(Owner client, long more) {
        usage.add(client, more);
        costs.merge(client, more, (own, change) -> own + change == 0 ? null : own + change);
    }

    /** Number of znodes that the waiting reads may read. */
    public synchronized long waitingCost() {
        return usage.total();
    }
}
