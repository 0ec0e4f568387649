package io.grove.comparison.badday;

/** The well-behaved clients of a {@link ClientDay} that share a row of the table. */
public enum ClientGroup {
    CURATOR("Curator"),
    /** Grove's Java client, which is compared with Curator on ZooKeeper. */
    NATIVE("native"),
    /** The many watchers of a case, and the writer that triggers their watches. */
    CROWD("crowd");

    private final String title;

    ClientGroup(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    ClientGroup onZooKeeper() {
        return this == NATIVE ? CURATOR : this;
    }
}
