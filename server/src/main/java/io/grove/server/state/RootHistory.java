package io.grove.server.state;

import io.grove.command.Change;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.collection.Timeline;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.history.Deletions;
import io.grove.server.history.KeptState;
import io.grove.server.shares.Owner;
import io.grove.server.time.Ticker;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The newest states, one for each zxid, for historical reads, and so that all pages of a result come from one state.
 * States share unchanged parts, so each costs only what was replaced since.
 *
 * <p>The number of states and their estimated size are limited. A state from which pages are still being read can be
 * {@linkplain Pins pinned}: then it is kept for longer.
 *
 * <p>Thread-safe; no other lock is taken under its lock.
 */
public final class RootHistory {
    /** Cost of a command besides its data: the copied paths of the session table. */
    private static final long COMMAND_BYTES = 1_024;

    /** Cost of a change besides its data: the copied path from the root to the znode. */
    private static final long CHANGE_BYTES = 2_048;

    /** The cost of each level of a deep path. */
    private static final long LEVEL_BYTES = 384;

    /** Pinned states may cost this many times as much as the others, but not more. */
    private static final int PINNED_FACTOR = 8;

    private final Ticker ticker;
    private final int statesMax;
    private final long bytesMax;

    /** The size limit for the current state and the older states that paged reads retain, together. */
    private final long withOldBytesMax;

    private final Timeline<Kept> states = new Timeline<>();
    private final Pins pins;
    private final Deletions deletions = new Deletions();

    /**
     * The total bytes that commands have overwritten or deleted since startup, including in states that are no longer
     * kept.
     */
    private long replacedBytes;

    /**
     * A retained state.
     *
     * @param state the state
     * @param replacedBytes the total bytes that commands had overwritten or deleted up to this state
     */
    private record Kept(MachineState state, long replacedBytes) {}

    /** A history with the state before the first command. */
    public RootHistory(Ticker ticker, GroveConfig config) {
        this.ticker = ticker;
        statesMax = config.get(Settings.HISTORY_STATES_MAX);
        bytesMax = config.get(Settings.HISTORY_STATES_BYTES_MAX);
        withOldBytesMax = config.get(Settings.STATE_BYTES_MAX) * 3 / 2;
        pins = new Pins(config.get(Settings.PINS_MAX), config.get(Settings.PIN_TIME));
        reset(MachineState.EMPTY);
    }

    /** Adds the state after a command; zxids come in order. */
    synchronized void record(Applied applied) {
        replacedBytes += replacedBytes(applied);
        pins.dropBefore(replacedBytes - pinnedBytesMax(applied.next()));
        states.add(applied.next().zxid(), new Kept(applied.next(), replacedBytes));
        while (states.size() > statesMax || (bytes() > bytesMax && states.size() > 1)) {
            states.removeFirst();
        }
        recordDeletions(applied);
    }

    private void recordDeletions(Applied applied) {
        deletions.record(applied.next().zxid(), applied.changes());
        if (!deletions.isEmpty()) {
            deletions.forgetUpTo(Math.min(oldestZxid(), pins.oldestZxid()));
        }
    }

    /**
     * The memory budget for pinned states: what the current state leaves free, but at least the budget for recent
     * states.
     */
    private long pinnedBytesMax(MachineState current) {
        long free = withOldBytesMax - current.footprint().bytes();
        return Math.max(bytesMax, Math.min(free, PINNED_FACTOR * bytesMax));
    }

    private static long replacedBytes(Applied applied) {
        long replaced = COMMAND_BYTES + applied.releasedBytes();
        ZnodePath withoutEvent = applied.changedWithoutEvent();
        if (withoutEvent != null) {
            replaced += copiedBytes(withoutEvent);
        }
        for (int i = 0; i < applied.changes().size(); i++) {
            Change change = applied.changes().get(i);
            replaced += copiedBytes(change.path());
            if (change instanceof Change.NodeDeleted) {
                // Also count the path, which is stored with the deleted znode's last ACL.
                replaced += (long) Character.BYTES * change.path().length();
            }
        }
        return replaced;
    }

    private static long copiedBytes(ZnodePath path) {
        return Math.max(CHANGE_BYTES, LEVEL_BYTES * path.depth());
    }

    /** Keeps only this state, which is the current one or replaces it. */
    synchronized void reset(MachineState state) {
        states.clear();
        pins.clear();
        deletions.reset(state.zxid());
        states.add(state.zxid(), new Kept(state, replacedBytes));
    }

    /** The state at a zxid, or null if it is no longer kept or does not exist yet. */
    public synchronized @Nullable MachineState at(long zxid) {
        Kept kept = states.at(zxid);
        return kept == null ? pins.at(zxid) : kept.state();
    }

    /**
     * The state at a zxid as a view for clients, whose access to it also depends on the current state; null if it is
     * not retained.
     */
    public synchronized @Nullable KeptState view(long zxid) {
        MachineState state = at(zxid);
        return state == null || !deletions.covers(state) ? null : view(state);
    }

    private KeptState view(MachineState state) {
        return deletions.view(state, states.value(states.size() - 1).state());
    }

    /** All states that are kept, apart from pinned ones; oldest first. */
    public synchronized List<KeptState> all() {
        return IntStream.range(0, states.size())
                .mapToObj(index -> view(states.value(index).state()))
                .toList();
    }

    /** Zxid of the oldest state that is kept, apart from pinned ones. */
    public synchronized long oldestZxid() {
        return states.time(0);
    }

    /** A client has read the first page of several, so the state is pinned. */
    public void pin(Owner owner, MachineState state) {
        read(owner, state, Pins.Step.FIRST);
    }

    /** A client has read another page, and more follow. */
    public void readOn(Owner owner, MachineState state) {
        read(owner, state, Pins.Step.NEXT);
    }

    /** A client has read the last page of several. */
    public void readAll(Owner owner, MachineState state) {
        read(owner, state, Pins.Step.LAST);
    }

    private synchronized void read(Owner owner, MachineState state, Pins.Step step) {
        pins.read(owner, state, step, ticker.nanos(), replacedBytesBefore(state.zxid()));
    }

    private long replacedBytesBefore(long zxid) {
        int index = states.positionFrom(zxid);
        return index == states.size() ? replacedBytes : states.value(index).replacedBytes();
    }

    /** Removes expired pins. Must be called periodically. */
    public synchronized void dropOldPins() {
        pins.dropExpired(ticker.nanos());
    }

    /** Number of states that are kept, apart from pinned ones. */
    public synchronized int size() {
        return states.size();
    }

    /** Estimated size in bytes. */
    public synchronized long bytes() {
        return replacedBytes - states.value(0).replacedBytes();
    }

    /** Number of pinned states. */
    public synchronized int pinCount() {
        return pins.size();
    }
}
