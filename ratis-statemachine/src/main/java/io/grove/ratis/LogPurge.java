package io.grove.ratis;

import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.RatisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** Decides up to which index Ratis may purge the log: not beyond the newest snapshot, nor what a follower needs. */
final class LogPurge {
    private final RatisSettings.Log logSettings;
    private final long freeBytesMin;
    private final HistoryDirectory history;

    /**
     * For each follower that is being sent a snapshot, or the entries after it, the last log index that it no longer
     * needs.
     */
    private final Map<RaftPeerId, Long> sentUpTo = new ConcurrentHashMap<>();

    private volatile @Nullable Path logDirectory;

    /** The snapshot index last reported to Ratis. It must not decrease, or Ratis stops the member. */
    private volatile long knownToRatis = RaftLog.INVALID_LOG_INDEX;

    /** The log before this index is purged even if a follower needs it. */
    private volatile long purgedBefore;

    LogPurge(RatisSettings.Storage storage, HistoryDirectory history) {
        this.history = history;
        this.logSettings = storage.log();
        this.freeBytesMin = storage.disk().freeBytesMin();
    }

    void open(Path log) {
        logDirectory = log;
    }

    void snapshotLoaded(long index) {
        knownToRatis = index;
    }

    /** Keeps the log after this index, because it will be sent to the follower. */
    void keepLogFor(RaftPeerId follower, long index) {
        // The entry at the index is kept too, because the next append request must name its term.
        sentUpTo.put(follower, index - 1);
    }

    void releaseLogOf(RaftPeerId follower) {
        sentUpTo.remove(follower);
    }

    /** Makes the next purge remove all log files before this index that a snapshot covers. */
    void purgeBefore(long index) {
        // After a restart, Ratis knows the snapshot's index, and must not be given a lower one.
        purgedBefore = Math.max(index, knownToRatis + 1);
    }

    /** The purge index to report to Ratis, given the newest snapshot's index; negative if nothing may be purged. */
    long purgeableIndex(long index) throws IOException {
        Path log = logDirectory;
        long purgeable =
                log == null || index < 0 ? index : LogFiles.purgeable(log, index, neededFrom(log), logSettings);
        // Stays below the snapshot index unless a purge is forced. A log file that ends at that index may be open now
        // but closed when Ratis purges, and would then be missing from the history.
        purgeable = Math.max(Math.min(purgeable, index - 1), Math.min(index, purgedBefore - 1));
        // Purges nothing if the index is below the one that Ratis knows from startup or a snapshot installation: the
        // earlier log is already gone, or must be kept for now.
        if (log == null || purgeable < knownToRatis) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        knownToRatis = purgeable;
        history.keepLog(purgeable);
        return purgeable;
    }

    /** The index up to which the log may be purged if no entries are retained before the snapshot at this index. */
    long purgeableUnderPressure(long index) throws IOException {
        Path log = logDirectory;
        return log == null ? RaftLog.INVALID_LOG_INDEX : Math.min(index - 1, neededFrom(log));
    }

    /**
     * The last log index that no catching-up follower needs. When the disk is nearly full there is no such limit, and a
     * follower that lags gets another snapshot.
     */
    private long neededFrom(Path log) throws IOException {
        return sentUpTo.isEmpty() || Files.getFileStore(log).getUsableSpace() < freeBytesMin
                ? Long.MAX_VALUE
                : Collections.min(sentUpTo.values());
    }
}
