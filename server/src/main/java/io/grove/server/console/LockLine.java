package io.grove.server.console;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Judges the contenders of one path in their order, as {@code grove locks} does: each by the names that its library
 * sees. So a path has several holders where libraries ignore each other.
 */
final class LockLine {
    /** Grove's clients of earlier releases see only their own one of these prefixes. */
    private static final Set<String> OF_GROVE = Set.of("lock-", "candidate-");

    /** What Grove's clients write for the sake of Curator and kazoo, whose own names begin with a random text. */
    private static final Set<String> FOR_OTHERS =
            Set.of("latch-", "__READ__", "__WRIT__", "grove__lock__", "grove__rlock__");

    private static final Map<String, String> WRITER_OF_READER = Map.of("__READ__", "__WRIT__", "__rlock__", "__lock__");

    /** What the console says of a contender. */
    enum State {
        HOLDS,
        WAITS,
        /** It waits, unless its client is of an earlier release, which the znode does not show. */
        MAY_HOLD
    }

    /** Some of the contenders so far. */
    private record Before(int count, int writers) {
        static final Before NONE = new Before(0, 0);

        Before plus(Contender contender) {
            return new Before(count + 1, contender.places() == Contender.SHARED ? writers : writers + 1);
        }

        int inTheWayOf(Contender contender) {
            return contender.places() == Contender.SHARED ? writers : count;
        }
    }

    private final Map<String, Before> byPrefix = new HashMap<>();
    private final Map<String, Before> byMarker = new HashMap<>();
    private final Set<String> kindsOfGrove = new HashSet<>();
    private Before all = Before.NONE;

    /** The state of the next contender. */
    State next(Contender contender) {
        String prefix = contender.label().prefix();
        String marker = WRITER_OF_READER.getOrDefault(
                contender.label().marker(), contender.label().marker());
        int slots = contender.places() == Contender.SHARED ? 1 : contender.places();
        Before ofMarker = byMarker.getOrDefault(marker, Before.NONE);
        Before seen = FOR_OTHERS.contains(prefix) ? all : ofMarker;
        boolean isUnsure = false;
        if (OF_GROVE.contains(prefix)) {
            seen = byPrefix.getOrDefault(prefix, Before.NONE);
            byPrefix.put(prefix, seen.plus(contender));
            // Only a client of an earlier release stays behind another kind.
            kindsOfGrove.add(prefix + slots);
            isUnsure = kindsOfGrove.size() == 1 && all.inTheWayOf(contender) > seen.inTheWayOf(contender);
        }
        byMarker.put(marker, ofMarker.plus(contender));
        all = all.plus(contender);
        if (seen.inTheWayOf(contender) >= slots) {
            return State.WAITS;
        }
        return isUnsure ? State.MAY_HOLD : State.HOLDS;
    }
}
