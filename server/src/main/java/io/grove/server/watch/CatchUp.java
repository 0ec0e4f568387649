package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.machine.MachineState;
import io.grove.server.watch.RecentChanges.IndexedChange;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The events that the persistent and recursive watches of a ZooKeeper client may have missed (REPLAY_IS_TRUE). The
 * client may have received some of the changes already, so they are not repeated one by one. Instead, each changed
 * znode gets one event that describes its present state, and one more if its children are watched and have changed.
 *
 * <p>The history names the changed znodes. If it is too short, the tree shows those that were created or set. A
 * deletion is reported only if the history has it, because the tree cannot tell a deleted znode from one that never
 * existed. Not thread-safe; needs the state lock only where a method says so.
 */
public final class CatchUp {
    private static final Comparator<Found> ORDER =
            Comparator.comparingLong((Found next) -> next.event().zxid()).thenComparingLong(Found::position);

    private final MachineState state;
    private final Access access;
    private final long seenZxid;
    private final long bytesMax;
    private final List<Watch> watches;
    private final WatchScope scope;

    /** The events that were found, oldest first. */
    private final PriorityQueue<Found> found = new PriorityQueue<>(ORDER);

    private List<IndexedChange> changes = List.of();
    private long foundCount;
    private long bytes;

    /** An event, with the position that orders it among the events of one write. */
    private record Found(WatchEvent event, long position) {}

    /**
     * Starts without events.
     *
     * @param watches persistent and recursive watches, which may overlap
     * @param seenZxid the client has seen all events up to this zxid
     * @param bytesMax beyond this size, the oldest events are dropped
     */
    public CatchUp(MachineState state, List<Watch> watches, Caller caller, long seenZxid, long bytesMax) {
        this.state = state;
        this.access = state.accessOf(caller);
        this.seenZxid = seenZxid;
        this.watches = List.copyOf(watches);
        this.scope = new WatchScope(watches);
        this.bytesMax = bytesMax;
    }

    /** What the history has for these watches. Needs the state lock. */
    public ChangeHistory.Extent extentIn(ChangeHistory history) {
        return history.extent(watches, seenZxid);
    }

    /**
     * Copies the changes of these watches from the history, which may have moved on since this state. Needs the state
     * lock.
     */
    public void search(ChangeHistory history, boolean onlyDeletions) {
        changes = history.search(watches, seenZxid, onlyDeletions, scope::concerns);
    }

    /**
     * Derives the events from the changes that {@link #search} has found.
     *
     * @param isComplete whether those are all changes; otherwise only deletions are used, and {@link #walk} finds more
     */
    public void evaluate(boolean isComplete) {
        Map<Subject, WatchEvent> last = new LinkedHashMap<>();
        for (IndexedChange next : changes) {
            for (WatchableChange watchable : WatchableChange.of(next.change())) {
                if (next.zxid() <= state.zxid() && scope.awaits(watchable) && watchable.isVisibleTo(access)) {
                    Subject subject = Subject.of(watchable.type(), watchable.path());
                    replace(last, subject, subject.event(watchable.type(), next.zxid()));
                }
            }
        }
        last.forEach((subject, event) -> {
            Znode znode = state.tree().find(subject.path());
            if (znode != null && isComplete) {
                check(subject, znode);
            } else if (znode == null
                    && event.type() == WatchEventType.NODE_DELETED
                    && !state.access().isBeforeArrival(event.path(), event.zxid())) {
                add(event);
            }
        });
    }

    /** Makes this the subject's last event. A creation keeps its position, which is before those of the children. */
    private static void replace(Map<Subject, WatchEvent> last, Subject subject, WatchEvent event) {
        WatchEvent before = last.get(subject);
        if (before == null
                || before.type() != WatchEventType.NODE_CREATED
                || event.type() != WatchEventType.NODE_DATA_CHANGED) {
            last.remove(subject);
            last.put(subject, event);
        }
    }

    /** The number of znodes that {@link #walk} reads. */
    public long walkCost() {
        long cost = scope.persistent().size();
        for (ZnodePath path : scope.subtrees()) {
            Znode top = state.tree().find(path);
            cost += top == null ? 0 : 1 + top.descendants();
        }
        return cost;
    }

    /** Finds the changed znodes in the tree, after an incomplete search. */
    public void walk() {
        for (ZnodePath top : scope.subtrees()) {
            for (TreeWalk walk = state.tree().walk(top); walk.advance(); ) {
                if (walk.znode().mzxid() > seenZxid) {
                    check(new Subject(walk.path(), false), walk.znode());
                }
            }
        }
        for (ZnodePath path : scope.persistent()) {
            Znode znode = state.tree().find(path);
            if (znode != null) {
                if (!scope.isInSubtree(path)) {
                    check(new Subject(path, false), znode);
                }
                check(new Subject(path, true), znode);
            }
        }
    }

    private void check(Subject subject, Znode znode) {
        WatchEvent event = subject.visibleChangeAfter(seenZxid, znode, access);
        if (event != null) {
            add(event);
        }
    }

    private void add(WatchEvent event) {
        found.add(new Found(event, foundCount++));
        bytes += event.bytes();
        while (bytes > bytesMax) {
            dropOldest();
        }
    }

    /** Drops the oldest events, until the size of the others is accepted. */
    public void truncate(LongPredicate fits) {
        while (!found.isEmpty() && !fits.test(bytes)) {
            for (long half = bytes / 2; bytes > half; ) {
                dropOldest();
            }
        }
    }

    private void dropOldest() {
        bytes -= found.remove().event().bytes();
    }

    /** The number of events that were dropped because of their size. */
    public long dropped() {
        return foundCount - found.size();
    }

    /**
     * The events in order, together with those of one-shot watches. A client passes each event to all of its watchers
     * of that path, so a znode with both kinds of watches gets only one event, of the type that the one-shot watch
     * expects. The other events of one-shot watches come first.
     *
     * @param fired the events that one-shot watches have missed
     * @param absent the paths at which the client waits for a creation. It has never seen a znode there, so it is not
     *     notified that one was deleted
     */
    public List<WatchEvent> events(List<WatchEvent> fired, Set<ZnodePath> absent) {
        Map<Subject, WatchEvent> ofOneShots = new LinkedHashMap<>();
        fired.forEach(event -> ofOneShots.putIfAbsent(Subject.of(event), event));
        List<WatchEvent> replayed = new ArrayList<>();
        for (Found next : found.stream().sorted(ORDER).toList()) {
            WatchEvent event = next.event();
            Subject subject = Subject.of(event);
            WatchEvent ofOneShot = ofOneShots.remove(subject);
            if (ofOneShot != null) {
                replayed.add(subject.event(ofOneShot.type(), event.zxid()));
            } else if (event.type() != WatchEventType.NODE_DELETED || !absent.contains(event.path())) {
                replayed.add(event);
            }
        }
        replayed.addAll(0, ofOneShots.values());
        return replayed;
    }

    /**
     * Whether a client has received the event that a one-shot watch has missed, provided that its persistent and
     * recursive watches in the table have missed nothing since {@code seenZxid}. Needs the state lock.
     */
    public static boolean wasSent(
            WatchEvent fired, MachineState state, WatchTable table, WatchSink sink, long seenZxid) {
        Subject subject = Subject.of(fired);
        ZnodePath path = fired.path();
        Znode znode = state.tree().find(path);
        Access access = state.accessOf(sink.caller());
        if (!access.isGranted(Permission.READ, path)
                || (znode != null && subject.visibleChangeAfter(seenZxid, znode, access) == null)) {
            return false;
        }
        if (table.has(sink, new Watch(Watch.NO_ID, path, WatchMode.PERSISTENT))) {
            return true;
        }
        for (ZnodePath at = path; !subject.isChildren(); at = at.parent()) {
            boolean isWatched = table.has(sink, new Watch(Watch.NO_ID, at, WatchMode.PERSISTENT_RECURSIVE));
            if (isWatched || at.isRoot()) {
                return isWatched;
            }
        }
        return false;
    }
}
