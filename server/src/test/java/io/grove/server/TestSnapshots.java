package io.grove.server;

/** Takes snapshots at exact points. A member's own schedule depends on timing. */
public final class TestSnapshots {
    private TestSnapshots() {}

    /** Returns once the member has written a snapshot of its current state. */
    public static void take(GroveServer member) {
        member.log().takeSnapshot().join();
    }
}
