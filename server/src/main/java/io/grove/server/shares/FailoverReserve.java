package io.grove.server.shares;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps part of one per-member limit free for the clients of failed members. Clients that reconnect may use the whole
 * {@link #limit}. New demand must fit twice: on this member, and on the members that remain when the largest minority
 * is gone. The second condition depends only on the ensemble's total load, and not on how the clients are spread.
 * Thread-safe.
 */
public final class FailoverReserve {
    /**
     * The usable fraction of the capacity after a failure. The rest covers outdated reports, and clients that cannot be
     * split evenly among the remaining members.
     */
    private static final double USABLE_AFTER_FAILURE = 0.9;

    private final long limit;
    private final long newMax;
    private final LongSupplier used;
    private final Supplier<Sketch> shareable;

    /** This member's use at the last update, plus what reconnecting clients have moved here since. */
    private final AtomicLong counted = new AtomicLong();

    private volatile Outlook outlook = new Outlook(1, 0, 0);

    /**
     * The use and the limit of a resource on one member.
     *
     * @param used may briefly exceed the limit
     * @param shareable the part of the use that a member needs only once, however many of its clients need it
     */
    public record Load(long used, long limit, Sketch shareable) {
        /** A load of which clients share nothing. */
        public Load(long used, long limit) {
            this(used, limit, Sketch.EMPTY);
        }

        private long common(Load other) {
            return shareable.commonBytes(other.shareable);
        }
    }

    /**
     * The result of the last update.
     *
     * @param freeAfterFailure the total free capacity of the members that remain after the worst failure
     * @param onOneMember the use of a member that had the clients of all members
     */
    private record Outlook(int members, long freeAfterFailure, long onOneMember) {}

    /**
     * Reserves nothing until the first {@link #update}. The suppliers may be called on any thread.
     *
     * @param newMax the limit for new demand if the ensemble has enough capacity
     */
    public FailoverReserve(long limit, long newMax, LongSupplier used, Supplier<Sketch> shareable) {
        this.limit = limit;
        this.newMax = newMax;
        this.used = used;
        this.shareable = shareable;
    }

    /** A reserve of a resource that clients do not share, and that new demand may use up. */
    public FailoverReserve(long limit, LongSupplier used) {
        this(limit, limit, used, () -> Sketch.EMPTY);
    }

    /** This member's current load. */
    public Load load() {
        return new Load(used(), limit, shareable.get());
    }

    /** This member's current use. */
    public long used() {
        return used.getAsLong();
    }

    /** The limit for clients that reconnect. */
    public long limit() {
        return limit;
    }

    /**
     * The limit for new clients and new allocations, as opposed to those that move here in a failover. It exceeds the
     * current use by what a remaining member would have free after a failure, which may be negative.
     */
    public long admissionLimit() {
        // Members learn each other's loads only periodically. Each assumes that all have grown as it has, so that they
        // do not all admit the same free capacity.
        return admissionLimit(outlook.members());
    }

    /** The admission limit after the next update, if only this member's load has grown. */
    public long nextAdmissionLimit() {
        return admissionLimit(1);
    }

    private long admissionLimit(int growingMembers) {
        Outlook last = outlook;
        int majority = majority(last.members());
        if (majority == last.members()) {
            return newMax;
        }
        long now = used();
        long growth = now - counted.get();
        long free = last.freeAfterFailure() - Math.max(growth, growth * growingMembers);
        return Math.max(0, Math.min(newMax, now + Math.floorDiv(free, majority)));
    }

    /**
     * The fraction of its limit for new demand that this member would use if it had the clients of all members, as it
     * may after a rolling restart.
     */
    public double ensembleShare() {
        return (double) Math.max(used(), outlook.onOneMember()) / newMax;
    }

    /** Records what a reconnecting client has moved here, and so has not added to the ensemble's total load. */
    public void restored(long amount) {
        counted.addAndGet(amount);
    }

    /**
     * Recomputes the ensemble's load.
     *
     * @param others the load of every other member. A member that does not respond counts with a usage of 0, because
     *     its clients move
     */
    public void update(List<Load> others) {
        Load own = load();
        List<Load> all = new ArrayList<>(others);
        all.add(own);
        all.sort(Comparator.comparingLong(Load::used).reversed());
        long total = all.stream().mapToLong(Load::used).sum();
        long onOneMember = total;
        long leastCommon = own.used();
        for (int i = 1; i < all.size(); i++) {
            LongSummaryStatistics common =
                    all.subList(0, i).stream().mapToLong(all.get(i)::common).summaryStatistics();
            onOneMember -= common.getMax();
            leastCommon = Math.min(leastCommon, common.getMin());
        }
        // A failed member's clients need no further memory for what their next member has already, and no member needs
        // more than it would for all clients.
        int remaining = majority(all.size());
        long afterFailure = Math.min(total - (all.size() - remaining) * leastCommon, remaining * onOneMember);
        counted.set(own.used());
        outlook = new Outlook(all.size(), capacity(all) - afterFailure, onOneMember);
    }

    private static long capacity(List<Load> all) {
        long remaining = all.stream()
                .mapToLong(Load::limit)
                .sorted()
                .limit(majority(all.size()))
                .sum();
        return Math.round(remaining * USABLE_AFTER_FAILURE);
    }

    /** The limit that each of this number of members needs, so that the ensemble admits a total use. */
    public static long limitFor(long totalUse, int members) {
        double usable = majority(members) == members ? 1 : USABLE_AFTER_FAILURE;
        return (long) Math.ceil(totalUse / usable / majority(members));
    }

    private static int majority(int members) {
        return members / 2 + 1;
    }
}
