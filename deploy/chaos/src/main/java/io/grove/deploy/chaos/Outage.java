package io.grove.deploy.chaos;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.deploy.chaos.environment.Theme;
import java.time.Duration;
import java.util.List;

/**
 * The longest time during a fault in which no member of an intact majority acknowledged a write.
 *
 * @param theme the kind of fault; {@link Theme#MIXED} for several faults at once
 * @param majority the members that could exchange and sync log entries
 * @param length the duration of the outage
 * @param bound the longest outage that the guarantees allow for this fault
 */
record Outage(Theme theme, List<String> majority, Duration length, Duration bound) {
    /** Copies the list. */
    Outage {
        majority = List.copyOf(majority);
    }

    boolean exceedsBound() {
        return length.compareTo(bound) > 0;
    }

    String describe() {
        return "write outage of %s at %s, bound %s".formatted(seconds(length), majority, seconds(bound));
    }
}
