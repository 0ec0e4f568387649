package io.grove.server.state;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.collection.Timeline;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.past.Deletions;
import io.grove.server.past.KeptState;
import io.grove.server.time.Ticker;
import io.grove.tree.ZnodePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The newest states, one for each zxid, for reads of past states, and so that all pages of an answer come from one
 * state. States share unchanged parts, so each costs only what was replaced since.
 *
 * <p>The number of states and their estimated size are limited. A state from which pages are still being read can be
 * {@linkplain #pin pinned}: then it is kept for longer. The number of pins is limited, too: when all are in use, a new
 * reader is refused, so that the current ones can continue.
 *
 * <p>Thread-safe; its lock is a leaf.
 */
public final class RootHistory {
    /** Cost of a command besides its data: the copied paths of the session table. */
    private static final long COMMAND_BYTES = 1_024;

    /** Cost of a change besides its data: the copied path from the root to the znode. */
    private static final long CHANGE_BYTES = 2_048;

    /** The same for each level of a deep path. */
    private static final long LEVEL_BYTES = 384;

    /** Pinned states may cost this many times as much as the others, but not more. */
    private static final int PINNED_FACTOR = 8;

    private final Ticker ticker;
    private final int statesMax;
    private final long bytesMax;

    /** Limit of the current state and the pinned ones together. */
    private final long withOldBytesMax;

    private final int pinsMax;
    private final long pinMs;
    private final Timeline<Kept> states = new Timeline<>();
    private final Map<Long, Pin> pins = new HashMap<>();
    private final Deletions deletions = new Deletions();

    /** Bytes replaced in all states since the start, including those that are no longer kept. */
    private long replacedBytes;

    /**
     * A state.
     *
     * @param state the state
     * @param replacedBytes bytes replaced since the start, before this state
     */
    private record Kept(MachineState state, long replacedBytes) {}

    /**
     * A pinned state.
     *
     * @param state the state
     * @param readers number of readers that have begun and not finished, as far as is known
     * @param usedNanos time of the last use
     * @param replacedBytes bytes replaced since the start, before this state
     */
    private record Pin(MachineState state, int readers, long usedNanos, long replacedBytes) {}

    /** A history with the state before the first command. */
    public RootHistory(Ticker ticker, GroveConfig config) {
        this.ticker = ticker;
        statesMax = config.get(Settings.HISTORY_STATES_MAX);
        bytesMax = config.get(Settings.HISTORY_STATES_BYTES_MAX);
        withOldBytesMax = config.get(Settings.STATE_BYTES_MAX) * 3 / 2;
        pinsMax = config.get(Settings.PINS_MAX);
        pinMs = config.get(Settings.PIN_TIME);
        reset(MachineState.EMPTY);
    }

    /** Adds the state after a command; zxids come in order. */
    synchronized void record(Applied applied) {
        replacedBytes += replacedBytes(applied);
        long pinnedBytesMax = pinnedBytesMax(applied.next());
        pins.values().removeIf(pin -> replacedBytes - pin.replacedBytes() > pinnedBytesMax);
        states.add(applied.next().zxid(), new Kept(applied.next(), replacedBytes));
        while (states.size() > statesMax || (bytes() > bytesMax && states.size() > 1)) {
            states.removeFirst();
        }
        recordDeletions(applied);
    }

    private void recordDeletions(Applied applied) {
        deletions.record(applied.next().zxid(), applied.changes());
        if (!deletions.isEmpty()) {
            deletions.forgetUpTo(pins.keySet().stream().reduce(oldestZxid(), Math::min));
        }
    }

    /** What old states may cost: the room that the current one leaves, but at least that of the recent ones. */
    private long pinnedBytesMax(MachineState current) {
        long free = withOldBytesMax - current.footprint().bytes();
        return Math.max(bytesMax, Math.min(free, PINNED_FACTOR * bytesMax));
    }

    private static long replacedBytes(Applied applied) {
        long replaced = COMMAND_BYTES + applied.releasedBytes();
        if (applied.envelope().command() instanceof Command.SetAcl setAcl) {
            replaced += copiedBytes(setAcl.path());
        }
        for (Change change : applied.changes()) {
            replaced += copiedBytes(change.path());
            if (change instanceof Change.NodeDeleted) {
                // The record of deletions keeps the whole path.
                replaced += (long) Character.BYTES * change.path().value().length();
            }
        }
        return replaced;
    }

    private static long copiedBytes(ZnodePath path) {
        return Math.max(CHANGE_BYTES, LEVEL_BYTES * path.depth());
    }

    /** The state was replaced; earlier ones are unknown. */
    synchronized void reset(MachineState state) {
        states.clear();
        pins.clear();
        deletions.forgetUpTo(Long.MAX_VALUE);
        states.add(state.zxid(), new Kept(state, replacedBytes));
    }

    /** The state at a zxid, or null if it is no longer kept or does not exist yet. */
    public synchronized @Nullable MachineState at(long zxid) {
        Kept kept = states.at(zxid);
        if (kept != null) {
            return kept.state();
        }
        Pin pin = pins.get(zxid);
        return pin == null ? null : pin.state();
    }

    /** The same state for a client, whose access to it also depends on the present. */
    public synchronized @Nullable KeptState view(long zxid) {
        MachineState state = at(zxid);
        return state == null ? null : view(state);
    }

    private KeptState view(MachineState state) {
        return deletions.view(state, states.value(states.size() - 1).state());
    }

    /** All states that are kept, apart from pinned ones; oldest first. */
    public synchronized List<KeptState> all() {
        return IntStream.range(0, states.size())
                .mapToObj(place -> view(states.value(place).state()))
                .toList();
    }

    /** Zxid of the oldest state that is kept, apart from pinned ones. */
    public synchronized long oldestZxid() {
        return states.time(0);
    }

    /** Pins a state for a new reader; returns false when there are too many pins. */
    public synchronized boolean pin(MachineState state) {
        dropOldPins();
        boolean hasRoom = pins.containsKey(state.zxid()) || pins.size() < pinsMax || dropUnread();
        if (hasRoom) {
            use(state, 1);
        }
        return hasRoom;
    }

    /** A reader requests its next page, so the pin is extended. */
    public synchronized void readOn(MachineState state) {
        if (pins.containsKey(state.zxid())) {
            use(state, 0);
        } else {
            // The state is still among the newest, but its pin has expired: pin it again if possible.
            pin(state);
        }
    }

    /**
     * A reader has received its last page. The pin remains for a repeated request, until it is needed for another
     * state.
     */
    public synchronized void readAll(MachineState state) {
        if (pins.containsKey(state.zxid())) {
            use(state, -1);
        }
    }

    private void use(MachineState state, int moreReaders) {
        Pin pinned = pins.get(state.zxid());
        long before = pinned == null ? replacedBytesBefore(state.zxid()) : pinned.replacedBytes();
        int readers = Math.max(0, (pinned == null ? 0 : pinned.readers()) + moreReaders);
        pins.put(state.zxid(), new Pin(state, readers, ticker.nanos(), before));
    }

    /** Removes the least recently used pin without readers; returns false if there is none. */
    private boolean dropUnread() {
        Optional<Long> unread = pins.entrySet().stream()
                .filter(entry -> entry.getValue().readers() == 0)
                .min(Comparator.comparingLong(entry -> entry.getValue().usedNanos()))
                .map(Map.Entry::getKey);
        unread.ifPresent(pins::remove);
        return unread.isPresent();
    }

    private long replacedBytesBefore(long zxid) {
        int place = states.placeFrom(zxid);
        return place == states.size() ? replacedBytes : states.value(place).replacedBytes();
    }

    /** Removes expired pins. Must be called periodically. */
    public synchronized void dropOldPins() {
        long now = ticker.nanos();
        long pinNanos = TimeUnit.MILLISECONDS.toNanos(pinMs);
        for (Iterator<Pin> all = pins.values().iterator(); all.hasNext(); ) {
            if (now - all.next().usedNanos() > pinNanos) {
                all.remove();
            }
        }
    }

    /** Number of states that are kept, apart from pinned ones. */
    public synchronized int size() {
        return states.size();
    }

    /** Estimated size in bytes. */
    public synchronized long bytes() {
        return replacedBytes - states.value(0).replacedBytes();
    }

    /** Number of pins. */
    public synchronized int pinCount() {
        return pins.size();
    }
}
