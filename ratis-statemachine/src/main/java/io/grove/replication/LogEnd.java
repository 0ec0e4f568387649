package io.grove.replication;

import java.util.Comparator;

/**
 * Where a member's log ends. The greater log end is the newer one: its member can win an election against the other.
 *
 * @param term Raft term of the last entry
 * @param index its index, -1 for an empty log
 * @param isBehind whether much of the log is still to be applied, as after a start, or the disk is slow. Such a member
 *     could be elected, but would not be ready to lead for a while
 */
public record LogEnd(long term, long index, boolean isBehind) implements Comparable<LogEnd> {
    private static final Comparator<LogEnd> ORDER = Comparator.comparingLong(LogEnd::term)
            .thenComparingLong(LogEnd::index)
            .thenComparing(LogEnd::isBehind, Comparator.reverseOrder());

    @Override
    public int compareTo(LogEnd other) {
        return ORDER.compare(this, other);
    }
}
