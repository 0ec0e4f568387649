package io.grove.ratis;

import io.grove.machine.MachineState;
import io.grove.ratis.directory.DurableFiles;
import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.LogFiles;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.ReceivedList;
import io.grove.ratis.directory.Restore;
import io.grove.ratis.directory.SnapshotFiles;
import io.grove.ratis.directory.StartRejectedException;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshots in the data directory, and tracks the newest published one. See {@link RatisSnapshots} for the
 * threads that call it.
 */
final class SnapshotStore {
    private final RatisSettings.Snapshots settings;
    private final long freeBytesMin;
    private final int knownFeatureLevel;
    private final @Nullable Restore restore;
    private final LogPurge purge;
    private final HistoryDirectory history;

    private volatile @Nullable Path directory;
    private volatile @Nullable SingleFileSnapshotInfo latest;

    /** The state in the newest snapshot. The weak reference lasts at least while that is the current state. */
    private volatile WeakReference<MachineState> latestState = new WeakReference<>(null);

    SnapshotStore(
            RatisSettings.Storage storage,
            int knownFeatureLevel,
            @Nullable Restore restore,
            LogPurge purge,
            HistoryDirectory history) {
        this.history = history;
        this.settings = storage.snapshots();
        this.freeBytesMin = storage.disk().freeBytesMin();
        this.knownFeatureLevel = knownFeatureLevel;
        this.restore = restore;
        this.purge = purge;
    }

    boolean isOpen() {
        return directory != null;
    }

    private Path directory() {
        return Objects.requireNonNull(directory, "not open");
    }

    private Path groupDirectory() {
        return Objects.requireNonNull(directory().getParent());
    }

    @Nullable SingleFileSnapshotInfo latest() {
        return latest;
    }

    @Nullable MachineState latestState() {
        return latestState.get();
    }

    void publish(SingleFileSnapshotInfo info, WeakReference<MachineState> state) {
        latest = info;
        latestState = state;
    }

    private void loaded(SingleFileSnapshotInfo info, SnapshotFiles.Loaded loaded) {
        publish(info, new WeakReference<>(loaded.state()));
        purge.snapshotLoaded(info.getIndex());
    }

    /** Reads the newest usable snapshot when the member starts; null if there is none. */
    SnapshotFiles.@Nullable Loaded open(RaftStorage raftStorage) throws IOException {
        Path where = raftStorage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(where);
        directory = where;
        restoreInto(where);
        Path log = raftStorage.getStorageDir().getCurrentDir().toPath();
        SnapshotFiles.Loaded newest = readNewest(where, log);
        purge.open(log);
        try {
            LogFiles.checkReaches(log, newest == null ? -1 : newest.at().getIndex());
            if (newest == null && LogFiles.start(log) == LogFiles.NO_LOG && SnapshotFiles.isAnythingIn(where)) {
                throw new StartRejectedException(
                        StartRejectedException.Reason.UNUSABLE_DATA,
                        "no snapshot in " + where
                                + " can be read, and there is no log: this member must not vote again");
            }
        } catch (StartRejectedException e) {
            throw new IOException(e.getMessage(), e);
        }
        return newest;
    }

    /** For a new member that begins with a backup: the backup becomes the snapshot before the first log entry. */
    private void restoreInto(Path where) throws IOException {
        if (restore == null || !SnapshotFiles.list(where).isEmpty()) {
            return;
        }
        try {
            restore.writeTo(where);
        } catch (StartRejectedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private SnapshotFiles.@Nullable Loaded readNewest(Path where, Path log) throws IOException {
        for (SingleFileSnapshotInfo info : SnapshotFiles.list(where)) {
            SnapshotFiles.Loaded loaded = SnapshotFiles.readOrSetAside(info, knownFeatureLevel, log);
            if (loaded != null) {
                loaded(info, loaded);
                return loaded;
            }
        }
        return null;
    }

    /**
     * Syncs and loads the leader's snapshot that Ratis has installed. Ratis does not fsync it, yet purges the log
     * before it. Its member list is stored here, on the apply thread, which also stores the log's lists (RB-45).
     */
    SnapshotFiles.Loaded reload() throws IOException {
        Path where = directory();
        SingleFileSnapshotInfo info = SnapshotFiles.list(where).stream()
                .findFirst()
                .orElseThrow(() -> new IOException("no snapshot in " + where + " after one was installed"));
        Path file = info.getFile().getPath();
        DurableFiles.force(file);
        DurableFiles.force(file.resolveSibling(file.getFileName() + ".md5"));
        DurableFiles.force(where);
        DurableFiles.force(groupDirectory());
        ReceivedList.settle(groupDirectory());
        SnapshotFiles.Loaded loaded = SnapshotFiles.read(info, knownFeatureLevel);
        loaded(info, loaded);
        return loaded;
    }

    /** Keeps the member list of the leader's snapshot until {@link #reload}. */
    void keepList(LogEntryProto list) throws IOException {
        ReceivedList.keep(groupDirectory(), list);
    }

    /** Reverts Ratis's partial installation of the leader's snapshot after a failure. */
    void putBack() throws IOException {
        SnapshotFiles.finishInstall(groupDirectory());
    }

    /** Writes a snapshot without publishing it. */
    SingleFileSnapshotInfo write(TermIndex at, MachineState state, BooleanSupplier isCancelled) throws IOException {
        Path where = directory();
        freeSpace(where);
        return SnapshotFiles.write(where, at, state, () -> check(isCancelled, where));
    }

    /** Deletes all snapshots but the last if the new one may not fit. It will be about as large as the last. */
    private void freeSpace(Path where) throws IOException {
        SingleFileSnapshotInfo last = latest;
        if (last != null
                && Files.getFileStore(where).getUsableSpace()
                        < freeBytesMin + last.getFile().getFileSize()) {
            SnapshotFiles.removeOld(where, 1, 0, file -> {});
        }
    }

    /**
     * Aborts the write if it is cancelled or the disk is nearly full. A snapshot that filled the disk would stop this
     * member, and later the others, which have the same state.
     */
    private void check(BooleanSupplier isCancelled, Path where) throws IOException {
        if (isCancelled.getAsBoolean()) {
            throw new IOException("cancelled");
        }
        long free = Files.getFileStore(where).getUsableSpace();
        if (free < freeBytesMin / 3) {
            throw new IOException("the snapshot does not fit: only " + (free >> 20) + " MiB are free");
        }
    }

    void removeOld() throws IOException {
        if (isOpen()) {
            SnapshotFiles.removeOld(directory(), settings.kept(), settings.bytesKept(), history::keep);
        }
    }
}
