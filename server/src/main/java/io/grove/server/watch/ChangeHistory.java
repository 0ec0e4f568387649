package io.grove.server.watch;

import io.grove.access.Access;
import io.grove.command.Change;
import io.grove.server.collection.Timeline;
import io.grove.server.past.KeptState;
import io.grove.tree.Acl;
import io.grove.tree.AclEntry;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The newest changes, so that a watch can resume from a zxid after its stream has broken, on any member
 * (NO_MISSED_EVENT). The number of changes and their size are limited; if the history does not reach back far enough,
 * the watch gets RESYNC. Each change has the access control lists of its time, so that a late watch receives exactly
 * the events that it would have received then, if its roles allow them now;
 * the znodes in them also need the permission now ({@link KeptState}).
 * Guarded by the state lock.
 */
public final class ChangeHistory {
    /** Size of a change besides its path: objects and its entry here. */
    private static final long CHANGE_BYTES = 200;

    /** Size of an entry of an access control list besides its texts. */
    private static final long ACL_ENTRY_BYTES = 96;

    private final Limits limits;
    private final LongFunction<@Nullable KeptState> states;
    private final Timeline<Kept> commandsByZxid = new Timeline<>();
    private final LastChanges lastChanges = new LastChanges();
    private volatile int size;
    private volatile long bytes;
    private long recorded;
    /** The history contains every change after this zxid. */
    private long completeAfterZxid;

    /**
     * The limits of a history.
     *
     * @param changesMax largest number of changes
     * @param bytesMax largest estimated size in bytes
     */
    public record Limits(int changesMax, long bytesMax) {}

    /**
     * The changes of a command.
     *
     * @param before number of changes that were recorded before them
     */
    private record Kept(List<Change> changes, long before, long bytes) {}

    /**
     * An empty history.
     *
     * @param states finds the state after the write with a zxid, null if it is no longer kept
     */
    public ChangeHistory(Limits limits, LongFunction<@Nullable KeptState> states) {
        this.limits = limits;
        this.states = states;
    }

    /** Adds the changes of a command; zxids come in order. */
    public void record(long zxid, List<Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        long newBytes = 0;
        for (Change change : changes) {
            newBytes += bytes(change);
        }
        Kept newest = new Kept(changes, recorded, newBytes);
        recorded += changes.size();
        commandsByZxid.add(zxid, newest);
        lastChanges.record(zxid, changes);
        grow(newest, 1);
        while (size > limits.changesMax() || bytes > limits.bytesMax()) {
            completeAfterZxid = commandsByZxid.time(0);
            grow(commandsByZxid.value(0), -1);
            lastChanges.forget(completeAfterZxid, commandsByZxid.value(0).changes());
            commandsByZxid.removeFirst();
        }
    }

    // The state lock makes this safe; volatile is for readers of the gauges.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void grow(Kept command, int sign) {
        size += sign * command.changes().size();
        bytes += sign * command.bytes();
    }

    private static long bytes(Change change) {
        long parentBytes = change instanceof Change.OfChildren child ? bytes(child.parentAcl()) : 0;
        return CHANGE_BYTES + change.path().value().length() + bytes(change.acl()) + parentBytes;
    }

    /** Usually shared with the tree, but the tree may drop it. */
    private static long bytes(Acl acl) {
        long bytes = 0;
        if (!acl.isOpen()) {
            for (AclEntry entry : acl.entries()) {
                bytes += ACL_ENTRY_BYTES
                        + entry.identity().scheme().length()
                        + entry.identity().id().length();
            }
        }
        return bytes;
    }

    /** The state was replaced by that of a zxid; earlier changes are unknown. */
    public void reset(long zxid) {
        commandsByZxid.clear();
        lastChanges.clear();
        size = 0;
        bytes = 0;
        completeAfterZxid = zxid;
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

    /** The cost of resuming a watch from a zxid: 0 if it is known to have missed nothing. */
    long changesAfter(long zxid, Watch watch) {
        return lastChanges.hasAfter(zxid, watch) ? changesAfter(zxid) : 0;
    }

    /** Number of changes after a zxid. 0 if the history does not reach back so far, because then none is searched. */
    long changesAfter(long zxid) {
        int next = commandsByZxid.placeFrom(zxid + 1);
        return zxid < completeAfterZxid || next == commandsByZxid.size()
                ? 0
                : recorded - commandsByZxid.value(next).before();
    }

    /**
     * The events that a watch has missed, in order; for a one-shot watch only the first. One RESYNC if they are unknown
     * or too many; a sink without RESYNC then gets the last event of each znode.
     *
     * @param sink the sink of the watch
     * @param watch the watch, which is not in the table yet
     * @param fromZxid events after this zxid are missing
     * @param zxid zxid of the state, at least {@code fromZxid}
     * @param access the present rights of the sink's caller
     * @param eventsMax the watch gets RESYNC instead of more events than this
     */
    public Replay replay(WatchSink sink, Watch watch, long fromZxid, long zxid, Access access, int eventsMax) {
        if (fromZxid < completeAfterZxid) {
            return resync(zxid, watch);
        }
        if (!lastChanges.hasAfter(fromZxid, watch)) {
            return new Replay(List.of(), false);
        }
        EventFrame missed = new EventFrame(sink, eventsMax);
        for (int place = commandsByZxid.placeFrom(fromZxid + 1); place < commandsByZxid.size(); place++) {
            long at = commandsByZxid.time(place);
            for (WatchableChange watchable : awaited(watch, commandsByZxid.value(place))) {
                if (watchable.isVisibleTo(access)) {
                    missed.add(at, watchable, states.apply(at), FiredWatches.of(List.of(watch)));
                }
                if (missed.isOverfull()) {
                    return resync(zxid, watch);
                }
                if (watch.mode().isOneShot()) {
                    return new Replay(missed.events(), true);
                }
            }
        }
        List<WatchEvent> events = missed.events();
        return new Replay(events.size() <= eventsMax ? events : LastEvents.of(events), false);
    }

    private static List<WatchableChange> awaited(Watch watch, Kept command) {
        return command.changes().stream()
                .filter(change -> change.path().isWithin(watch.path()))
                .flatMap(change -> WatchableChange.of(change).stream())
                .filter(watch::awaits)
                .toList();
    }

    /** RESYNC for a watch that may have missed events up to this zxid. */
    public static Replay resync(long zxid, Watch watch) {
        return new Replay(List.of(WatchEvent.resync(zxid, watch)), watch.mode().isOneShot());
    }
}
