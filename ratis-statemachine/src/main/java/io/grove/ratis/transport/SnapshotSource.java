package io.grove.ratis.transport;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.SnapshotInfo;

/** The storage of a state machine, if it can write a snapshot in the place of damaged files. Thread-safe. */
public interface SnapshotSource {
    /** Begins a snapshot, or joins the one in progress; completes with its index when it is published. */
    CompletableFuture<Long> request();

    /** Reports a snapshot whose file is not what was written. A new one follows in the background. */
    void replace(SnapshotInfo damaged, String reason);

    /** Whether this snapshot was reported. */
    boolean isDamaged(SnapshotInfo snapshot);
}
