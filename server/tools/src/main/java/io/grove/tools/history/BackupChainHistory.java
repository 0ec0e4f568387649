package io.grove.tools.history;

import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.history.CommandFile;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.ratis.folder.FileFault;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.tools.history.BackupChain.Commands;
import io.grove.tools.history.BackupChain.Full;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history in the folder of a continuous backup, or in a copy of it. The folder has a folder for each ensemble; if
 * there are several, the caller has to name one of those. It is never written.
 */
public final class BackupChainHistory implements History {
    private final Path folder;
    private final Consumer<String> remarks;
    private Optional<UUID> ensemble = Optional.empty();

    /** Reads nothing yet. The remarks name files that were not used. */
    public BackupChainHistory(Path folder, Consumer<String> remarks) {
        this.folder = folder;
        this.remarks = remarks;
    }

    @Override
    public Optional<UUID> ensemble() {
        return ensemble;
    }

    @Override
    public void read(Moment from, Replay replay) throws IOException {
        BackupChain files;
        try {
            files = files();
        } catch (FileSystemException e) {
            throw new IOException(FileFault.text(e), e);
        }
        files.strangers().forEach(file -> remarks.accept("grove: " + file + " is not read: it has an unknown name"));
        UUID id = ensembleOf(files);
        ensemble = Optional.of(id);
        Mark base = begin(files, id, from, replay);
        Map<Long, Commands> next = new HashMap<>();
        files.commands().forEach(file -> next.put(file.after(), file));
        long index = base.index();
        boolean isWanted = replay.mark(base);
        while (isWanted && next.containsKey(index)) {
            Commands file = Objects.requireNonNull(next.get(index));
            try (InputStream in = BackupChain.open(file.path())) {
                isWanted = CommandFile.read(in, id, file.after(), file.last(), replay);
            } catch (NewerVersionException e) {
                throw new NewerVersionException(fault(file.path(), e));
            } catch (IOException e) {
                throw new FormatException(
                        fault(file.path(), e)
                                + limits(files, id, replay.proven().orElse(base)),
                        e);
            }
            index = file.last();
        }
        if (isWanted) {
            requireEnd(files, id, replay.proven().orElse(base));
        }
    }

    private BackupChain files() throws IOException {
        List<BackupChain> found = new ArrayList<>(List.of(BackupChain.list(folder)));
        for (Path inner : BackupChain.entries(folder)) {
            if (BackupChain.ensembleOf(inner).isPresent() && Files.isDirectory(inner)) {
                found.add(BackupChain.list(inner));
            }
        }
        found.removeIf(BackupChain::isEmpty);
        if (found.size() == 1) {
            return found.get(0);
        }
        throw new HistoryException(
                found.isEmpty()
                        ? folder + " has no files of 'grove backup --follow'"
                        : folder + " has the files of several ensembles; name one of these folders: "
                                + found.stream()
                                        .map(BackupChainHistory::description)
                                        .collect(Collectors.joining(", ")),
                null);
    }

    private static String description(BackupChain files) {
        Optional<Mark> newest = BackupChain.ensembleOf(files.folder())
                .flatMap(id -> files.fulls().stream()
                        .flatMap(full -> full.markIfOf(id).stream())
                        .reduce((older, newer) -> newer));
        return files.folder()
                + newest.map(mark -> " (last full backup: " + mark + ")").orElse("");
    }

    /** The name of the folder says it. In a copy with another name, all full backups have to agree. */
    private static UUID ensembleOf(BackupChain files) throws IOException {
        Optional<UUID> named = BackupChain.ensembleOf(files.folder());
        if (named.isPresent()) {
            return named.get();
        }
        Map<UUID, Path> found = new LinkedHashMap<>();
        String faults = "";
        for (Full full : files.fulls()) {
            try {
                found.put(full.ensemble(), full.path());
            } catch (IOException e) {
                faults = ": " + fault(full.path(), e);
            }
        }
        if (found.size() != 1) {
            throw new HistoryException(
                    found.isEmpty()
                            ? files.folder() + " has no usable full backup" + faults
                            : "these backups belong to different ensembles: " + found.values(),
                    null);
        }
        return found.keySet().iterator().next();
    }

    /** Begins with the newest usable backup that is not after the moment. */
    private Mark begin(BackupChain files, UUID id, Moment from, Replay replay) throws IOException {
        List<String> faults = new ArrayList<>();
        Mark oldest = null;
        for (int i = files.fulls().size() - 1; i >= 0; i--) {
            Full full = files.fulls().get(i);
            try (InputStream in = BackupChain.open(full.path())) {
                Mark mark = full.mark(id);
                if (mark.isWithin(from)) {
                    replay.begin(mark, in);
                    faults.forEach(fault -> remarks.accept("grove: " + fault + "; an older backup is used"));
                    return mark;
                }
                oldest = mark;
            } catch (HeapTooSmallException e) {
                throw e;
            } catch (NewerVersionException e) {
                throw new NewerVersionException(fault(full.path(), e));
            } catch (IOException e) {
                faults.add(fault(full.path(), e));
            }
        }
        String reach = oldest == null
                ? files.folder() + " has no usable full backup, so no moment can be restored"
                : "the files do not reach back to " + from + ": they begin at " + oldest;
        if (faults.isEmpty()) {
            throw new HistoryException(reach, oldest);
        }
        throw new FormatException(String.join("; ", faults) + "; " + reach);
    }

    /** Refuses to take a mark for the end while there are later files (NO_SILENT_GAP). */
    private static void requireEnd(BackupChain files, UUID id, Mark end) throws HistoryException {
        Optional<Path> later = Stream.concat(
                        files.fulls().stream()
                                .filter(full -> full.index() > end.index())
                                .map(Full::path),
                        files.commands().stream()
                                .filter(file -> file.last() > end.index())
                                .map(Commands::path))
                .min(Comparator.naturalOrder());
        if (later.isPresent()) {
            String missing = String.format(Locale.ROOT, "%012d-*.commands", end.index());
            throw new HistoryException(
                    "there is a gap before " + later.get() + ": the file " + missing
                            + " is missing, or was never written" + limits(files, id, end),
                    resumption(files, id, end).orElse(null));
        }
    }

    private static Optional<Mark> resumption(BackupChain files, UUID id, Mark end) {
        return files.fulls().stream()
                .filter(full -> full.index() > end.index())
                .flatMap(full -> full.markIfOf(id).stream())
                .findFirst();
    }

    private static String limits(BackupChain files, UUID id, Mark end) {
        return ". The last moment before it that can be restored is " + end + " (--at " + end.zxid() + ")"
                + resumption(files, id, end)
                        .map(mark -> "; the next is " + mark)
                        .orElse("");
    }

    private static String fault(Path file, IOException why) {
        return file + " can't be used: " + FileFault.text(why);
    }
}
