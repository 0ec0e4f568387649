package io.grove.deploy.chaos;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The times at which each member has acknowledged a write, as values of {@link System#nanoTime}. Thread-safe. */
final class Acknowledgements {
    private final Map<String, NavigableSet<Long>> timesByMember = new HashMap<>();

    synchronized void add(String member, long nanos) {
        times(member).add(nanos);
    }

    /** The time of a member's first acknowledgement after the given time. */
    synchronized Optional<Long> firstAfter(String member, long nanos) {
        return Optional.ofNullable(times(member).higher(nanos));
    }

    /** The longest part of an interval in which none of these members acknowledged a write. */
    synchronized Duration longestGap(Collection<String> members, long fromNanos, long toNanos) {
        NavigableSet<Long> ends = new TreeSet<>();
        members.forEach(member -> ends.addAll(times(member).subSet(fromNanos, toNanos)));
        ends.add(toNanos);
        long longest = 0;
        long previous = fromNanos;
        for (long end : ends) {
            longest = Math.max(longest, end - previous);
            previous = end;
        }
        return Duration.ofNanos(longest);
    }

    private NavigableSet<Long> times(String member) {
        return timesByMember.computeIfAbsent(member, _ -> new TreeSet<>());
    }
}
