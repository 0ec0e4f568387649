package io.grove.comparison.badday;

import java.util.List;
import java.util.Locale;

/** The kinds of faults, each with the severities that are swept. */
public enum FaultKind {
    /** Each sync takes this many milliseconds. */
    SYNC("slow syncs", 10, 100, 300, 1_000, 2_200, 5_000),
    /** Like {@link #SYNC}, while the other members' syncs take 100 ms, and a client writes 500 times a second. */
    LOAD("sustained load on unequal disks", 300, 600),

    /** No sync completes for this many milliseconds. */
    STALL("disk stalls", 1_000, 3_000, 9_000, 30_000),
    /** The process is stopped with SIGSTOP for this many milliseconds. */
    PAUSE("process pauses", 1_000, 3_000, 9_000, 30_000),
    /** A round trip to another member takes this many milliseconds. */
    RTT("long round trips", 50, 150, 300, 500),
    /** This percentage of the packets between members is lost, in each direction. */
    LOSS("packet loss", 1, 5, 20),
    /** The links between members carry this many megabits per second, and have a long queue. */
    LINK("slow links with a long queue", 1, 8);

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Integer> severities;

    FaultKind(String title, Integer... severities) {
        this.title = title;
        this.severities = List.of(severities);
    }

    public String title() {
        return title;
    }

    List<Integer> severities() {
        return severities;
    }

    /** Whether the severity is the fault's length. Other faults last as long as the case is observed. */
    public boolean endsByItself() {
        return this == STALL || this == PAUSE;
    }

    /** The part of a case's name for this severity, such as {@code sync-300ms}. */
    String label(int severity) {
        String amount = switch (this) {
            case SYNC, LOAD, STALL, PAUSE, RTT -> severity % 1_000 == 0 ? severity / 1_000 + "s" : severity + "ms";
            case LOSS -> severity + "pct";
            case LINK -> severity + "mbit";
        };
        return name().toLowerCase(Locale.ROOT) + "-" + amount;
    }
}
