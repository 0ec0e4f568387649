package io.grove.server.longpoll;

import io.grove.access.Access;
import io.grove.api.internal.lock.LockNote;
import io.grove.api.internal.lock.QueueEntry;
import io.grove.collection.PersistentSortedMap;
import io.grove.machine.MachineState;
import io.grove.server.watch.QueueHead;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines the {@link Standing} of one contender in one state. If all contenders have the same prefix, the cost does
 * not depend on the queue's length.
 */
final class LockQueue {
    private static final long WATCH_ID = 1;

    private final MachineState state;
    private final LockClaim claim;
    private final ZnodePath znode;
    private final Znode parent;
    private final PersistentSortedMap<String, Znode> children;
    private final QueueEntry own;

    /** Examines the queue for the contender with this name. */
    LockQueue(MachineState state, LockClaim claim, String name) {
        this.state = state;
        this.claim = claim;
        this.znode = claim.queue().child(name);
        this.parent = Objects.requireNonNull(state.tree().find(claim.queue()));
        this.children = parent.children();
        this.own = QueueEntry.of(name, claim.note()).orElseThrow();
    }

    /** The conflict that a new contender would have, so that it can be rejected before other clients see it. */
    static Optional<Standing.Conflicts> conflictOfNewcomer(MachineState state, LockClaim claim) {
        if (state.tree().find(claim.queue()) == null) {
            return Optional.empty();
        }
        LockQueue queue = new LockQueue(state, claim, claim.recipe().prefix() + "9".repeat(QueueEntry.DIGITS));
        return Optional.ofNullable(queue.earlier()).flatMap(queue::conflict);
    }

    Standing standing(Access access) {
        NavigableSet<QueueEntry> earlier = earlier();
        if (earlier == null) {
            return new Standing.Crowded();
        }
        Optional<Standing.Conflicts> conflict = conflict(earlier);
        if (conflict.isPresent()) {
            return conflict.get();
        }
        boolean hasFreePermit = earlier.size() < claim.note().holders();
        Optional<QueueEntry> blocker = earlier.descendingSet().stream()
                .filter(other -> !(hasFreePermit && other.prefix().equals(own.prefix()) && !own.conflictsWith(other)))
                .findFirst();
        return blocker.isEmpty()
                ? new Standing.Holds()
                : new Standing.Waits(watch(blocker.get(), claim.note().isPermit() && !hasFreePermit, access));
    }

    /**
     * The first contender of a Grove recipe determines the use of the path. A later one of another recipe is about to
     * leave, so it only delays the contenders behind it.
     */
    private Optional<Standing.Conflicts> conflict(NavigableSet<QueueEntry> earlier) {
        return earlier.stream()
                .filter(other -> other.kind().isPresent())
                .findFirst()
                .filter(own::conflictsWith)
                .map(first -> new Standing.Conflicts(
                        claim.queue().child(first.name()),
                        "the path " + claim.queue() + " is in use as "
                                + first.kind().orElseThrow() + ", and cannot also be "
                                + own.kind().orElseThrow()));
    }

    /**
     * Chooses what a waiting contender watches, so that a release wakes only one contender. If the queue mixes recipes
     * and any release could free a permit, it watches all children.
     */
    private Watch watch(QueueEntry blocker, boolean awaitsAnyRelease, Access access) {
        QueueHead head = new QueueHead(claim.queue(), own.prefix(), claim.note().holders());
        if (mayRead(access, znode) && head.includes(znode, state)) {
            return Watch.ofQueueHead(WATCH_ID, znode, head);
        }
        ZnodePath before = claim.queue().child(blocker.name());
        return !awaitsAnyRelease && mayRead(access, before)
                ? Watch.ofDeletion(WATCH_ID, before)
                : new Watch(WATCH_ID, claim.queue(), WatchMode.ONE_SHOT_CHILDREN);
    }

    /** A caller gets no events for a znode that it may not read. */
    private boolean mayRead(Access access, ZnodePath child) {
        return access.may(
                Permission.READ,
                child,
                Objects.requireNonNull(children.get(child.name())).acl());
    }

    /**
     * The earlier contenders that matter: all those with other prefixes, plus the first contenders and the predecessor
     * among those with the same prefix. Null if there are too many children to examine.
     */
    private @Nullable NavigableSet<QueueEntry> earlier() {
        NavigableSet<QueueEntry> earlier = new TreeSet<>(QueueEntry.ORDER.thenComparing(QueueEntry::prefix));
        int same = 0;
        int others = 0;
        Iterator<Map.Entry<String, Znode>> unread = children.iterator();
        while (unread.hasNext()) {
            Map.Entry<String, Znode> child = unread.next();
            Optional<QueueEntry> contender = contender(child);
            contender.filter(entry -> entry.isBefore(own)).ifPresent(earlier::add);
            if (same == claim.note().holders()
                    || contender.filter(this::isOrderedWithOwn).isEmpty()) {
                if (++others > Standing.OTHERS_MAX) {
                    return null;
                }
            } else if (++same == claim.note().holders()) {
                unread = QueueHead.childrenAfterQueue(parent, own.prefix(), child.getKey());
            }
        }
        Iterator<Map.Entry<String, Znode>> before =
                children.descendingBefore(own.name()).iterator();
        if (before.hasNext()) {
            contender(before.next()).filter(entry -> entry.isBefore(own)).ifPresent(earlier::add);
        }
        return earlier;
    }

    /**
     * Children are sorted by name, which matches the queue order for ten-digit sequence numbers with the same prefix.
     */
    private boolean isOrderedWithOwn(QueueEntry entry) {
        return entry.prefix().equals(own.prefix()) && !entry.isWide() && !own.isWide();
    }

    private static Optional<QueueEntry> contender(Map.Entry<String, Znode> child) {
        Znode node = child.getValue();
        if (node.owner().isNone()) {
            return Optional.empty();
        }
        // Only Grove's own lock contenders store their permit count and value in their data.
        boolean hasNote = child.getKey().startsWith(QueueEntry.LOCK);
        return QueueEntry.of(child.getKey(), hasNote ? LockNote.of(LockNote.head(node.data())) : null);
    }
}
