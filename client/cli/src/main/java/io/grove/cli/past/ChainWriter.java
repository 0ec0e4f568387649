package io.grove.cli.past;

import io.grove.api.internal.file.Leftovers;
import io.grove.api.internal.file.PartFile;
import io.grove.cli.file.OwnerOnly;
import io.grove.cli.past.ReplayedBackups.Plan;
import io.grove.codec.FormatException;
import io.grove.history.CommandFile;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.DurableFiles;
import io.grove.ratis.directory.FileFault;
import io.grove.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries that a replay has verified into the directory of one timeline: files of commands that follow each
 * other without a gap, and full backups at their boundaries. A second thread writes the full backups, so that the
 * commands do not wait.
 */
final class ChainWriter implements Replay.Listener, AutoCloseable {
    /**
     * A new full backup is due after this many bytes of commands, or after the last backup's size if that is larger.
     */
    private static final long COMMAND_BYTES_MIN = 64L << 20;

    /** The delay before a failed full backup is retried. It is long, because each attempt may fill the disk. */
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * Without a full backup nothing can be restored, so the retry delay is then at most this multiple of the failed
     * attempt's duration.
     */
    private static final int URGENT_RETRY_FACTOR = 10;

    private final Plan plan;
    private final UUID ensemble;
    private final Consumer<String> lines;
    private volatile Path directory;

    /** Whether a state after a gap is on the timeline of the files. */
    private Predicate<MachineState> isSameTimeline = state -> true;

    private boolean isLoading;
    private boolean isProven;

    /** The log position at the end of the last written file. */
    private @Nullable Mark written;

    /** The feature level of the last verified state. */
    private int featureLevel;

    private @Nullable Pending pending;

    /** The total size of the command files since the first full backup that this writer used. */
    private long commandBytes;

    private CompletableFuture<Void> backup = CompletableFuture.completedFuture(null);

    /** The newest full backup from which the files continue without a gap to their end. */
    private volatile @Nullable Base base;

    private volatile long retryAtNanos = System.nanoTime();

    private volatile @Nullable String backupFault;

    private record Pending(PartFile file, CommandFile commands, Mark before) {}

    /** A full backup, its size, and the count of {@link #commandBytes} at its log position. */
    private record Base(Mark mark, long bytes, long commandBytes) {}

    ChainWriter(Plan plan, UUID ensemble, Consumer<String> lines) throws IOException {
        this.plan = plan;
        this.ensemble = ensemble;
        this.lines = lines;
        this.directory = created(
                BackupChain.newestTimeline(Files.createDirectories(plan.folder(), OwnerOnly.directory()), ensemble));
        Leftovers.delete(directory.resolve("full"));
        Leftovers.delete(directory.resolve("commands"));
    }

    private Path created(Path timeline) throws IOException {
        Files.createDirectories(timeline, OwnerOnly.directory());
        DurableFiles.force(plan.folder());
        return timeline;
    }

    /**
     * Returns a replay that feeds this writer. It continues after the existing files if they can be read, and otherwise
     * needs a snapshot.
     */
    Replay resume() throws IOException {
        BackupChain files = BackupChain.list(directory);
        Replay replay = restart(isSameTimeline);
        if (files.isEmpty()) {
            return replay;
        }
        isLoading = true;
        try {
            new BackupChainHistory(directory, lines).read(Moment.LATEST, replay);
            Mark first = Objects.requireNonNull(base).mark();
            for (BackupChain.Commands file : files.commands()) {
                commandBytes += file.last() > first.index() ? Files.size(file.path()) : 0;
            }
            lines.accept("the files in " + directory + " end at " + written + "; the backup continues there");
            return replay;
        } catch (HistoryException | FormatException e) {
            lines.accept("the files cannot be continued, so a full backup follows: " + e.getMessage());
            return restart(isSameTimeline);
        } finally {
            isLoading = false;
        }
    }

    /** A replay that begins with a snapshot, and leaves a gap after the files or begins a new timeline. */
    Replay restart(Predicate<MachineState> continuesFiles) {
        isSameTimeline = continuesFiles;
        written = null;
        base = null;
        return new Replay(this, Replay.Progress.NONE);
    }

    @Override
    public void entry(long index, ByteBuffer batch) throws IOException {
        if (isLoading || written == null) {
            return;
        }
        if (pending == null) {
            PartFile file = PartFile.create(directory.resolve("commands"), OwnerOnly.file());
            try {
                pending = new Pending(file, new CommandFile(file.out(), ensemble, written, featureLevel), written);
            } catch (IOException e) {
                file.close();
                throw e;
            }
        }
        pending.commands().entry(index, batch);
    }

    @Override
    public boolean proven(Mark mark, MachineState state) throws IOException {
        featureLevel = state.featureLevel();
        if (isLoading) {
            if (base == null) {
                base = new Base(mark, Files.size(directory.resolve(BackupChain.name(mark))), 0);
            }
            written = mark;
            isSameTimeline = TimelineEnd.of(mark, state)::precedes;
            return true;
        }
        if (written == null) {
            BackupChain files = BackupChain.list(directory);
            if (!files.isEmpty() && (files.firstAfter(mark.index() - 1).isPresent() || !isSameTimeline.test(state))) {
                directory = created(files.nextTimeline(ensemble, mark));
                lines.accept("the ensemble was rolled back, so a new timeline begins in " + directory);
            }
            written = mark;
        } else if (pending != null) {
            pending.commands().end(mark);
            commandBytes +=
                    pending.file().complete(BackupChain.name(pending.before().index(), mark.index()));
            pending = null;
            written = mark;
        }
        isProven = true;
        isSameTimeline = TimelineEnd.of(mark, state)::precedes;
        if (backup.isDone() && isBackupDue(written)) {
            Mark at = written;
            long bytes = commandBytes;
            backup = CompletableFuture.runAsync(
                    () -> backUp(at, state, bytes), task -> new Thread(task, "grove-backup").start());
        }
        return true;
    }

    private boolean isBackupDue(Mark end) {
        Base last = base;
        if (last != null && !Files.exists(directory.resolve(BackupChain.name(last.mark())))) {
            lines.accept("the full backup of " + last.mark() + " has disappeared from " + directory);
            base = null;
            return true;
        }
        if (System.nanoTime() - retryAtNanos < 0) {
            return false;
        }
        return last == null
                || (end.index() > last.mark().index()
                        && (commandBytes - last.commandBytes() > Math.max(last.bytes(), COMMAND_BYTES_MIN)
                                || end.timeMs() - last.mark().timeMs()
                                        >= plan.fullEvery().toMillis()));
    }

    private void backUp(Mark mark, MachineState state, long commandBytesThen) {
        long begin = System.nanoTime();
        String name = BackupChain.name(mark);
        try (PartFile file = PartFile.create(directory.resolve("full"), OwnerOnly.file())) {
            SnapshotWriter.write(state, Optional.of(ensemble), file.out());
            base = new Base(mark, file.complete(name), commandBytesThen);
            backupFault = null;
            lines.accept("wrote the full backup " + directory.resolve(name) + ": " + mark);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            long now = System.nanoTime();
            retryAtNanos =
                    now + (base == null ? Math.min(RETRY_NANOS, URGENT_RETRY_FACTOR * (now - begin)) : RETRY_NANOS);
            String why = FileFault.text(e);
            if (!why.equals(backupFault)) {
                lines.accept("a full backup in " + directory + " failed, and will be retried: " + why);
            }
            backupFault = why;
            return;
        }
        try {
            BackupChain.list(directory).keep(plan.keep(), ensemble);
        } catch (IOException e) {
            lines.accept("old files could not be deleted: " + FileFault.text(e));
        }
    }

    @Override
    public void rewound() {
        if (pending == null) {
            return;
        }
        PartFile file = pending.file();
        CommandFile commands = pending.commands();
        pending = null;
        try (file) {
            commands.close();
        } catch (IOException e) {
            // Ignore the failure: nothing reads the abandoned partial file, and the next file deletes it.
        }
    }

    /** Whether a member's digest has verified the end of the files since the last call. */
    boolean takeProof() {
        boolean was = isProven;
        isProven = false;
        return was;
    }

    /** The predicate for {@link #restart}: whether a state after a gap descends from the last verified state. */
    Predicate<MachineState> sameTimeline() {
        return isSameTimeline;
    }

    /** The newest state that the files can restore. */
    Optional<Mark> restorable() {
        return base == null ? Optional.empty() : Optional.ofNullable(written);
    }

    /** Whether the directory still exists. */
    boolean hasDirectory() {
        return Files.isDirectory(directory);
    }

    /** Waits for a full backup that is being written. */
    @Override
    public void close() {
        rewound();
        backup.join();
    }
}
