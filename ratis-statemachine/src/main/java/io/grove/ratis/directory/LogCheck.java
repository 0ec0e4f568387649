package io.grove.ratis.directory;

import io.grove.ratis.directory.LogFiles.LogFile;
import io.grove.ratis.directory.LogRecords.EntryReader;
import io.grove.ratis.directory.LogRecords.IntactPart;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.ratis.transport.LogCut;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the whole log before Ratis does. A crash may leave the last record of the open file half written: Ratis then
 * either refuses to start or, if so configured, drops everything after any flipped bit (RB-15). This check truncates a
 * torn record, which is safe because it was never acknowledged, and rejects any other damage.
 */
public final class LogCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);
    /**
     * The most bytes after a bad record that can still be a torn write. This is more than Ratis can have written
     * without an fsync.
     */
    private static final long ANALYSED_BYTES_MAX = 64 << 20;

    private static final int CHUNK_BYTES = 64 << 10;

    private final Path logDirectory;
    private final long snapshotIndex;
    private final long committedIndex;

    /** What follows the intact records of a file. */
    public enum Rest {
        /** Nothing, or zeros. */
        NOTHING,
        /** A record that a crash left half written: it was never acknowledged. */
        TORN,
        /** A record that changed on disk, and perhaps hides others. */
        DAMAGED
    }

    /** The result of checking a file. */
    public record Checked(IntactPart intact, Rest rest) {}

    private LogCheck(Path logDirectory, long snapshotIndex, long committedIndex) {
        this.logDirectory = logDirectory;
        this.snapshotIndex = snapshotIndex;
        this.committedIndex = committedIndex;
    }

    /**
     * Repairs the log, or rejects it.
     *
     * @param snapshotIndex index of the last entry in the newest snapshot; -1 when there is none
     * @param committedIndex the member once had every entry up to this index and knew it as committed; -1 when unknown
     * @param entries receives each intact entry
     * @return index of the last entry in log and snapshot; -1 when there is none
     */
    static long run(Path logDirectory, long snapshotIndex, long committedIndex, EntryReader entries)
            throws IOException, StartRejectedException {
        return new LogCheck(logDirectory, snapshotIndex, committedIndex).run(entries);
    }

    private long run(EntryReader entries) throws IOException, StartRejectedException {
        OptionalLong cut = LogCut.interrupted(logDirectory);
        if (cut.isPresent()) {
            LOG.warn("event=interrupted_cut_completed from={}", cut.getAsLong());
            LogFiles.cut(logDirectory, cut.getAsLong());
            LogCut.end(logDirectory);
        }
        List<LogFile> files = LogFiles.contiguous(logDirectory, snapshotIndex);
        LogFiles.checkReaches(logDirectory, snapshotIndex);
        long end = -1;
        for (LogFile file : files) {
            Checked checked = check(file, entries);
            end = checked.intact().lastIndex();
            if (checked.rest() == Rest.DAMAGED) {
                throw damaged(file, checked.intact().end());
            }
            if (checked.rest() == Rest.TORN) {
                requireCommitted(end);
                cutOff(file, checked.intact().end());
            }
        }
        requireCommitted(end);
        LongSyncMark.remove(logDirectory);
        return Math.max(end, snapshotIndex);
    }

    /**
     * Checks the log of a running member, and changes nothing. The open file may be growing, so it only has to contain
     * the committed entries.
     *
     * @param files the files, listed after {@code committedIndex} was known and before {@code snapshotIndex} was
     * @param checked the results of reading the files; a file without a result is judged by its name
     */
    static void inspect(
            Path logDirectory,
            List<LogFile> files,
            Map<LogFile, Checked> checked,
            long snapshotIndex,
            long committedIndex)
            throws StartRejectedException {
        List<LogFile> needed = LogFiles.afterLastGap(files, snapshotIndex);
        LogFiles.checkReaches(
                logDirectory,
                needed.isEmpty() ? LogFiles.NO_LOG : needed.getFirst().first(),
                snapshotIndex);
        long end = -1;
        for (LogFile file : needed) {
            Checked result = checked.get(file);
            end = result == null
                    ? file.last().orElse(committedIndex)
                    : result.intact().lastIndex();
            if (result != null && result.rest() == Rest.DAMAGED && (!file.isOpen() || end < committedIndex)) {
                throw damaged(file, result.intact().end());
            }
        }
        new LogCheck(logDirectory, snapshotIndex, committedIndex).requireCommitted(end);
    }

    private void requireCommitted(long end) throws StartRejectedException {
        if (Math.max(end, snapshotIndex) < committedIndex) {
            throw new StartRejectedException(
                    Reason.LOG_SHORT,
                    "log in " + logDirectory + " ends at entry " + Math.max(end, snapshotIndex)
                            + ", but this member had committed entries up to " + committedIndex
                            + ": it has lost acknowledged writes and must not vote again");
        }
    }

    /** Reads a file without changing it. */
    public static Checked check(LogFile file, EntryReader reader) throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(file.path().toFile(), "r")) {
            long zeros = zerosFrom(content);
            if (!hasHeader(content)) {
                boolean isNew = file.isOpen() && zeros < LogRecords.HEADER.length && isStartOfHeader(content, zeros);
                return new Checked(new IntactPart(file.first() - 1, 0), isNew ? Rest.NOTHING : Rest.DAMAGED);
            }
            IntactPart intact = LogRecords.read(file.path(), file.first(), reader);
            boolean isComplete =
                    file.isOpen() || intact.lastIndex() == file.last().orElseThrow();
            if (isComplete && zeros <= intact.end()) {
                return new Checked(intact, Rest.NOTHING);
            }
            boolean isTorn = file.isOpen() && isTorn(file, content, intact, zeros);
            return new Checked(intact, isTorn ? Rest.TORN : Rest.DAMAGED);
        }
    }

    private static void cutOff(LogFile file, long position) throws IOException {
        LOG.warn("event=torn_log_record_removed file={} position={}", file.path(), position);
        try (RandomAccessFile content = new RandomAccessFile(file.path().toFile(), "rw")) {
            content.setLength(position);
            content.getFD().sync();
        }
    }

    private static boolean isTorn(LogFile file, RandomAccessFile content, IntactPart intact, long zeros)
            throws IOException {
        long bytes = zeros - intact.end();
        if (bytes > ANALYSED_BYTES_MAX) {
            return false;
        }
        BadRecord record = new BadRecord(
                intact.end(), read(content, intact.end(), (int) bytes), content.length() - zeros, intact.lastIndex());
        return record.isTorn(
                LongSyncMark.covers(Objects.requireNonNull(file.path().getParent()), intact.lastIndex() + 1));
    }

    private static boolean hasHeader(RandomAccessFile content) throws IOException {
        int length = LogRecords.HEADER.length;
        return content.length() >= length && Arrays.equals(read(content, 0, length), LogRecords.HEADER);
    }

    private static boolean isStartOfHeader(RandomAccessFile content, long length) throws IOException {
        return Arrays.equals(read(content, 0, (int) length), Arrays.copyOf(LogRecords.HEADER, (int) length));
    }

    private static StartRejectedException damaged(LogFile file, long position) {
        return new StartRejectedException(
                Reason.LOG_DAMAGED,
                "log file " + file.path() + " is damaged at byte " + position + " of " + size(file.path())
                        + ": this member has to be replaced");
    }

    private static String size(Path path) {
        try {
            return Long.toString(Files.size(path));
        } catch (IOException e) {
            return "unknown";
        }
    }

    /** The position at which the file's trailing zeros begin. */
    private static long zerosFrom(RandomAccessFile content) throws IOException {
        long end = content.length();
        while (end > 0) {
            int length = (int) Math.min(CHUNK_BYTES, end);
            byte[] chunk = read(content, end - length, length);
            for (int i = length - 1; i >= 0; i--) {
                if (chunk[i] != 0) {
                    return end - length + i + 1;
                }
            }
            end -= length;
        }
        return 0;
    }

    private static byte[] read(RandomAccessFile content, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        content.seek(position);
        content.readFully(bytes);
        return bytes;
    }
}
