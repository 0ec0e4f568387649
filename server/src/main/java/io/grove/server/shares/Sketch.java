package io.grove.server.shares;

import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * A count sketch: a summary of fixed size of a set, from which two members estimate how many bytes their sets have in
 * common. An item's hash selects a counter and a sign, and the item adds the square root of its size. In the inner
 * product of two sketches, a common item therefore contributes its size, and the other items cancel out. The estimate
 * is exact for equal sets; otherwise its standard error is about 3% of their size.
 *
 * @param bytes the total size of the items
 * @param counters empty if there are no items
 */
public record Sketch(long bytes, List<Integer> counters) {
    /** The sketch of an empty set. */
    public static final Sketch EMPTY = new Sketch(0, List.of());

    // Members compare their counters, so the number of counters and the hash function must never change.
    private static final int COUNTER_BITS = 10;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    public Sketch {
        counters = List.copyOf(counters);
    }

    /** The estimated size of the items that both sets have. */
    long commonBytes(Sketch other) {
        double product = counters.size() == other.counters.size() ? product(other) : 0;
        if (product <= 0) {
            return 0;
        }
        double scale = Math.sqrt(bytes / product(this) * other.bytes / other.product(other));
        return Math.min(Math.round(product * scale), Math.min(bytes, other.bytes));
    }

    private double product(Sketch other) {
        return IntStream.range(0, counters.size())
                .mapToDouble(i -> (double) counters.get(i) * other.counters.get(i))
                .sum();
    }

    /** Follows a changing set. Thread-safe. */
    public static final class Builder {
        private final AtomicIntegerArray counters = new AtomicIntegerArray(1 << COUNTER_BITS);
        private final AtomicLong bytes = new AtomicLong();

        /**
         * Records a change in an item's size, which is 0 while the item is not in the set.
         *
         * @param hash must be the same on all members
         */
        public void resized(int hash, int oldBytes, int newBytes) {
            if (oldBytes != newBytes) {
                long mixed = hash * GOLDEN_RATIO;
                mixed = (mixed ^ (mixed >>> Integer.SIZE)) * GOLDEN_RATIO;
                int change = (int) Math.sqrt(newBytes) - (int) Math.sqrt(oldBytes);
                int counter = (int) ((mixed << 1) >>> (Long.SIZE - COUNTER_BITS));
                counters.addAndGet(counter, mixed < 0 ? -change : change);
                bytes.addAndGet((long) newBytes - oldBytes);
            }
        }

        /** The sketch of the current set. */
        public Sketch build() {
            long total = bytes.get();
            IntStream values = IntStream.range(0, counters.length()).map(counters::get);
            return total == 0 ? EMPTY : new Sketch(total, values.boxed().toList());
        }
    }
}
