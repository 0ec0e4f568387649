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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that stores the {@link AuditProgress} beside the audit files. It has a header with the format version, the
 * zxid and {@code isComplete}, followed by the id and epoch of each attached session; a session's last entry
 * counts. Like the records, it is not fsynced. Not thread-safe.
 */
final class ProgressFile {
    static final String NAME = "progress";

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 2 + Long.BYTES;
    private static final int SESSION_BYTES = 2 * Long.BYTES;
    private static final int OUTDATED_ALLOWED = 1_000;

    private final Path directory;
    private final Path file;
    private @Nullable PersistentSortedMap<SessionId, Long> attachedInFile;
    private long entriesInFile;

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

    /**
     * Stores the progress. Sessions come and go all the time, so new ones are appended, and the file is rewritten only
     * when most of its entries are outdated. Those do no harm, because an epoch is never used again.
     */
    void write(AuditProgress progress) throws IOException {
        PersistentSortedMap<SessionId, Long> stored = attachedInFile;
        attachedInFile = null; // After a failure, the file's content is unknown.
        boolean isCompact = entriesInFile <= 2L * progress.attached().size() + OUTDATED_ALLOWED;
        if (stored == null || !isCompact || !update(stored, progress)) {
            replace(progress);
            entriesInFile = progress.attached().size();
        }
        attachedInFile = progress.attached();
    }

    /** Returns false if the file was deleted. */
    private boolean update(PersistentSortedMap<SessionId, Long> stored, AuditProgress progress) throws IOException {
        List<Map.Entry<SessionId, Long>> added = added(stored, progress.attached());
        try {
            if (!added.isEmpty()) {
                Files.write(file, encoded(new byte[0], added, added.size()), StandardOpenOption.APPEND);
                entriesInFile += added.size();
            }
            Files.write(file, header(progress), StandardOpenOption.WRITE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** The entries that the earlier map lacks, found in one pass over both maps. */
    @SuppressWarnings("ReferenceEquality") // The maps are immutable, and usually the same object.
    private static List<Map.Entry<SessionId, Long>> added(
            PersistentSortedMap<SessionId, Long> earlier, PersistentSortedMap<SessionId, Long> later) {
        if (earlier == later) {
            return List.of();
        }
        List<Map.Entry<SessionId, Long>> added = new ArrayList<>();
        Iterator<Map.Entry<SessionId, Long>> unread = earlier.iterator();
        Map.Entry<SessionId, Long> old = null;
        for (Map.Entry<SessionId, Long> entry : later) {
            while (unread.hasNext() && (old == null || old.getKey().compareTo(entry.getKey()) < 0)) {
                old = unread.next();
            }
            if (old == null
                    || !old.getKey().equals(entry.getKey())
                    || !old.getValue().equals(entry.getValue())) {
                added.add(entry);
            }
        }
        return Collections.unmodifiableList(added);
    }

    private static byte[] encoded(byte[] header, Iterable<Map.Entry<SessionId, Long>> sessions, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(header.length + count * SESSION_BYTES);
        bytes.put(header);
        for (Map.Entry<SessionId, Long> session : sessions) {
            bytes.putLong(session.getKey().value()).putLong(session.getValue());
        }
        return bytes.array();
    }

    private void replace(AuditProgress progress) throws IOException {
        byte[] bytes = encoded(
                header(progress), progress.attached(), progress.attached().size());
        PrivateFiles.ensureDirectory(directory);
        Path temporary = directory.resolve(NAME + ".part");
        Files.deleteIfExists(temporary);
        Files.write(PrivateFiles.createFile(temporary), bytes);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static byte[] header(AuditProgress progress) {
        byte[] header = new byte[HEADER_BYTES];
        ByteBuffer.wrap(header).put(VERSION).putLong(progress.zxid()).put((byte) (progress.isComplete() ? 1 : 0));
        return header;
    }
}
