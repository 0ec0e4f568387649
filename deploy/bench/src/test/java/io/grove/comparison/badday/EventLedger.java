package io.grove.comparison.badday;

import java.util.BitSet;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Checks one watcher's events against the {@link Changes} that it watches. A write without a result may or may not have
 * an event. Thread-safe.
 */
public final class EventLedger {
    private final Changes changes;
    private final BitSet received = new BitSet();
    private final BitSet unrepeatable = new BitSet();
    private int doubledEvents;
    private int falseEvents;

    public EventLedger(Changes changes) {
        this.changes = changes;
    }

    /** An event is false if its type does not fit the writes, or if no write to its path was sent. */
    public synchronized void add(String path, boolean hasRightType) {
        OptionalInt write = changes.sentWriteOf(path);
        if (!hasRightType || write.isEmpty()) {
            falseEvents++;
        } else if (unrepeatable.get(write.getAsInt())) {
            doubledEvents++;
        } else {
            received.set(write.getAsInt());
            unrepeatable.set(write.getAsInt());
        }
    }

    /** Lets each event arrive once more, as it may for a persistent watch when a ZooKeeper client reconnects. */
    synchronized void allowRepeats() {
        unrepeatable.clear();
    }

    public synchronized boolean hasReceived(int number) {
        return received.get(number);
    }

    /** Whether each acknowledged write has had its event. */
    public boolean isComplete() {
        return missingEvents() == 0;
    }

    private synchronized int missingEvents() {
        return changes.countAcknowledgedExcept(received);
    }

    public synchronized Map<Loss, Integer> losses() {
        return Map.of(
                Loss.MISSING_EVENT, missingEvents(), Loss.DOUBLED_EVENT, doubledEvents, Loss.FALSE_EVENT, falseEvents);
    }
}
