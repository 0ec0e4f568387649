package io.grove.ratis;

import io.grove.ratis.folder.RatisSettings;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.Timestamp;

/** Says when the next snapshot is due. Only the member's chores ask; any thread may report. */
final class SnapshotSchedule {
    /** Delay after a failure, whose usual cause is a full disk. */
    private static final long RETRY_MS = 30_000;

    /**
     * The limits on the log count once for each part of the state of this size. With fixed limits a member with a large
     * state would write snapshots without a pause, and the work for a growing tree would be quadratic.
     */
    private static final long STATE_BYTES_PER_LIMIT = 1L << 30;

    private final RatisSettings.Snapshots settings;
    /** Members take turns, so that a snapshot never slows down a majority at once. */
    private final long phaseEntries;

    /** Members have no common count of bytes or time, so their limits differ instead, by up to a quarter. */
    private final double limitShare;

    private final IdleSnapshotTrigger idleTrigger;
    private final AtomicLong bytesSinceCapture = new AtomicLong();
    private volatile Timestamp lastAttempt = Timestamp.currentTime();
    private volatile boolean hasFailed;

    SnapshotSchedule(RatisSettings settings) {
        this(
                settings.storage().snapshots(),
                settings.members().indexOf(settings.selfMember()),
                settings.members().size());
    }

    /** For the member at this place in the member list, from 0. */
    SnapshotSchedule(RatisSettings.Snapshots settings, int place, int members) {
        this.settings = settings;
        this.phaseEntries = settings.everyEntries() / members * place;
        this.limitShare = 1 - place / (4.0 * members);
        this.idleTrigger = new IdleSnapshotTrigger(place);
    }

    /** Counts an applied log entry. */
    void applied(int entryBytes) {
        bytesSinceCapture.addAndGet(entryBytes);
    }

    /** A snapshot has all entries that were applied so far. */
    void captured() {
        bytesSinceCapture.set(0);
    }

    long bytesSinceCapture() {
        return bytesSinceCapture.get();
    }

    void attempted() {
        lastAttempt = Timestamp.currentTime();
    }

    void setFailed(boolean failed) {
        hasFailed = failed;
    }

    /** Whether the last attempt has failed too recently for another one. */
    boolean isPaused() {
        return hasFailed && lastAttempt.elapsedTimeMs() < RETRY_MS;
    }

    /** Whether enough has happened since the snapshot at the index {@code latest}. */
    boolean isDue(long latest, long appliedIndex, long znodeCount, long stateBytes) {
        long times = 1 + stateBytes / STATE_BYTES_PER_LIMIT;
        return idleTrigger.isSnapshotDue(Timestamp.currentTimeNanos(), bytesSinceCapture.get(), znodeCount)
                || turn(appliedIndex / times) > turn(latest / times)
                || bytesSinceCapture.get() >= limitShare * settings.everyBytes() * times
                || (appliedIndex > latest && lastAttempt.elapsedTimeMs() >= settings.everyMs() * limitShare);
    }

    private long turn(long index) {
        return (index + phaseEntries) / settings.everyEntries();
    }
}
