package io.grove.cli.past;

import io.grove.cli.past.BackupChain.Full;
import io.grove.codec.FormatException;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.ratis.directory.FileFault;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The history in the directory of a continuous backup, or in a copy of it. The directory has a subdirectory for each
 * timeline; if there are several, the caller has to name one of them. Read-only.
 */
public final class BackupChainHistory implements History {
    private final Path directory;
    private final Consumer<String> remarks;
    private @Nullable BackupIndex index;
    private Optional<Mark> possibleFork = Optional.empty();

    /**
     * Creates the history without reading anything yet. {@code remarks} receives messages about files that were not
     * used.
     */
    public BackupChainHistory(Path directory, Consumer<String> remarks) {
        this.directory = directory;
        this.remarks = remarks;
    }

    @Override
    public Optional<UUID> ensemble() {
        return Optional.ofNullable(index).map(known -> known.ensemble);
    }

    @Override
    public LogTime logTime() {
        return LogTime.endingAt(index == null ? 0 : index.endMs());
    }

    @Override
    public void read(Moment from, Replay replay) throws IOException {
        if (index == null) {
            BackupChain files = onlyTimeline();
            files.unrecognized()
                    .forEach(file -> remarks.accept("grove: " + file + " is not read: it has an unknown name"));
            index = new BackupIndex(files, ensembleOf(files));
            newerTimeline(index.ensemble)
                    .ifPresent(newer -> remarks.accept("grove: a rollback has abandoned the timeline in " + directory
                            + "; the newest one is in " + newer));
        }
        if (index.replay(begin(index, from, replay), replay)) {
            Optional<IOException> gap = index.gapAfter(replay.proven().orElseThrow());
            if (gap.isPresent()) {
                throw gap.get();
            }
        }
    }

    /** After a read, rejects a zxid that a later timeline may have used again. */
    void requireUnambiguous(Moment moment) throws HistoryException {
        Mark end = possibleFork.orElse(null);
        if (end != null && moment.zxid() <= end.zxid()) {
            throw new HistoryException(
                    moment + " may refer to two states: all members were restarted in the gap after " + end
                            + ", which may"
                            + " hide a rollback. Give a time instead, which 'grove history list' shows, or copy the"
                            + " files up to log entry " + end.index() + " into another directory",
                    null);
        }
    }

    private Optional<Path> newerTimeline(UUID ensemble) {
        try {
            Path own = directory.toRealPath();
            Path newest = BackupChain.newestTimeline(own.resolve("..").normalize(), ensemble);
            boolean isTimeline = BackupChain.ensembleOf(own).isPresent();
            return Optional.of(newest).filter(other -> isTimeline && !other.equals(own));
        } catch (IOException unlisted) {
            return Optional.empty(); // Ignore the failure: a restore must work without access to the parent directory.
        }
    }

    /** The files of each timeline. A timeline that a rollback has begun counts even before it has a file. */
    static List<BackupChain> timelines(Path directory) throws IOException {
        List<BackupChain> found = new ArrayList<>();
        try {
            found.add(BackupChain.list(directory));
            for (Path inner : BackupChain.entries(directory)) {
                if (BackupChain.ensembleOf(inner).isPresent() && Files.isDirectory(inner)) {
                    found.add(BackupChain.list(inner));
                }
            }
        } catch (FileSystemException e) {
            throw new IOException(FileFault.text(e), e);
        }
        found.removeIf(files -> files.isEmpty() && BackupChain.timelineOf(files.directory()) == 1);
        if (found.isEmpty()) {
            throw new HistoryException(directory + " has no files of 'grove backup --follow'", null);
        }
        return found;
    }

    private BackupChain onlyTimeline() throws IOException {
        List<BackupChain> found = timelines(directory);
        if (found.size() > 1) {
            throw new HistoryException(
                    directory + " has the files of several ensembles or timelines; name one of these directories: "
                            + found.stream()
                                    .map(BackupChainHistory::description)
                                    .collect(Collectors.joining(", ")),
                    null);
        }
        return found.getFirst();
    }

    private static String description(BackupChain files) {
        Optional<Mark> newest = BackupChain.ensembleOf(files.directory())
                .flatMap(id -> files.fulls().stream()
                        .flatMap(full -> full.markIfOf(id).stream())
                        .reduce((older, newer) -> newer));
        return files.directory()
                + newest.map(mark -> " (last full backup: " + mark + ")").orElse("");
    }

    /**
     * The ensemble ID, from the directory's name. In a copy with another name, all full backups must agree on the ID.
     */
    static UUID ensembleOf(BackupChain files) throws IOException {
        Optional<UUID> named = BackupChain.ensembleOf(files.directory());
        if (named.isPresent()) {
            return named.get();
        }
        Map<UUID, Path> found = new LinkedHashMap<>();
        String faults = "";
        for (Full full : files.fulls()) {
            try {
                found.put(full.ensemble(), full.path());
            } catch (IOException e) {
                faults = ": " + BackupIndex.fault(full.path(), e);
            }
        }
        if (found.size() != 1) {
            throw new HistoryException(
                    found.isEmpty()
                            ? files.directory() + " has no usable full backup" + faults
                            : "these backups belong to different ensembles: " + found.values(),
                    null);
        }
        return found.keySet().iterator().next();
    }

    /** Begins with the newest usable backup that is not after the moment. */
    private Mark begin(BackupIndex known, Moment from, Replay replay) throws IOException {
        List<String> faults = new ArrayList<>();
        Mark oldest = null;
        for (int i = known.files.fulls().size() - 1; i >= 0; i--) {
            Full full = known.files.fulls().get(i);
            Mark mark = full.markIfOf(known.ensemble).orElse(null);
            if (mark != null && !mark.isWithin(from)) {
                oldest = mark;
                continue;
            }
            // Check for a rollback after this backup, because an earlier state may be on an abandoned timeline. The
            // newest state needs no check: the last digest verifies it.
            if (mark != null && !from.equals(Moment.LATEST) && !known.isLinked(mark)) {
                BackupSurvey survey = new BackupSurvey(known, mark.index());
                if (survey.fork().isPresent()) {
                    throw survey.fork().get();
                }
                possibleFork = possibleFork.or(survey::possibleFork);
            }
            Optional<Mark> base = known.begin(full, replay);
            if (base.isPresent()) {
                faults.forEach(fault -> remarks.accept("grove: " + fault + "; an older backup is used"));
                return base.get();
            }
            faults.add(BackupIndex.fault(full.path(), Objects.requireNonNull(known.faults.get(full.path()))));
        }
        String reach = oldest == null
                ? known.files.directory() + " has no usable full backup, so nothing can be restored"
                : "the files do not reach back to " + from + ": they begin at " + oldest;
        if (faults.isEmpty()) {
            throw new HistoryException(reach, oldest);
        }
        throw new FormatException(String.join("; ", faults) + "; " + reach);
    }
}
