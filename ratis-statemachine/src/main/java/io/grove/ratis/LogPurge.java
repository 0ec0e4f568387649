package io.grove.ratis;

import io.grove.ratis.folder.HistoryFolder;
import io.grove.ratis.folder.LogFiles;
import io.grove.ratis.folder.RatisSettings;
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
    private final HistoryFolder history;

    /** Log index up to which each follower has the log that receives a snapshot, or the entries after it. */
    private final Map<RaftPeerId, Long> sentUpTo = new ConcurrentHashMap<>();

    private volatile @Nullable Path logFolder;

    /** The index that Ratis knows for the newest snapshot. It must not decrease, or Ratis stops the member. */
    private volatile long knownToRatis = RaftLog.INVALID_LOG_INDEX;

    /** No log is kept before this index, for any follower. */
    private volatile long purgedBefore;

    LogPurge(RatisSettings.Storage storage, HistoryFolder history) {
        this.history = history;
        this.logSettings = storage.log();
        this.freeBytesMin = storage.disk().freeBytesMin();
    }

    void open(Path log) {
        logFolder = log;
    }

    void snapshotLoaded(long index) {
        knownToRatis = index;
    }

    /** The log after this index will be sent to a follower. */
    void keepLogFor(RaftPeerId follower, long index) {
        // The entry at the index stays, too: the next request has to name its term.
        sentUpTo.put(follower, index - 1);
    }

    void releaseLogOf(RaftPeerId follower) {
        sentUpTo.remove(follower);
    }

    /** The next purge removes all files before this index that a snapshot contains. */
    void purgeBefore(long index) {
        purgedBefore = index;
    }

    /** The answer to Ratis while the newest snapshot has this index; negative if nothing may be purged. */
    long purgeableIndex(long index) throws IOException {
        Path log = logFolder;
        long purgeable =
                log == null || index < 0 ? index : LogFiles.purgeable(log, index, neededFrom(log), logSettings);
        // A file that ends with the snapshot may still be open now, and closed when Ratis purges: it would not be kept.
        purgeable = Math.max(Math.min(purgeable, index - 1), Math.min(index, purgedBefore - 1));
        // Less than at the start or after an installation: the log before it is already gone, or has to be kept for
        // now.
        if (log == null || purgeable < knownToRatis) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        knownToRatis = purgeable;
        history.keepLog(purgeable);
        return purgeable;
    }

    /** The index up to which the log may be purged if no entries are retained before the snapshot at this index. */
    long purgeableUnderPressure(long index) throws IOException {
        Path log = logFolder;
        return log == null ? RaftLog.INVALID_LOG_INDEX : Math.min(index - 1, neededFrom(log));
    }

    /** When the disk is nearly full, the log is purged anyway, and a follower that lags gets another snapshot. */
    private long neededFrom(Path log) throws IOException {
        return sentUpTo.isEmpty() || Files.getFileStore(log).getUsableSpace() < freeBytesMin
                ? Long.MAX_VALUE
                : Collections.min(sentUpTo.values());
    }
}
