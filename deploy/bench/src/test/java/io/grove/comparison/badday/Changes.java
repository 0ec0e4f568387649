package io.grove.comparison.badday;

import java.util.BitSet;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Numbered znodes, each of which changes once, so that the path of an event identifies its write. Remembers which
 * writes were sent and acknowledged. Thread-safe.
 */
public final class Changes {
    private static final int DIGITS = 6;
    private static final Pattern NUMBER = Pattern.compile("\\d{" + DIGITS + "}");

    private final String parent;
    private final String prefix;
    private final BitSet sent = new BitSet();
    private final BitSet acknowledged = new BitSet();

    /** The znodes are children of {@code parent}, and their paths have this length. */
    public Changes(String parent, int pathLength) {
        this.parent = parent;
        prefix = parent + "/" + "0".repeat(pathLength - parent.length() - 1 - DIGITS);
    }

    public String parent() {
        return parent;
    }

    public String path(int number) {
        String digits = Integer.toString(number);
        return prefix + "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** Must be called before the write is sent, because its event can precede its result. */
    public synchronized void markSent(int number) {
        sent.set(number);
    }

    public synchronized void markAcknowledged(int number) {
        acknowledged.set(number);
    }

    /** The number of the sent write that changes this path; empty if there is none. */
    synchronized OptionalInt sentWriteOf(String path) {
        if (!path.startsWith(prefix)
                || !NUMBER.matcher(path).region(prefix.length(), path.length()).matches()) {
            return OptionalInt.empty();
        }
        int number = Integer.parseInt(path, prefix.length(), path.length(), 10);
        return sent.get(number) ? OptionalInt.of(number) : OptionalInt.empty();
    }

    synchronized int countAcknowledgedExcept(BitSet numbers) {
        BitSet others = (BitSet) acknowledged.clone();
        others.andNot(numbers);
        return others.cardinality();
    }
}
