package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException.Reason;
import io.grove.client.Operation;
import io.grove.client.ReadOptions;
import io.grove.client.Watch;
import io.grove.client.WatchMode;
import io.grove.client.Znode;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One of several candidates leads; when it resigns or its session ends, the one that has waited longest becomes the
 * leader. Candidates of Curator and kazoo share the same queue, see {@link #withNaming}. Thread-safe.
 *
 * <p>A former leader may notice late that it no longer leads. The resources that it controls should reject a
 * {@link Leadership#fencingToken()} lower than the highest they have seen.
 */
public final class LeaderElection {
    private final GroveClient client;
    private final String path;
    private final byte[] name;
    private final Claim claim;

    /**
     * A candidate for the election at this path. If the path is missing, it is created with its parents, as containers:
     * they are deleted some time after the last candidate is gone.
     *
     * @param client the client whose session owns the candidacy
     * @param path a znode for this election only
     * @param name the leader's name, for others to read
     */
    public LeaderElection(GroveClient client, String path, byte[] name) {
        this(client, path, name.clone(), Claim.alone(Role.CANDIDATE));
    }

    private LeaderElection(GroveClient client, String path, byte[] name, Claim claim) {
        this.client = client;
        this.path = RecipePaths.checked(path);
        this.name = name;
        this.claim = claim;
    }

    /** The same candidate, whose znode is named so that Curator or kazoo wait for it. */
    public LeaderElection withNaming(Naming other) {
        return new LeaderElection(client, path, name, claim.withNaming(other));
    }

    /**
     * Stands for election; completes when elected. Cancelling the future withdraws the candidate, and so does
     * completing it in any other way. Handles outages and errors like {@link DistributedLock#acquireAsync()}.
     */
    public CompletableFuture<Leadership> campaign() {
        QueueSlot contender = new QueueSlot(client, path, claim, name);
        return contender.whenFirst(token -> new Leadership(contender, token));
    }

    /**
     * The name of the current leader, as far as this client's member knows; empty when there is no candidate. A leader
     * without a name has an empty array.
     */
    public CompletableFuture<Optional<byte[]>> leader() {
        return leader(client).thenApply(leader -> leader.map(LeaderElection::nameOf));
    }

    /**
     * Passes the name of the current leader to the listener, and again after each change of the leader; empty when
     * there is none. The caller does not become a candidate. Several quick changes may lead to one call; the last call
     * always has the latest state. Ends with the session, or when the watch is removed; see
     * {@link LastingClient#onSession} for the next session. Exceptions of the listener are logged.
     */
    public CompletableFuture<Watch> watch(Consumer<Optional<byte[]>> listener) {
        GroveClient patient = client.patient();
        ChildrenWatch<Optional<Znode>> watch = new ChildrenWatch<>(
                changes -> patient.addWatch(path, WatchMode.PERSISTENT, changes),
                () -> leader(patient),
                leader -> leader.map(znode -> znode.stat().czxid()).orElse(0L),
                leader -> listener.accept(leader.map(LeaderElection::nameOf)));
        return watch.begin();
    }

    private static byte[] nameOf(Znode candidate) {
        return Objects.requireNonNullElseGet(candidate.data(), () -> new byte[0]);
    }

    /**
     * Finds the first candidate in the queue, and then reads its znode. If the znode still exists, that candidate is
     * still the first.
     */
    private CompletableFuture<Optional<Znode>> leader(GroveClient reader) {
        return new Contenders(reader, path, claim)
                .first()
                .exceptionally(failure -> Failures.without(Reason.NO_NODE, failure, Optional.empty()))
                .thenCompose(first -> first.map(candidate -> read(reader, candidate))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private CompletableFuture<Optional<Znode>> read(GroveClient reader, String candidate) {
        return reader.get(RecipePaths.prefix(path) + candidate, ReadOptions.session())
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> Failures.is(failure, Reason.NO_NODE)
                        ? leader(reader) // The leader has resigned between the two reads.
                        : CompletableFuture.failedFuture(failure));
    }

    /** The leadership of a candidate. Closing it resigns; it may be closed repeatedly. Thread-safe. */
    public static final class Leadership implements AutoCloseable {
        private final QueueSlot contender;
        private final long fencingToken;

        Leadership(QueueSlot contender, long fencingToken) {
            this.contender = contender;
            this.fencingToken = fencingToken;
            contender.endWithLease();
        }

        /** A token that increases with every leader of this election. */
        public long fencingToken() {
            return fencingToken;
        }

        /** The condition for a {@code commit} of the leader, like {@link DistributedLock.Held#check()}. */
        public Operation check() {
            return contender.condition();
        }

        /**
         * Path of the leader's znode. A later leader may have the same path, so guard commits with {@link #check()}.
         */
        public String znode() {
            return contender.znode();
        }

        /**
         * Whether this candidate leads now, as far as this client can know, see {@link GroveClient#leaseRemaining}. To
         * be safe in every case, the resources that the leader controls check the fencing token.
         */
        public boolean isCertain() {
            return contender.isCertain();
        }

        /** Completes when the leadership is no longer certain, like {@link DistributedLock.Held#lost()}. */
        public CompletableFuture<Void> lost() {
            return contender.lost();
        }

        /** Completes when the leadership has definitely ended, like {@link DistributedLock.Held#ended()}. */
        public CompletableFuture<Void> ended() {
            return contender.gone();
        }

        /**
         * Resigns. Completes when the znode is gone or the session has ended, like
         * {@link DistributedLock.Held#release()}.
         */
        public CompletableFuture<Void> resign() {
            return contender.leave();
        }

        /** Resigns without waiting. */
        @Override
        public void close() {
            contender.abandon();
        }
    }
}
