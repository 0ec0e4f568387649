package io.grove.server.members;

import io.grove.api.internal.health.SizedLimits;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the rules of {@link Replicas} while a member runs, and before it stops. Any member may request a change; the
 * leader makes it, with its usual rejections, and nothing is forced. Nothing changes if Kubernetes provides no replica
 * count, or a count of zero voters.
 */
public final class ReplicasMonitor {
    /** Time between two calls of {@link #tick}. */
    public static final long PERIOD_MS = 2_000;

    // The logger's name differs from the class name, because operators already know it.
    private static final Logger LOG = LoggerFactory.getLogger(ReplicasMonitor.class);

    /** A non-leader queries Kubernetes only once per this many ticks. */
    private static final int FOLLOWER_TICKS = 15;

    private static final long DESCRIBE_MS = 2_000;
    private static final long CATCH_UP_MS = SizedLimits.CATCH_UP_MAX.toMillis();
    private static final long CHANGE_MS = 5_000;
    private static final long PAUSE_MS = 200;

    /**
     * How long a stopping member waits for pending membership changes: half of the time that the Helm chart gives a pod
     * to stop.
     */
    private static final long LINGER_MS = 30_000;

    private final Member self;
    private final String listeners;
    private final List<Member> named;
    private final Supplier<Description> own;
    private final MemberCalls calls;
    private final Scale scale;
    private final Ticker ticker;
    private final long silenceMsMax;

    private volatile Optional<Replicas> last = Optional.empty();
    private volatile String lastNews = "";
    private int idleTicks;

    /** Reads replica counts from Kubernetes. */
    @FunctionalInterface
    public interface Scale {
        /** A StatefulSet's desired number of pods. Blocks for a few seconds at most. */
        int of(String statefulSet) throws IOException;
    }

    /**
     * Creates the monitor; nothing runs yet.
     *
     * @param listeners the name of the StatefulSet of listeners to follow; empty to follow this member's own
     *     StatefulSet of voters
     * @param named the other members in the settings
     * @param own this member's description
     * @param silenceMsMax a member that has not responded for this time counts as not running, in milliseconds
     */
    public ReplicasMonitor(
            Member self,
            String listeners,
            List<Member> named,
            Supplier<Description> own,
            MemberCalls calls,
            Scale scale,
            Ticker ticker,
            long silenceMsMax) {
        this.self = self;
        this.listeners = listeners;
        this.named = List.copyOf(named);
        this.own = own;
        this.calls = calls;
        this.scale = scale;
        this.ticker = ticker;
        this.silenceMsMax = silenceMsMax;
    }

    /** Whether a member is a pod of the StatefulSet with this name. */
    public static boolean isPodOf(Member member, String statefulSet) {
        return Replicas.setOf(member).equals(Optional.of(statefulSet));
    }

    /** The sum of {@link #mismatches} over the monitors that know it; NaN if none does. */
    public static double mismatchesOf(List<ReplicasMonitor> monitors) {
        return monitors.stream()
                .mapToDouble(ReplicasMonitor::mismatches)
                .filter(count -> !Double.isNaN(count))
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    /** See {@link Replicas#mismatches}; NaN while it is not known. */
    double mismatches() {
        Description now = own.get();
        return last.filter(replicas -> now.isAdmitted())
                .map(replicas -> (double) replicas.mismatches(now.membership()))
                .orElse(Double.NaN);
    }

    /** Makes the changes that are due. Called periodically by one thread, which may wait for minutes. */
    public void tick() {
        Description now = own.get();
        boolean follows = now.isAdmitted() && !now.leads() && now.membership().contains(self.id());
        if (follows && mismatches() == 0 && ++idleTicks < FOLLOWER_TICKS) {
            return;
        }
        idleTicks = 0;
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = read().filter(replicas -> !isReached(replicas))
                    .flatMap(replicas -> leader().map(leader -> step(replicas, leader)))
                    .orElse(false);
        }
    }

    private boolean step(Replicas replicas, Description leader) {
        List<ChangeOrder> orders = new ArrayList<>();
        if (replicas.isWanted(self)
                && !leader.membership().contains(self.id())
                && !own.get().isAdmitted()) {
            MemberChange.Applicant applicant = new MemberChange.Applicant(
                    self.id().value(), self.raftAddress(), self.peerAddress(), self.clientAddress());
            orders.add(new ChangeOrder(new MemberChange.Add(applicant, false), false, CATCH_UP_MS));
        }
        orders.addAll(due(replicas, leader));
        return request(leader, orders, 2 * CATCH_UP_MS);
    }

    /**
     * Delays this member's shutdown until the membership matches the desired pods, or a timeout. A StatefulSet stops
     * all surplus pods together, and may restart another pod at the same moment: together they can be the majority that
     * the removals need.
     *
     * @return whether this member has left the ensemble
     */
    public boolean linger() {
        long end = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(LINGER_MS);
        // Try twice, because a new connection can take too long on a busy node.
        Optional<Replicas> fresh = own.get().isAdmitted() ? read().or(this::read) : Optional.empty();
        if (fresh.isEmpty() || isReached(fresh.get())) {
            return false;
        }
        Replicas wanted = fresh.get();
        while (true) {
            Optional<Description> leader = leader();
            Description known = leader.orElseGet(own);
            List<ChangeOrder> orders = due(wanted, known);
            Membership list = known.membership();
            if (list.isSettled() && (orders.isEmpty() || !list.contains(self.id()))) {
                return !list.contains(self.id());
            }
            long leftMs = TimeUnit.NANOSECONDS.toMillis(end - ticker.nanos());
            if (leftMs <= 0 || Thread.currentThread().isInterrupted()) {
                LOG.warn("event=replicas_not_reached members=\"{}\"", list);
                return false;
            }
            // An outdated replica count justifies waiting for the others, but not requesting a change.
            if (fresh.isEmpty() || leader.isEmpty() || !request(known, orders, Math.min(leftMs, CHANGE_MS))) {
                var _ = await(new CompletableFuture<>(), PAUSE_MS);
            }
            fresh = read();
            wanted = fresh.orElse(wanted);
        }
    }

    /**
     * Whether the membership matches the desired pods. Uses this member's own member list, which saves a call to the
     * leader.
     */
    private boolean isReached(Replicas replicas) {
        Description now = own.get();
        Membership list = now.membership();
        // Without a leader, a member may not know that its list is committed.
        boolean isFinal = list.isSettled() || now.leader().isEmpty();
        return now.isAdmitted() && isFinal && list.contains(self.id()) && replicas.mismatches(list) == 0;
    }

    private List<ChangeOrder> due(Replicas replicas, Description leader) {
        return replicas.changes(leader, silenceMsMax).stream()
                .map(change -> new ChangeOrder(change, false, CHANGE_MS))
                .toList();
    }

    /**
     * Whether the leader has made one of these changes. The leader logs the changes and its reasons for rejecting them.
     */
    private boolean request(Description leader, List<ChangeOrder> orders, long timeoutMs) {
        return orders.stream()
                .anyMatch(order -> await(calls.change(leader.self().peerAddress(), order), timeoutMs)
                        .isPresent());
    }

    private Optional<Replicas> read() {
        try {
            boolean hasVotes = listeners.isEmpty();
            String set = (hasVotes ? Replicas.setOf(self) : Optional.of(listeners))
                    .orElseThrow(() -> new IOException(self.id() + " is not the name of a StatefulSet pod"));
            int count = scale.of(set);
            if (isNews(String.valueOf(count))) {
                LOG.info("event=replicas_read statefulset={} replicas={}", set, count);
            }
            return remember(
                    hasVotes && count == 0 ? Optional.empty() : Optional.of(new Replicas(self, set, hasVotes, count)));
        } catch (IOException e) {
            if (isNews(String.valueOf(e.getMessage()))) {
                LOG.warn("event=replicas_unknown reason=\"{}\"", e.getMessage());
            }
            return remember(Optional.empty());
        }
    }

    private Optional<Replicas> remember(Optional<Replicas> replicas) {
        last = replicas;
        return replicas;
    }

    private boolean isNews(String news) {
        boolean isNew = !news.equals(lastNews);
        lastNews = news;
        return isNew;
    }

    /**
     * Finds the leader by querying all members, because a member that waits to be added, or was removed, knows no
     * leader.
     */
    private Optional<Description> leader() {
        Description now = own.get();
        if (now.leads()) {
            return Optional.of(now);
        }
        CompletableFuture<Description> found = new CompletableFuture<>();
        Stream.concat(named.stream(), now.membership().all())
                .filter(member -> !member.id().equals(self.id()))
                .map(Member::peerAddress)
                .distinct()
                .forEach(address -> {
                    CompletableFuture<?> _ = calls.describe(address).thenAccept(other -> {
                        if (other.leads() && other.groupId().equals(now.groupId())) {
                            found.complete(other);
                        }
                    });
                });
        return await(found, DESCRIBE_MS);
    }

    private static <T> Optional<T> await(CompletableFuture<T> outcome, long timeoutMs) {
        try {
            return Optional.of(outcome.get(timeoutMs, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
