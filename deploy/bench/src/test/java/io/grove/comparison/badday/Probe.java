package io.grove.comparison.badday;

import java.time.Duration;

/** A kind of request whose latency is recorded. */
public enum Probe {
    SMALL_READ("small read", 50),
    LARGE_READ("large read", 200),
    WRITE("write", 50),
    NEW_WATCH("new watch", 50);

    private final String title;
    private final int intervalMs;

    Probe(String title, int intervalMs) {
        this.title = title;
        this.intervalMs = intervalMs;
    }

    String title() {
        return title;
    }

    /** The time between two requests of one session. */
    Duration interval() {
        return Duration.ofMillis(intervalMs);
    }
}
