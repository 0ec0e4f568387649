package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.SessionEvent;
import io.grove.client.SessionListener;
import io.grove.client.Watch;
import io.grove.client.recipe.DistributedLock.Held;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides a fixed number of partitions among the live members, as evenly as possible. Each partition has a lock, so
 * that a member gets it only after the previous owner has released it. Ends with the session. Thread-safe.
 */
public final class Partitions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Partitions.class);

    private final GroveClient client;
    private final String path;
    private final String member;
    private final int count;
    private final Listener listener;
    private final GroupMembership group;
    private final CompletableFuture<Void> joined;
    private final CompletableFuture<Watch> watch;
    private final Map<Integer, Share> own = new HashMap<>();
    private final SessionListener sessionListener = this::sessionChanged;
    private boolean isClosed;

    /**
     * Does the work of partitions. Called on the callback thread, or on a timer when the lease runs out, so it must not
     * block. Exceptions are logged; the partition passes on nevertheless.
     */
    public interface Listener {
        /**
         * This member has the partition, until {@link #revoked}. Guard its commits with {@link Held#check()}.
         *
         * @param partition its number, from 0
         * @param held its lock, with a fencing token for what the partition writes to
         */
        void assigned(int partition, Held held);

        /**
         * Called when the partition passes to another member, or when the connection or the partition's lock is lost.
         *
         * @return completes when this member has stopped its work on the partition; the next owner waits for it, but no
         *     longer than the lease of the session lasts
         */
        CompletableFuture<Void> revoked(int partition);
    }

    /**
     * Joins the group.
     *
     * @param path a znode for these partitions only, which is created if missing
     * @param member the unique name of this member
     * @param count the number of partitions, at least 1, the same for all members
     */
    public Partitions(GroveClient client, String path, String member, int count, Listener listener) {
        if (count < 1) {
            throw new IllegalArgumentException("count " + count + " is below 1");
        }
        this.client = client;
        this.path = RecipePaths.checked(path);
        this.member = member;
        this.count = count;
        this.listener = listener;
        this.group = new GroupMembership(client, RecipePaths.prefix(path) + "members");
        client.addSessionListener(sessionListener);
        this.joined = group.join(member, new byte[0]);
        this.watch = joined.thenCompose(done -> group.watch(this::assign));
    }

    /** Completes when this member has joined. Waits for its name, and fails, like {@link GroupMembership#join}. */
    public CompletableFuture<Void> joined() {
        return watch.thenApply(watching -> null);
    }

    private void assign(List<String> members) {
        Set<Integer> mine = PartitionPlan.partitionsOf(member, members, count);
        List<Share> others;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            others = own.values().stream()
                    .filter(share -> !mine.contains(share.partition))
                    .toList();
            own.keySet().retainAll(mine);
            mine.forEach(partition -> own.computeIfAbsent(partition, number -> new Share(number, new Retries())));
        }
        others.forEach(Share::end);
    }

    /**
     * Revokes the partitions as soon as the connection is lost, so that their work has time to stop before the lease
     * runs out.
     */
    private void sessionChanged(SessionEvent event) {
        if (event == SessionEvent.SUSPENDED) {
            List<Share> shares;
            synchronized (this) {
                shares = List.copyOf(own.values());
            }
            shares.stream().filter(Share::isAssigned).forEach(Share::renew);
        }
    }

    /** Leaves the group; the partitions pass to other members as soon as the listener has released them. */
    @Override
    public void close() {
        List<Share> last;
        synchronized (this) {
            isClosed = true;
            last = List.copyOf(own.values());
            own.clear();
        }
        client.removeSessionListener(sessionListener);
        last.forEach(Share::end);
        var unusedWatch = watch.thenCompose(Watch::remove);
        joined.cancel(false);
        var unusedLeft = joined.thenCompose(done -> group.leave(member));
    }

    /** A partition that this member has or waits for. */
    private final class Share {
        private final int partition;
        private final CompletableFuture<Held> lock;
        private final Retries retries;
        private boolean isAssigned;
        private boolean isOver;

        Share(int partition, Retries retries) {
            this.retries = retries;
            this.partition = partition;
            this.lock = new DistributedLock(client, RecipePaths.prefix(path) + "locks/" + partition).acquireAsync();
            var _ = lock.whenComplete((held, failure) -> {
                if (failure == null) {
                    acquired(held);
                } else {
                    failed(failure);
                }
            });
        }

        synchronized boolean isAssigned() {
            return isAssigned;
        }

        /**
         * Retries the acquisition as long as the session lives, because no other member will request this partition.
         */
        private void failed(Throwable failure) {
            if (!lock.isCancelled() && !Failures.isSessionOver(failure)) {
                LOG.warn(
                        "event=partition_not_acquired path={} partition={} reason=\"{}\"",
                        path,
                        partition,
                        Failures.cause(failure).getMessage());
                retries.later(this::renew);
            }
        }

        private void acquired(Held held) {
            synchronized (this) {
                if (isOver) {
                    return;
                }
                isAssigned = true;
            }
            retries.succeeded();
            ApplicationCode.run(() -> listener.assigned(partition, held));
            var _ = held.lost().thenRun(this::renew);
        }

        /** Ends this share, and waits for the lock again if the partition still belongs to this member. */
        void renew() {
            end();
            synchronized (Partitions.this) {
                own.computeIfPresent(partition, (number, share) -> share == this ? new Share(number, retries) : share);
            }
        }

        void end() {
            boolean wasAssigned;
            synchronized (this) {
                if (isOver) {
                    return;
                }
                isOver = true;
                wasAssigned = isAssigned;
            }
            lock.cancel(false);
            var _ = lock.thenAccept(held -> {
                CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
                if (wasAssigned) {
                    stopped = ApplicationCode.get(() -> Objects.requireNonNull(listener.revoked(partition)), stopped);
                }
                var unusedRelease = stopped.whenComplete((done, failure) -> held.close());
            });
        }
    }
}
