package io.grove.server.state;

import io.grove.command.Change;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.replication.AppliedListener;
import io.grove.server.time.Ticker;
import io.grove.server.watch.ChangeHistory;
import io.grove.server.watch.EventBatch;
import io.grove.server.watch.Replay;
import io.grove.server.watch.ReplayBudget;
import io.grove.server.watch.ReplayRateLimiter;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchMatcher;
import io.grove.server.watch.WatchSink;
import io.grove.server.watch.WatchTable;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of this member, and the lock that puts changes, events and responses in one order.
 *
 * <p><b>Why one lock.</b> A client must see an event before any response that reflects its change
 * (EVENT_BEFORE_VISIBLE_READ), must miss no change between reading a znode and watching it (NO_MISSED_EVENT), and must
 * see its own writes and reads in one order (SESSION_FIFO, READ_YOUR_WRITES). Each of these concerns the same moment,
 * when a command becomes visible. So there is one lock for that moment, the <em>state lock</em>, which guards
 * everything that takes part in it: the watch table, the history, the registry of connections, the sessions' request
 * queues and the writes that wait for their apply. All steps under the lock are short: enqueue, look up, pass on.
 *
 * <p><b>Apply.</b> The apply thread takes the lock for each command and does, in this order,
 *
 * <ol>
 *   <li>matches the watches and adds the events to the outboxes,
 *   <li>publishes the new state (the root), and keeps it for historical reads,
 *   <li>completes the requests that waited for the command: its client's response, the reads queued behind it,
 *       connections whose session it closed; then the requests that waited for its zxid.
 * </ol>
 *
 * So when a reader sees the new root, the events are already in the outboxes. The lock is released between commands, so
 * that a large batch does not block other threads for long.
 *
 * <p><b>Read.</b> The root is immutable and published through a volatile field, so most reads take no lock. Such a read
 * may be overtaken: it takes a root, a later command adds an event to the reader's outbox, and the response, which is
 * older than the event, comes after it. The outbox rejects this response (OUTBOX_ZXID_ORDER), and the read is repeated
 * {@linkplain #locked under the lock}, where nothing can overtake it. Reading a znode and registering a watch is always
 * one step under the lock.
 *
 * <p><b>Restored.</b> When a snapshot or a step of a migration replaces the state, the changes in between are unknown:
 * the history restarts, and every watch gets RESYNC, before the new root is visible.
 *
 * <p><b>Order of locks.</b> First the state lock, then the leaves: an outbox, the batcher's queue, the expirer. Code
 * that holds a leaf never takes the state lock.
 */
public final class LocalState implements AppliedListener {
    private final ReentrantLock lock = new ReentrantLock();
    private volatile MachineState current = MachineState.EMPTY;

    // The lock guards the following fields.
    private final WatchTable watches;
    private final WatchMatcher matcher;
    private final ChangeHistory history;
    private final RootHistory roots;
    private final ReplayRateLimiter replayLimiter;
    private final List<AppliedObserver> observers = new ArrayList<>();
    private final PriorityQueue<ZxidWait> waits = new PriorityQueue<>();
    private long waitsCount;
    private int lastReceivers;

    /** An empty state. {@code eventBytesMax} limits the events of one command; see {@link WatchMatcher}. */
    public LocalState(WatchTable watches, ChangeHistory history, RootHistory roots, Ticker ticker, long eventBytesMax) {
        this.replayLimiter = new ReplayRateLimiter(ticker);
        this.watches = watches;
        this.matcher = new WatchMatcher(watches, eventBytesMax);
        this.history = history;
        this.roots = roots;
    }

    /** Adds an observer, which is called after the earlier ones. */
    public void observe(AppliedObserver observer) {
        locked(() -> observers.add(observer));
    }

    /** The state after the last applied command. Lock-free. */
    public MachineState current() {
        return current;
    }

    /** The states that are kept, the current one among them. */
    public RootHistory roots() {
        return roots;
    }

    /** The number of streams that received events of the last command. Needs the lock. */
    public int lastReceivers() {
        return lastReceivers;
    }

    /** The recent changes. */
    public ChangeHistory history() {
        return history;
    }

    @Override
    public void applied(Applied command) {
        lock.lock();
        try {
            applyOne(command);
        } finally {
            lock.unlock();
        }
    }

    private void applyOne(Applied applied) {
        MachineState next = applied.next();
        assert next.zxid() > current.zxid() : "ZXID_MONOTONIC: " + next.zxid() + " was applied after " + current.zxid();
        List<Change> changes = applied.changes().isEmpty() ? aclChange(applied) : applied.changes();
        if (applied.isMove()) {
            forget(next);
        } else {
            roots.record(applied);
            reportPolicyChange(next);
        }
        history.follow(next.access(), current.zxid());
        lastReceivers = 0;
        if (!changes.isEmpty()) {
            history.record(next.zxid(), changes);
            Map<WatchSink, List<WatchEvent>> events = matcher.match(next, changes);
            lastReceivers = events.size();
            if (lastReceivers > 0) {
                EventBatch.deliver(next.zxid(), events);
            }
        }
        current = next;
        for (AppliedObserver observer : observers) {
            observer.applied(applied);
        }
        runWaits(next);
    }

    /** RESYNC precedes the command's events, so that a client that has received those cannot resume past it. */
    private void reportPolicyChange(MachineState next) {
        if (next.access().version() != current.access().version()) {
            EventBatch.deliver(next.zxid(), matcher.resyncAffected(current, next));
        }
    }

    /** Sends RESYNC to the recursive watches of a sink whose caller has other identities now. Needs the lock. */
    public void callerChanged(WatchSink sink) {
        assert lock.isHeldByCurrentThread();
        List<WatchEvent> events = matcher.resyncRecursive(current.zxid(), sink, _ -> true);
        if (!events.isEmpty()) {
            EventBatch.deliver(current.zxid(), Map.of(sink, events));
        }
    }

    private List<Change> aclChange(Applied applied) {
        ZnodePath path = applied.changedWithoutEvent();
        Znode before = path == null ? null : current.tree().find(path);
        Znode after = path == null ? null : applied.next().tree().find(path);
        return path == null || before == null || after == null || before.acl().equals(after.acl())
                ? List.of()
                : List.of(new Change.AclChanged(path, after.acl(), before.acl()));
    }

    @Override
    public void restored(MachineState state) {
        computeLocked(() -> List.copyOf(observers)).forEach(observer -> observer.prepare(state));
        locked(() -> {
            forget(state);
            current = state;
            for (AppliedObserver observer : observers) {
                observer.restored(state);
            }
            runWaits(state);
        });
    }

    /** Resets the histories and resyncs all watches, because the changes that led to this state are unknown. */
    private void forget(MachineState state) {
        history.follow(state.access(), state.zxid());
        history.reset(state.zxid());
        EventBatch.deliver(state.zxid(), matcher.resyncAll(state.zxid()));
        roots.reset(state);
    }

    /** Drops the states before the current one, also the pinned ones. Needs the lock. */
    public void forgetEarlierStates() {
        assert lock.isHeldByCurrentThread();
        roots.reset(current);
    }

    private void runWaits(MachineState state) {
        for (ZxidWait wait = waits.peek(); wait != null && wait.zxid() <= state.zxid(); wait = waits.peek()) {
            waits.remove();
            wait.run(state);
        }
    }

    /** Runs something short under the state lock. May be nested. */
    public void locked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }

    /** Runs something short under the state lock if no thread holds it, not even this one; returns whether it ran. */
    public boolean tryLocked(Runnable step) {
        if (lock.isHeldByCurrentThread() || !lock.tryLock()) {
            return false;
        }
        try {
            step.run();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Computes a value under the state lock, which must be quick. May be nested. */
    public <T extends @Nullable Object> T computeLocked(Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Continues under the state lock once the state has reached a zxid, immediately if it already has. Needs the lock.
     * The caller has to limit the time.
     *
     * @return a handle for {@link #giveUp}, when the caller stops waiting
     */
    public ZxidWait await(long zxid, Consumer<MachineState> then) {
        assert lock.isHeldByCurrentThread();
        ZxidWait wait = new ZxidWait(zxid, waitsCount++, then);
        if (zxid <= current.zxid()) {
            then.accept(current);
        } else {
            waits.add(wait);
        }
        return wait;
    }

    /** Cancels a wait. Needs the lock. Harmless when the wait is over. */
    public void giveUp(ZxidWait wait) {
        assert lock.isHeldByCurrentThread();
        waits.remove(wait);
    }

    /**
     * Registers a watch that resumes from a zxid, unless a missed event ends the watch or more remain; see
     * {@link ChangeHistory#replay}. Needs the lock; the caller must deliver the missed events before it releases the
     * lock.
     *
     * @return the missed events
     */
    public Replay resume(WatchSink sink, Watch watch, long fromZxid, int eventsMax) {
        assert lock.isHeldByCurrentThread();
        return register(
                sink,
                watch,
                history.replay(sink, watch, fromZxid, current.zxid(), current.accessOf(sink.caller()), eventsMax));
    }

    /** Registers a watch that may have missed events, without searching the history. Needs the lock. */
    public Replay resync(WatchSink sink, Watch watch) {
        assert lock.isHeldByCurrentThread();
        return register(sink, watch, ChangeHistory.resync(current.zxid(), watch));
    }

    private Replay register(WatchSink sink, Watch watch, Replay missed) {
        if (!missed.isOver() && !missed.hasMore()) {
            watches.add(sink, watch);
        }
        return missed;
    }

    /** A budget for a new stream's history searches. Needs the lock. */
    public ReplayBudget replayBudget() {
        assert lock.isHeldByCurrentThread();
        return new ReplayBudget(history, replayLimiter, ReplayBudget.CHANGES_MAX);
    }

    /** The watches. Needs the lock. */
    public WatchTable watches() {
        assert lock.isHeldByCurrentThread();
        return watches;
    }
}
