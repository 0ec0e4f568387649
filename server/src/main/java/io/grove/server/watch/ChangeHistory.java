package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.command.Change;
import io.grove.server.history.KeptState;
import io.grove.server.watch.RecentChanges.IndexedChange;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The newest changes, so that a watch can resume from a zxid after its stream has broken, on any member
 * (NO_MISSED_EVENT). The number of changes and their size are limited; if the history does not reach back far enough,
 * the watch gets RESYNC. Each change has the ACLs of its time, so that a late watch receives the events that it would
 * have received then, unless its roles or an ACL that was set since deny them; the znodes in them also need the
 * permission now ({@link KeptState}).
 *
 * <p>Each tenant has its own part of the history, and eviction takes the oldest changes of the largest part. So the
 * writes of one tenant neither push out nor slow down the history of another. Guarded by the state lock.
 */
public final class ChangeHistory {
    /** The tenant with the largest history is determined anew after this many evictions. */
    private static final int DROPS_PER_SEARCH = 64;

    private final Limits limits;
    private final LongFunction<@Nullable KeptState> states;
    private final LastChanges lastChanges = new LastChanges();
    private final RecentPolicies policies = new RecentPolicies();

    /** Each tenant's recent changes, by the tenant's root path. */
    private final NavigableMap<String, RecentChanges> ofTenants = new TreeMap<>();

    private final RecentChanges rest = new RecentChanges(0);
    private AccessTable policy = AccessTable.EMPTY;
    private RecentChanges largest = rest;
    private long drops;

    private volatile int size;
    private volatile long bytes;
    private long recorded;

    /**
     * The limits of a history.
     *
     * @param changesMax largest number of changes
     * @param bytesMax largest estimated size in bytes
     */
    public record Limits(int changesMax, long bytesMax) {}

    /**
     * An empty history.
     *
     * @param states finds the state after the write with a zxid, null if it is no longer kept
     */
    public ChangeHistory(Limits limits, LongFunction<@Nullable KeptState> states) {
        this.limits = limits;
        this.states = states;
    }

    /** Assigns changes after this zxid to the tenants of this policy. */
    public void follow(AccessTable next, long afterZxid) {
        if (next.version() == policy.version()) {
            return;
        }
        policies.replaced(policy, next);
        policy = next;
        Set<String> roots = new HashSet<>();
        next.tenants().forEach((name, tenant) -> roots.add(tenant.root().value()));
        for (String root : List.copyOf(ofTenants.keySet())) {
            if (!roots.remove(root)) {
                RecentChanges removed = Objects.requireNonNull(ofTenants.remove(root));
                dropAll(removed);
                rest.missUpTo(removed.droppedZxid());
            }
        }
        roots.forEach(root -> ofTenants.put(root, new RecentChanges(afterZxid)));
    }

    /**
     * Adds the changes of a command; zxids come in order. The limits apply after each change, because one command may
     * have far more changes than the history can keep.
     */
    public void record(long zxid, List<Change> changes) {
        boolean isOfOnePart = changes.size() == 1 || ofTenants.isEmpty();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            RecentChanges part = partAt(change.path());
            // Once a part has dropped changes of this command, it has no use for the others.
            if (part.droppedZxid() < zxid) {
                part.add(zxid, lastChanges.record(zxid, change, isOfOnePart ? 0 : i));
                grow(change, 1);
                compare(part);
                dropBeyondLimits();
            }
        }
        recorded += changes.size();
    }

    private void dropBeyondLimits() {
        while (size > limits.changesMax() || bytes > limits.bytesMax()) {
            if (largest.size() == 0 || (++drops % DROPS_PER_SEARCH == 0 && !holdsMost(largest))) {
                largest = rest;
                ofTenants.values().forEach(this::compare);
            }
            dropOldest(largest);
        }
    }

    /**
     * Whether one tenant's changes are more than half of the history, which makes them the largest without a search.
     */
    private boolean holdsMost(RecentChanges part) {
        return 2L * part.size() > size && 2 * part.bytes() > bytes;
    }

    private RecentChanges partAt(ZnodePath path) {
        Tenant tenant = policy.tenantAt(path.value());
        return tenant == null
                ? rest
                : Objects.requireNonNull(ofTenants.get(tenant.root().value()));
    }

    private void compare(RecentChanges part) {
        largest = share(part) > share(largest) ? part : largest;
    }

    private double share(RecentChanges part) {
        return Math.max(part.size() / (limits.changesMax() + 1.0), part.bytes() / (limits.bytesMax() + 1.0));
    }

    /** Drops the changes of the oldest command. */
    private void dropOldest(RecentChanges part) {
        long zxid = part.oldestZxid();
        while (part.size() > 0 && part.oldestZxid() == zxid) {
            Change oldest = part.dropOldest();
            grow(oldest, -1);
            lastChanges.forget(zxid, oldest);
        }
    }

    private void dropAll(RecentChanges part) {
        while (part.size() > 0) {
            dropOldest(part);
        }
    }

    // The updates are safe under the state lock; the fields are volatile only so that metrics can read them without it.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void grow(Change change, int sign) {
        size += sign;
        bytes += sign * RecentChanges.bytes(change);
    }

    /** The state was replaced by the state at this zxid; earlier changes are unknown. */
    public void reset(long zxid) {
        policies.clear();
        Stream.concat(Stream.of(rest), ofTenants.values().stream()).forEach(part -> {
            dropAll(part);
            part.missUpTo(zxid);
        });
    }

    /** The per-tenant histories that may have matching changes after a zxid. */
    private List<RecentChanges> partsFor(Watch watch, long zxid) {
        RecentChanges own = partAt(watch.path());
        List<RecentChanges> parts = new ArrayList<>(List.of(own));
        if (zxid < own.sinceZxid()) {
            parts.add(rest);
        }
        String below = watch.path().isRoot() ? "/" : watch.path().value() + "/";
        for (Map.Entry<String, RecentChanges> tenant :
                ofTenants.tailMap(below, true).entrySet()) {
            if (!tenant.getKey().startsWith(below)) {
                break;
            }
            if (watch.mode() == WatchMode.PERSISTENT_RECURSIVE
                    || tenant.getKey().indexOf('/', below.length()) < 0) {
                parts.add(tenant.getValue());
            }
        }
        return parts;
    }

    /** Whether these parts still have all their changes after a zxid. */
    private static boolean reachBack(Collection<RecentChanges> parts, long zxid) {
        return parts.stream().allMatch(part -> zxid >= part.droppedZxid());
    }

    private static long countAfter(Collection<RecentChanges> parts, long zxid, boolean onlyDeletions) {
        return parts.stream()
                .mapToLong(part -> part.countAfter(zxid, onlyDeletions))
                .sum();
    }

    /** Number of changes. Needs no lock. */
    public int size() {
        return size;
    }

    /** Estimated size in bytes. Needs no lock. */
    public long bytes() {
        return bytes;
    }

    /** Number of changes that were ever recorded. */
    long recorded() {
        return recorded;
    }

    /** The cost of resuming a watch from a zxid: 0 if it is known to have missed nothing, or gets RESYNC. */
    long changesAfter(long zxid, Watch watch) {
        List<RecentChanges> parts = partsFor(watch, zxid);
        if (!lastChanges.hasAfter(zxid, watch) || !reachBack(parts, zxid)) {
            return 0;
        }
        List<PolicyChange> missed = missesPolicyChange(watch, zxid) ? policyChangesSince(zxid) : List.of();
        return countAfter(parts, zxid, false)
                + missed.stream().mapToLong(change -> change.cost(watch)).sum();
    }

    /** Other watches cover one path, so either they are denied, or they get all their missed events. */
    private boolean missesPolicyChange(Watch watch, long zxid) {
        return watch.mode() == WatchMode.PERSISTENT_RECURSIVE && zxid < policy.version();
    }

    /**
     * The changes from each policy since a zxid to the current one; empty if they are no longer kept. The policies in
     * between matter, because the client may resume again from the zxid of any replayed event.
     */
    private List<PolicyChange> policyChangesSince(long zxid) {
        return policies.since(zxid).stream()
                .map(earlier -> new PolicyChange(earlier, policy))
                .toList();
    }

    private boolean mayHaveOtherPermissions(Access access, Watch watch, long zxid) {
        if (!missesPolicyChange(watch, zxid)) {
            return false;
        }
        List<PolicyChange> missed = policyChangesSince(zxid);
        return missed.isEmpty() || missed.stream().anyMatch(change -> change.affects(access, watch));
    }

    /**
     * What the history has after a zxid for some watches.
     *
     * @param reachesBack whether it still has all their changes
     * @param changes the number of changes that a search reads
     * @param deletions the number that a search for deletions reads
     */
    public record Extent(boolean reachesBack, long changes, long deletions) {}

    Extent extent(List<Watch> watches, long zxid) {
        Set<RecentChanges> parts = changedParts(watches, zxid);
        return new Extent(
                watches.stream().allMatch(watch -> reachBack(partsFor(watch, zxid), zxid)),
                countAfter(parts, zxid, false),
                countAfter(parts, zxid, true));
    }

    /** The matching changes, or only deletions, after a zxid for several watches, in order. */
    List<IndexedChange> search(List<Watch> watches, long zxid, boolean onlyDeletions, Predicate<Change> matches) {
        return inOrder(changedParts(watches, zxid), zxid, onlyDeletions, matches)
                .toList();
    }

    private Set<RecentChanges> changedParts(List<Watch> watches, long zxid) {
        Set<RecentChanges> parts = new LinkedHashSet<>();
        for (Watch watch : watches) {
            if (lastChanges.hasAfter(zxid, watch)) {
                parts.addAll(partsFor(watch, zxid));
            }
        }
        return parts;
    }

    /**
     * The events that a watch has missed, in order; for a one-shot watch only the first. One RESYNC if they are unknown
     * or too many, or if the watch has missed a {@link PolicyChange}. A sink that resumes in pages gets the events of
     * as many writes as fit together with their data.
     *
     * @param sink the stream that receives the watch's events
     * @param watch the watch, which is not in the table yet
     * @param fromZxid events after this zxid are missing
     * @param zxid zxid of the state, at least {@code fromZxid}
     * @param access the current permissions of the sink's caller
     * @param eventsMax the watch gets RESYNC instead of more events than this
     */
    public Replay replay(WatchSink sink, Watch watch, long fromZxid, long zxid, Access access, int eventsMax) {
        List<RecentChanges> parts = partsFor(watch, fromZxid);
        if (!reachBack(parts, fromZxid) || mayHaveOtherPermissions(access, watch, fromZxid)) {
            return resync(zxid, watch);
        }
        if (!lastChanges.hasAfter(fromZxid, watch)) {
            return new Replay(List.of(), false);
        }
        EventFrame frame = new EventFrame(sink, eventsMax);
        List<WatchEvent> missed = new ArrayList<>();
        Iterator<IndexedChange> changes = inOrder(
                        parts, fromZxid, false, change -> change.path().isWithin(watch.path()))
                .iterator();
        while (changes.hasNext()) {
            IndexedChange next = changes.next();
            long at = next.zxid();
            for (WatchableChange watchable : WatchableChange.of(next.change())) {
                if (!watch.awaits(watchable)) {
                    continue;
                }
                if (watchable.isVisibleTo(access) && !isRestrictedSince(at, watchable, access)) {
                    if (policy.isBeforeArrival(watchable.path(), at)) {
                        return resync(zxid, watch);
                    }
                    WatchEvent event = frame.next(at, watchable, states.apply(at), FiredWatches.of(List.of(watch)));
                    if (event != null) {
                        missed.add(event);
                    }
                }
                if (frame.lacksDataOfLaterWrite() && sink.resumesInPages()) {
                    List<WatchEvent> earlier =
                            missed.stream().filter(event -> event.zxid() < at).toList();
                    return new Replay(earlier, false, true);
                }
                if (frame.isOverfull()) {
                    return resync(zxid, watch);
                }
                if (watch.mode().isOneShot()) {
                    return new Replay(missed, true);
                }
            }
        }
        return new Replay(missed, false);
    }

    /** Whether a later ACL hides an event. It hides no RESYNC, which makes a cache drop what it may no longer read. */
    private boolean isRestrictedSince(long zxid, WatchableChange watchable, Access access) {
        return watchable.type() != WatchEventType.RESYNC
                && !access.isAllowedByAcl(Permission.READ, lastChanges.aclSetAfter(zxid, watchable.path()));
    }

    private static Stream<IndexedChange> inOrder(
            Collection<RecentChanges> parts, long fromZxid, boolean onlyDeletions, Predicate<Change> matches) {
        if (parts.size() == 1) {
            return parts.iterator().next().after(fromZxid, onlyDeletions, matches);
        }
        return parts.stream()
                .flatMap(part -> part.after(fromZxid, onlyDeletions, matches))
                .sorted(Comparator.comparingLong(IndexedChange::zxid).thenComparingInt(IndexedChange::index));
    }

    /** RESYNC for a watch that may have missed events up to this zxid. */
    public static Replay resync(long zxid, Watch watch) {
        return new Replay(List.of(WatchEvent.resync(zxid, watch)), watch.mode().isOneShot());
    }
}
