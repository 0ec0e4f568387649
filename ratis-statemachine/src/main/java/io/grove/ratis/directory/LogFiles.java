package io.grove.ratis.directory;

import io.grove.ratis.directory.LogRecords.IntactPart;
import io.grove.ratis.directory.StartRejectedException.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and checks the log files by name: closed files, whose names include their last index, followed by one open
 * file.
 */
public final class LogFiles {
    /** The start index of a log without files. It is larger than every real index. */
    public static final long NO_LOG = Long.MAX_VALUE;

    /** The factor by which the log may exceed its size limit while a follower receives a snapshot. */
    static final int BEHIND_FACTOR = 4;

    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);
    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d{1,18})|(\\d{1,18})-(\\d{1,18}))");

    private LogFiles() {}

    /**
     * A file of the log.
     *
     * @param first index of its first entry
     * @param last index of its last entry; empty for the open file
     */
    public record LogFile(Path path, long first, Optional<Long> last) {
        boolean isOpen() {
            return last.isEmpty();
        }
    }

    /** All files, in the order of their entries. */
    public static List<LogFile> list(Path logDirectory) throws IOException {
        if (!Files.isDirectory(logDirectory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(logDirectory)) {
            return files.flatMap(file -> parse(file).stream())
                    .sorted(Comparator.comparingLong(LogFile::first).thenComparing(LogFile::isOpen))
                    .toList();
        }
    }

    static Optional<LogFile> parse(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                name.group(1) != null
                        ? new LogFile(path, Long.parseLong(name.group(1)), Optional.empty())
                        : new LogFile(path, Long.parseLong(name.group(2)), Optional.of(Long.parseLong(name.group(3)))));
    }

    /** The index at which the log begins, {@link #NO_LOG} if there is none. */
    public static long start(Path logDirectory) throws IOException {
        return list(logDirectory).stream().mapToLong(LogFile::first).findFirst().orElse(NO_LOG);
    }

    /**
     * Rejects a log that begins after the end of the snapshot in use: the entries between them are missing, and Ratis
     * would search for them forever, silently.
     *
     * @param snapshotIndex index of the last entry in the snapshot; -1 when there is none
     */
    public static void checkReaches(Path logDirectory, long snapshotIndex) throws IOException, StartRejectedException {
        checkReaches(logDirectory, start(logDirectory), snapshotIndex);
    }

    /** Rejects a log whose first index, {@code start}, leaves a gap after the end of the snapshot. */
    static void checkReaches(Path logDirectory, long start, long snapshotIndex) throws StartRejectedException {
        if (start != NO_LOG && start > snapshotIndex + 1) {
            throw new StartRejectedException(
                    Reason.LOG_GAP,
                    "log in " + logDirectory + " begins at entry " + start + ", but "
                            + (snapshotIndex < 0
                                    ? "there is no readable snapshot"
                                    : "the newest readable snapshot ends at " + snapshotIndex)
                            + ": entries are missing");
        }
    }

    /**
     * Rejects a log with a missing file, or with two files for the same entries. An interrupted purge leaves a harmless
     * gap, because a purge removes the newest of its files first. The files before such a gap are deleted if the
     * snapshot contains all their entries.
     */
    static List<LogFile> contiguous(Path logDirectory, long snapshotIndex) throws IOException, StartRejectedException {
        List<LogFile> files = list(logDirectory);
        List<LogFile> intact = afterLastGap(files, snapshotIndex);
        remove(files.subList(0, files.size() - intact.size()));
        return intact;
    }

    /** Like {@link #contiguous}, but the files before a harmless gap are omitted, not deleted. */
    static List<LogFile> afterLastGap(List<LogFile> files, long snapshotIndex) throws StartRejectedException {
        List<LogFile> intact = new ArrayList<>();
        for (LogFile file : files) {
            if (!intact.isEmpty()) {
                LogFile before = intact.getLast();
                long expected = before.last().orElse(Long.MAX_VALUE - 1) + 1;
                if (file.first() > expected && expected <= snapshotIndex + 1) {
                    intact.clear();
                } else if (file.first() != expected) {
                    throw new StartRejectedException(
                            Reason.LOG_GAP,
                            "log file " + file.path() + " does not begin where "
                                    + before.path().getFileName() + " ends: a file is missing or duplicated");
                }
            }
            intact.add(file);
        }
        return intact;
    }

    /**
     * The index up to which the log may be purged, keeping the configured number of entries before the snapshot's end,
     * or fewer if the files together exceed the size limit. The entries after a snapshot that is being sent are also
     * kept, while the files are smaller than {@link #BEHIND_FACTOR} times the limit: otherwise the follower could need
     * the next snapshot as soon as it has this one, and never catch up.
     * @param sentIndex last index of the oldest snapshot that is being sent; larger than every index for none
     */
    public static long purgeable(Path logDirectory, long snapshotIndex, long sentIndex, RatisSettings.Log kept)
            throws IOException {
        List<LogFile> files = list(logDirectory);
        long index = purgeable(files, snapshotIndex, snapshotIndex - kept.entriesKept(), kept.bytesKept());
        long bytesKept = Math.min(kept.bytesKept(), Long.MAX_VALUE / BEHIND_FACTOR);
        return sentIndex >= index
                ? index
                : Math.min(index, purgeable(files, snapshotIndex, sentIndex, BEHIND_FACTOR * bytesKept));
    }

    /**
     * The index up to which the log may be purged: {@code wantedIndex}, or a later one if more than {@code bytesMax}
     * would remain.
     */
    private static long purgeable(List<LogFile> files, long snapshotIndex, long wantedIndex, long bytesMax) {
        long bytes = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            LogFile file = files.get(i);
            // Ratis may have purged or renamed the file by now. It is then treated as empty, so more of the log is
            // kept.
            bytes += file.path().toFile().length();
            if (bytes > bytesMax) {
                return Math.max(wantedIndex, Math.min(file.last().orElse(-1L), snapshotIndex));
            }
        }
        return wantedIndex;
    }

    /** The closed files that end before this index, the oldest first. */
    public static List<LogFile> before(Path logDirectory, long index) throws IOException {
        return list(logDirectory).stream()
                .filter(file -> file.last().orElse(Long.MAX_VALUE) < index)
                .toList();
    }

    /** Deletes the files {@link #before} the end of a snapshot, while Ratis is not running. */
    public static void deleteBefore(Path logDirectory, long snapshotIndex) throws IOException {
        for (LogFile file : before(logDirectory, snapshotIndex)) {
            Files.delete(file.path());
        }
    }

    /**
     * Truncates the log from this index onward, including partly removed entries. Damage before that index is left
     * unchanged.
     */
    static void cut(Path logDirectory, long index) throws IOException {
        for (LogFile file : list(logDirectory)) {
            boolean isReaching = file.last().orElse(Long.MAX_VALUE) >= index;
            if (file.first() >= index) {
                Files.delete(file.path());
            } else if (isReaching && Files.size(file.path()) >= LogRecords.HEADER.length) {
                IntactPart kept = LogRecords.read(file.path(), file.first(), index, (at, bytes, from, length) -> {});
                if (kept.lastIndex() == index - 1) {
                    shorten(file, kept);
                }
            }
        }
        DurableFiles.force(logDirectory);
    }

    private static void shorten(LogFile file, IntactPart kept) throws IOException {
        try (FileChannel content = FileChannel.open(file.path(), StandardOpenOption.WRITE)) {
            content.truncate(kept.end());
            content.force(true);
        }
        if (!file.isOpen()) {
            String name = "log_" + file.first() + "-" + kept.lastIndex();
            DurableFiles.rename(file.path(), file.path().resolveSibling(name));
        }
    }

    private static void remove(List<LogFile> purged) throws IOException {
        for (LogFile file : purged) {
            LOG.warn("event=interrupted_purge_completed file={}", file.path());
            Files.delete(file.path());
        }
    }
}
