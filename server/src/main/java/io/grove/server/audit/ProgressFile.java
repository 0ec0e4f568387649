package io.grove.server.audit;

import io.grove.collection.PersistentSortedMap;
import io.grove.file.PrivateFiles;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that stores the {@link AuditProgress} beside the audit files. It has a header with the format version, the
 * zxid and {@code isComplete}, followed by the id and epoch of each attached session. Like the records, it is not
 * fsynced. Not thread-safe.
 */
final class ProgressFile {
    static final String NAME = "progress";

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 2 + Long.BYTES;
    private static final int SESSION_BYTES = 2 * Long.BYTES;

    private final Path directory;
    private final Path file;
    private @Nullable PersistentSortedMap<SessionId, Long> attachedInFile;

    ProgressFile(Path directory) {
        this.directory = directory;
        this.file = directory.resolve(NAME);
    }

    /** The stored progress; unknown if the file is missing or unreadable. */
    AuditProgress read() {
        try {
            return Files.exists(file) ? decoded(ByteBuffer.wrap(Files.readAllBytes(file))) : AuditProgress.UNKNOWN;
        } catch (IOException e) {
            LOG.warn("event=audit_progress_unreadable file={} cause=\"{}\"", file, e.toString());
            return AuditProgress.UNKNOWN;
        }
    }

    private static AuditProgress decoded(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() % SESSION_BYTES != HEADER_BYTES || bytes.get() != VERSION) {
            throw new IOException("the file is damaged, or has an unknown format");
        }
        long zxid = bytes.getLong();
        boolean isComplete = bytes.get() != 0;
        PersistentSortedMap<SessionId, Long> attached = PersistentSortedMap.empty();
        while (bytes.hasRemaining()) {
            attached = attached.plus(new SessionId(bytes.getLong()), bytes.getLong());
        }
        return new AuditProgress(zxid, attached, isComplete);
    }

    /** Stores the progress. While the sessions are unchanged, which is usual, only the header is overwritten. */
    @SuppressWarnings("ReferenceEquality") // The map is immutable, and comparing its entries would cost too much.
    void write(AuditProgress progress) throws IOException {
        if (progress.attached() != attachedInFile || !overwriteHeader(progress)) {
            replace(progress);
            attachedInFile = progress.attached();
        }
    }

    /** Returns false if the file was deleted. */
    private boolean overwriteHeader(AuditProgress progress) throws IOException {
        try {
            Files.write(file, header(progress), StandardOpenOption.WRITE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private void replace(AuditProgress progress) throws IOException {
        ByteBuffer bytes =
                ByteBuffer.allocate(HEADER_BYTES + progress.attached().size() * SESSION_BYTES);
        bytes.put(header(progress));
        for (Map.Entry<SessionId, Long> session : progress.attached()) {
            bytes.putLong(session.getKey().value()).putLong(session.getValue());
        }
        PrivateFiles.ensureDirectory(directory);
        Path temporary = directory.resolve(NAME + ".part");
        Files.deleteIfExists(temporary);
        Files.write(PrivateFiles.createFile(temporary), bytes.array());
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static byte[] header(AuditProgress progress) {
        byte[] header = new byte[HEADER_BYTES];
        ByteBuffer.wrap(header).put(VERSION).putLong(progress.zxid()).put((byte) (progress.isComplete() ? 1 : 0));
        return header;
    }
}
