package io.grove.ratis.directory;

import io.grove.file.PrivateFiles;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.HistoryFiles.Base;
import io.grove.ratis.directory.HistoryFiles.Listing;
import io.grove.ratis.directory.LogFiles.LogFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds files to the {@code history} directory, and prunes it. Before Ratis deletes a file, the file gets a hard link
 * there, which costs no write. A failure only leaves a gap: it is logged and counted, and never stops the member.
 * Thread-safe; linking never waits for a deletion.
 */
public final class HistoryDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryDirectory.class);

    /** The history takes at most 1/n of its volume. */
    private static final int VOLUME_FRACTION = 10;

    /** A snapshot is kept if it saves replaying this many commands, which takes a few seconds. */
    private static final long COMMANDS_BETWEEN_SNAPSHOTS = 300_000;

    /**
     * At least one snapshot is kept per 1/n of the history's maximum age, because history is deleted one snapshot
     * interval at a time.
     */
    private static final int AGE_FRACTION = 24;

    private final HistoryFiles files;
    private final RatisSettings.Storage storage;
    private final AtomicLong failures = new AtomicLong();
    private volatile String lastFailure = "";
    private @Nullable FileStore store;

    public HistoryDirectory(RatisSettings.Storage storage, HistoryFiles files) {
        this.files = files;
        this.storage = storage;
    }

    /** All files of the history. */
    public HistoryFiles files() {
        return files;
    }

    /** How often a file could not be kept or deleted. */
    public long failures() {
        return failures.get();
    }

    /** Keeps the closed log files that end at or before this index. Their entries must already be applied. */
    public void keepLog(long index) {
        try {
            for (LogFile file : LogFiles.list(files.log())) {
                if (file.last().orElse(Long.MAX_VALUE) <= index) {
                    keep(file.path());
                }
            }
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    /** Keeps the snapshots and the applied log, before the leader's snapshot replaces them. */
    public void keepAll(long appliedIndex) {
        keepLog(appliedIndex);
        try {
            SnapshotName.list(List.of(files.snapshots())).forEach(snapshot -> keep(snapshot.path()));
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    /** Keeps a file that is about to be deleted. */
    public void keep(Path file) {
        if (storage.history().isOff()) {
            return;
        }
        try {
            Path link = PrivateFiles.ensureDirectory(files.kept())
                    .resolve(file.getFileName() + "." + KeptFile.seal(file, files.ensemble()));
            link(link, file);
        } catch (NoSuchFileException purged) {
            LOG.debug("event=history_not_linked file={}", file); // An earlier log purge has just deleted the file.
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    private static void link(Path link, Path file) throws IOException {
        try {
            Files.createLink(link, file);
        } catch (FileAlreadyExistsException linked) {
            LOG.debug("event=history_linked_before file={}", file);
        }
    }

    /** Counts a failure, and logs it unless it is of the same kind as the last one. */
    public void failed(Exception why) {
        failures.incrementAndGet();
        if (!why.getClass().getName().equals(lastFailure)) {
            lastFailure = why.getClass().getName();
            LOG.warn("event=history_failed folder={} reason=\"{}\"", files.kept(), why.toString());
        }
    }

    /**
     * Deletes files that are unnecessary or exceed the size or age limit, fairly among the state's tenants. Returns the
     * remaining bytes.
     */
    public synchronized long prune(long oldestMs, MachineState state) throws IOException {
        long bytes = bytes(); // Never raised below, so that files added meanwhile displace no older ones yet.
        if (bytes == 0) {
            return 0;
        }
        Listing listing = files.list();
        long allowed = allowedBytes(bytes, listing);
        boolean isShared = !state.access().tenants().isEmpty();
        if (isShared && bytes > allowed) {
            HistoryThinning thinning = new HistoryThinning(listing, state);
            Path file = thinning.next(listing, files.kept(), allowed);
            while (file != null && bytes > allowed) {
                Files.deleteIfExists(file);
                bytes = Math.min(bytes, bytes());
                listing = files.list();
                file = thinning.next(listing, files.kept(), allowed);
            }
        }
        List<Base> bases = thin(listing);
        for (int at = 0; at < bases.size(); at++) {
            deleteBefore(bases.get(at).mark().index());
            bytes = Math.min(bytes, bytes());
            Base after = at + 1 < bases.size() ? bases.get(at + 1) : null;
            if (after == null
                    || (bytes <= allowed
                            && (listing.connects(bases.get(at), after.mark().index())
                                    ? after.mark().timeMs() > oldestMs
                                    : isShared && bases.get(at).mark().timeMs() > oldestMs))) {
                break;
            }
        }
        if (bytes > allowed) {
            clear(storage.directory());
        }
        return bytes > allowed ? 0 : bytes;
    }

    /** The size limit, which leaves space for the next snapshot and twice the free space that the member needs. */
    private long allowedBytes(long bytes, Listing listing) throws IOException {
        if (store == null) {
            store = Files.getFileStore(storage.directory());
        }
        long snapshotBytes = listing.bases().stream()
                .mapToLong(base -> size(base.snapshot()))
                .max()
                .orElse(0);
        long reserve = 2 * (storage.disk().freeBytesMin() + snapshotBytes);
        long limit = storage.history().isOff() ? 0 : storage.history().bytesMax();
        return Math.min(
                Math.min(limit, store.getTotalSpace() / VOLUME_FRACTION), bytes + store.getUsableSpace() - reserve);
    }

    /**
     * Deletes the history's snapshots that save little replay time and are larger than the log before them. Returns the
     * others.
     */
    private List<Base> thin(Listing listing) throws IOException {
        List<Base> left = new ArrayList<>();
        for (int at = 0; at < listing.bases().size(); at++) {
            Base base = listing.bases().get(at);
            Path file = base.snapshot();
            if (file != null
                    && file.startsWith(files.kept())
                    && at > 0
                    && at + 1 < listing.bases().size()
                    && isNeedless(left.getLast(), base, listing.bases().get(at + 1), listing)) {
                Files.deleteIfExists(file);
            } else {
                left.add(base);
            }
        }
        return left;
    }

    private boolean isNeedless(Base before, Base base, Base after, Listing listing) {
        long logBytes = listing
                .logs()
                .subMap(before.mark().index() + 1, base.mark().index() + 1)
                .values()
                .stream()
                .mapToLong(file -> size(file.path()))
                .sum();
        return after.mark().zxid() - before.mark().zxid() <= COMMANDS_BETWEEN_SNAPSHOTS
                && after.mark().timeMs() - before.mark().timeMs()
                        <= storage.history().ageMs() / AGE_FRACTION
                && logBytes < size(base.snapshot())
                && listing.connects(before, after.mark().index());
    }

    /** Deletes the kept files that a replay from the snapshot at this index does not need. */
    private void deleteBefore(long index) throws IOException {
        for (KeptFile file : KeptFile.list(files.kept())) {
            if (file.snapshot().filter(snapshot -> snapshot.index() < index).isPresent()
                    || file.log()
                            .flatMap(LogFile::last)
                            .filter(last -> last <= index)
                            .isPresent()) {
                Files.deleteIfExists(file.path());
            }
        }
    }

    private long bytes() throws IOException {
        return SnapshotFiles.entries(files.kept(), "").stream()
                .mapToLong(HistoryDirectory::size)
                .sum();
    }

    /** The file's size; 0 if it no longer exists. */
    static long size(@Nullable Path file) {
        return file == null ? 0 : file.toFile().length();
    }

    /** The first index of Ratis's newest (open) log file; 0 if there is none. */
    public long openLogIndex() throws IOException {
        return LogFiles.list(files.log()).stream()
                .mapToLong(LogFile::first)
                .max()
                .orElse(0);
    }

    /** The first index of Ratis's log. */
    public long logIndex() throws IOException {
        return LogFiles.start(files.log());
    }

    /**
     * Deletes the history, and all snapshots in Ratis's snapshot directory that are older than the one at this index.
     */
    public synchronized void purge(long snapshotIndex) throws IOException {
        for (SnapshotName snapshot : SnapshotName.list(List.of(files.snapshots()))) {
            if (snapshot.index() < snapshotIndex) {
                Files.deleteIfExists(snapshot.path());
                Files.deleteIfExists(Path.of(snapshot.path() + ".md5"));
            }
        }
        for (Path file : SnapshotFiles.entries(files.snapshots(), "")) {
            if (file.toString().endsWith(".corrupt")) {
                Files.deleteIfExists(file);
            }
        }
        clear(storage.directory());
        // Without these syncs, a power failure could bring the deleted files back.
        for (Path changed : List.of(files.snapshots(), files.log(), files.kept())) {
            if (Files.isDirectory(changed)) {
                DurableFiles.force(changed);
            }
        }
    }

    /** Deletes the history in a data directory. */
    public static void clear(Path directory) throws IOException {
        for (Path file : SnapshotFiles.entries(directory.resolve(HistoryFiles.DIRECTORY), "")) {
            if (Files.isDirectory(file)) {
                DurableFiles.deleteTree(file);
            }
            Files.deleteIfExists(file);
        }
    }
}
