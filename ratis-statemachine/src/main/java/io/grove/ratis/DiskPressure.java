package io.grove.ratis;

import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.SnapshotFiles;
import java.io.IOException;
import java.nio.file.FileStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the optional files of a running member while its volume is nearly full: history, retained log, old snapshots,
 * and last the {@link RatisSettings.Disk#lastReserve}. {@link StartSpace} does the same before the start. Only the
 * thread of the {@link DiskProbe} deletes files.
 */
final class DiskPressure implements DiskMonitor.Space {
    private static final Logger LOG = LoggerFactory.getLogger(DiskPressure.class);
    private static final long PURGE_MS = 5_000;

    private final RatisSettings.Disk settings;
    private final RaftServer.Division division;
    private final RatisSnapshots snapshots;
    private final RatisStateMachine machine;
    private boolean isFailing;

    DiskPressure(RatisSettings.Disk settings, RaftServer.Division division, RatisSnapshots snapshots) {
        this.settings = settings;
        this.division = division;
        this.snapshots = snapshots;
        this.machine = (RatisStateMachine) division.getStateMachine();
    }

    /**
     * Whether free space is low. The threshold leaves space for the next snapshot, because the log cannot be purged
     * without one.
     */
    @Override
    public boolean isLow(long freeBytes) {
        return freeBytes < 2 * settings.freeBytesMin() + snapshotBytes();
    }

    /**
     * Blocks the log writer while a running snapshot needs the remaining space. Ratis sees this wait as a slow disk,
     * and so applies backpressure to a leader's clients or to a follower's leader.
     */
    @Override
    public void awaitSpace(long freeBytes) throws IOException {
        CompletableFuture<Void> writing = snapshots.writing();
        if (!writing.isDone()) {
            long written =
                    SnapshotFiles.temporaryBytes(snapshots.history().files().snapshots());
            if (freeBytes - Math.max(0, snapshotBytes() - written) < settings.freeBytesMin() / 4 * 3) {
                writing.join();
            }
        }
    }

    private boolean isSnapshotUrgent(FileStore volume) throws IOException {
        return volume.getUsableSpace() < settings.freeBytesMin() + snapshotBytes();
    }

    private long snapshotBytes() {
        return snapshots.expectedBytes(machine.state());
    }

    /**
     * Deletes optional files while space is low. A failure is only logged, because {@link DiskProbe} decides whether
     * the member stops.
     */
    @Override
    public void release(FileStore volume) {
        try {
            if (isLow(volume.getUsableSpace())) {
                snapshots.history().prune(Long.MIN_VALUE, machine.state());
            }
            if (isLow(volume.getUsableSpace()) && division.getInfo().isAlive()) {
                releaseCovered();
                releaseUncovered(volume);
            }
            isFailing = false;
        } catch (IOException | RuntimeException e) {
            if (!isFailing) {
                LOG.warn("event=disk_space_not_released reason=\"{}\"", e.toString());
            }
            isFailing = true;
        }
    }

    /** Deletes what the newest snapshot makes unnecessary. */
    private void releaseCovered() throws IOException {
        long snapshot = snapshots.latestIndex();
        long purgeable = snapshots.purge().purgeableUnderPressure(snapshot);
        if (logBytesEnding(0, purgeable) > 0) {
            division.getRaftLog()
                    .purge(purgeable)
                    .copy()
                    .orTimeout(PURGE_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        snapshots.history().purge(snapshot);
    }

    /**
     * Requests a snapshot if it would free more log than it writes or, when space is critical, any log file at all. The
     * files that are deleted only as a last resort are kept while the snapshot is likely to help.
     */
    private void releaseUncovered(FileStore volume) throws IOException {
        long needed = settings.freeBytesMin();
        long freed = logBytesEnding(snapshots.latestIndex(), division.getInfo().getLastAppliedIndex() - 1);
        if (freed > 0 && snapshots.isPaused()) {
            needed += snapshotBytes();
        } else if (freed > (isSnapshotUrgent(volume) ? 0 : snapshotBytes())) {
            needed /= 3;
            var _ = snapshots.request();
        }
        long missing = needed - volume.getUsableSpace();
        if (missing > 0) {
            settings.lastReserve().release(0, missing);
        }
    }

    /** The size of the closed log files that end within this range of indexes, both inclusive. */
    private long logBytesEnding(long from, long to) throws IOException {
        return LogFiles.before(snapshots.history().files().log(), to + 1).stream()
                .filter(file -> file.last().orElseThrow() >= from)
                .mapToLong(file -> file.path().toFile().length())
                .sum();
    }
}
