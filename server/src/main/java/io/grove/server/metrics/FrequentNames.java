package io.grove.server.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts requests by name in a bounded memory, so that those with the most are certainly among them: the sketch of
 * Misra and Gries. When the table is full, every name loses as many requests as the middle one has, and half of them
 * vanish. So a new name costs no search. Not thread-safe.
 */
final class FrequentNames {
    private final int namesMax;
    private final Map<Object, Count> counts = new HashMap<>();
    private long lost;

    private static final class Count {
        private long requests;
        private long writes;
        private long bytes;
    }

    /**
     * What is known of one name.
     *
     * @param requests its requests, never fewer than were added
     * @param writes how many of them are writes, without what was lost
     * @param bytes their size, without what was lost
     * @param excess how many of the requests it may not have made
     */
    record Entry(long requests, long writes, long bytes, long excess) {}

    FrequentNames(int namesMax) {
        this.namesMax = namesMax;
    }

    /** Adds requests of a name, and their size. */
    void add(Object name, long requests, boolean isWrite, long bytes) {
        Count count = counts.get(name);
        if (count == null) {
            if (counts.size() >= namesMax) {
                makeRoom();
            }
            count = new Count();
            counts.put(name, count);
        }
        count.requests += requests;
        count.writes += isWrite ? requests : 0;
        count.bytes += bytes;
    }

    private void makeRoom() {
        long[] sorted = counts.values().stream()
                .mapToLong(count -> count.requests)
                .sorted()
                .toArray();
        long middle = sorted[sorted.length / 2];
        lost += middle;
        counts.values().removeIf(count -> count.requests <= middle);
        counts.values().forEach(count -> count.requests -= middle);
    }

    /** How many requests each name may have lost. */
    long lost() {
        return lost;
    }

    Set<Object> names() {
        return counts.keySet();
    }

    Entry of(Object name) {
        Count count = counts.getOrDefault(name, new Count());
        return new Entry(count.requests + lost, count.writes, count.bytes, lost);
    }
}
