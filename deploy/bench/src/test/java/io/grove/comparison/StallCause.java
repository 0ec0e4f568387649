package io.grove.comparison;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * What happened while a request was slow. The causes are ordered from the most to the least specific, and a request is
 * attributed to the first that coincides with it.
 */
enum StallCause {
    MEMBER_PAUSE("GC pause of a member"),
    CLIENT_PAUSE("GC pause of the client"),
    SNAPSHOT("snapshot"),
    LOG_FILE("new or extended log file"),
    COMPILER("JIT compiler"),
    STEAL("CPU steal time"),
    BUSY("no idle CPU"),
    UNKNOWN("unknown");

    private final String label;

    StallCause(String label) {
        this.label = label;
    }

    /** The cause of a slow request, given the periods in which each cause was observed. */
    static StallCause of(Interval request, Map<StallCause, List<Interval>> observed) {
        return Arrays.stream(values())
                .filter(cause ->
                        observed.getOrDefault(cause, List.of()).stream().anyMatch(request::overlaps))
                .findFirst()
                .orElse(UNKNOWN);
    }

    String label() {
        return label;
    }
}
