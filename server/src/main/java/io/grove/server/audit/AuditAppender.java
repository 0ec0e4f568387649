package io.grove.server.audit;

import io.grove.file.PrivateFiles;
import io.grove.file.Retention;
import io.grove.server.audit.AuditFiles.AuditFile;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends lines to the newest audit file, and rotates the file when it is large or old. A file that was deleted or
 * moved externally is replaced. A failed write leaves no partial lines. Not thread-safe.
 */
final class AuditAppender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final long FILE_MS = TimeUnit.DAYS.toMillis(1);
    /** A file is rotated at the total size limit divided by this number. */
    private static final int FILES = 8;

    private final AuditFiles files;
    private final Limits limits;
    private final Retention retention;
    private @Nullable OpenFile open;
    private long lastBegin;
    private volatile BooleanSupplier hasTenants = () -> true;

    /**
     * The limits for all audit files.
     * @param bytesMax the maximum total size
     * @param ageMsMax how long files are kept
     * @param freeBytesMin the disk space to leave free, because the member needs the same disk
     */
    record Limits(long bytesMax, long ageMsMax, long freeBytesMin) {}

    /** A file and its file system key, which is null if the file system has no keys. */
    private record OpenFile(
            Path path,
            long begin,
            FileChannel channel,
            @Nullable Object key) {}

    AuditAppender(AuditFiles files, Limits limits, Ticker ticker) {
        this.files = files;
        this.limits = limits;
        this.retention = new Retention(limits.ageMsMax(), ticker::wallMillis, ticker::nanos);
    }

    /**
     * Enables {@link AuditThinning} only while the condition holds. Thinning takes CPU time, so the oldest files of an
     * ensemble without tenants are simply deleted.
     */
    void thinOnlyIf(BooleanSupplier condition) {
        hasTenants = condition;
    }

    /** Adds complete lines at the end. */
    void append(ByteBuffer lines, long nowMs) throws IOException {
        OpenFile file = open(lines.remaining(), nowMs);
        long end = file.channel().size();
        try {
            while (lines.hasRemaining()) {
                file.channel().write(lines);
            }
        } catch (IOException e) {
            try {
                file.channel().truncate(end);
            } finally {
                close();
            }
            throw e;
        }
    }

    private OpenFile open(int bytes, long nowMs) throws IOException {
        PrivateFiles.ensureDirectory(files.directory());
        long free = files.directory().toFile().getUsableSpace();
        if (free < limits.freeBytesMin() + bytes) {
            // Closes the file, because deleting it would free no space while it is open.
            close();
            throw new IOException("only " + (free >> 20) + " MiB are free, and " + (limits.freeBytesMin() >> 20)
                    + " MiB must remain free");
        }
        OpenFile current = open == null ? reopened() : open;
        if (current != null && isInPlace(current) && !isFull(current, bytes, nowMs)) {
            return current;
        }
        close();
        long begin = Math.max(lastBegin + 1, TimeUnit.MILLISECONDS.toSeconds(nowMs));
        OpenFile next = opened(PrivateFiles.createFile(files.path(begin)), begin);
        prune();
        return next;
    }

    /**
     * Reopens the newest file that an earlier process of this member left; null if there is none, or its last line is
     * incomplete.
     */
    private @Nullable OpenFile reopened() throws IOException {
        List<AuditFile> all = files.list();
        if (all.isEmpty()) {
            return null;
        }
        AuditFile newest = all.getFirst();
        lastBegin = Math.max(lastBegin, newest.begin());
        return endsWithLine(newest) ? opened(newest.path(), newest.begin()) : null;
    }

    private static boolean endsWithLine(AuditFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path())) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return channel.size() == 0 || (channel.read(last, channel.size() - 1) == 1 && last.get(0) == '\n');
        }
    }

    private OpenFile opened(Path path, long begin) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.APPEND);
        OpenFile opened = new OpenFile(path, begin, channel, key(path));
        open = opened;
        lastBegin = begin;
        return opened;
    }

    private static @Nullable Object key(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    private static boolean isInPlace(OpenFile file) throws IOException {
        try {
            Object key = key(file.path());
            return key == null || key.equals(file.key());
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private boolean isFull(OpenFile file, int bytes, long nowMs) throws IOException {
        long size = file.channel().size();
        return (size > 0 && size + bytes > limits.bytesMax() / FILES)
                || nowMs - TimeUnit.SECONDS.toMillis(file.begin()) > Math.min(FILE_MS, limits.ageMsMax());
    }

    /** Deletes the files that are too old, and shrinks those beyond the size limit with {@link AuditThinning}. */
    void prune() throws IOException {
        long fileBytes = limits.bytesMax() / FILES;
        long cutoffMs = retention.cutoffMs();
        List<AuditFile> oldest = new ArrayList<>();
        // Reserves space for the open file to grow to full size, and as much again for AuditThinning's output file and
        // its temporary copy.
        boolean thins = hasTenants.getAsBoolean();
        long bytes = (thins ? 2 : 1) * fileBytes;
        for (AuditFile file : files.list()) {
            bytes += file.begin() == lastBegin ? 0 : file.bytes();
            if (file.lastMs() < cutoffMs) {
                Files.deleteIfExists(file.path());
            } else if (bytes > limits.bytesMax() || file.path().endsWith(AuditFiles.THINNED)) {
                oldest.add(0, file);
            }
        }
        Path thinned = files.directory().resolve(AuditFiles.THINNED);
        Path temporary = Path.of(thinned + ".part");
        try {
            if (thins
                    && !oldest.isEmpty()
                    && files.directory().toFile().getUsableSpace() > limits.freeBytesMin() + fileBytes) {
                long dropped = new AuditThinning(oldest, cutoffMs).write(temporary, thinned, fileBytes / 2);
                if (dropped > 0) {
                    LOG.info("event=audit_thinned file={} dropped={}", thinned, dropped);
                }
            }
        } finally {
            // Deletes the oldest files even if AuditThinning has failed, so that the size limit holds.
            oldest.removeIf(file -> file.path().equals(thinned));
            for (AuditFile file : oldest) {
                Files.deleteIfExists(file.path());
            }
            Files.deleteIfExists(temporary);
        }
    }

    @Override
    public void close() throws IOException {
        OpenFile closing = open;
        open = null;
        if (closing != null) {
            closing.channel().close();
        }
    }
}
