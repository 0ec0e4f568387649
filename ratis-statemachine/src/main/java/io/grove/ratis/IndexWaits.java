package io.grove.ratis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/** Translates an index of the log into a zxid that includes it, once it is applied. Thread-safe; its lock is a leaf. */
final class IndexWaits {
    /** Members repeat their questions while the apply stands still; further ones are not answered. */
    private static final int WAITS_MAX = 10_000;

    private final PriorityQueue<Wait> waits = new PriorityQueue<>(Comparator.comparingLong(Wait::index));
    private long appliedIndex = -1;
    private long appliedZxid;

    private record Wait(long index, LongConsumer then) {}

    /** Continues with the zxid, within this call or on the apply thread. */
    void await(long index, LongConsumer then) {
        long zxid;
        synchronized (this) {
            if (index > appliedIndex) {
                if (waits.size() < WAITS_MAX) {
                    waits.add(new Wait(index, then));
                }
                return;
            }
            zxid = appliedZxid;
        }
        then.accept(zxid);
    }

    /** The log is applied up to this index, which has led to this zxid. */
    void applied(long index, long zxid) {
        List<Wait> over;
        synchronized (this) {
            appliedIndex = index;
            appliedZxid = zxid;
            if (waits.isEmpty()) {
                return;
            }
            over = new ArrayList<>();
            while (!waits.isEmpty() && waits.element().index() <= index) {
                over.add(waits.remove());
            }
        }
        over.forEach(wait -> wait.then().accept(zxid));
    }
}
