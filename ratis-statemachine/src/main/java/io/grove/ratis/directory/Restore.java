package io.grove.ratis.directory;

import io.grove.codec.FormatException;
import io.grove.machine.MachineState;
import io.grove.machine.Restoration;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.snapshot.BackupInput;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.snapshot.SnapshotReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.OptionalLong;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backup that seeds a new ensemble instead of an empty state: it becomes the snapshot before the first log entry.
 * Its content is part of the group id, so that initial members with different backups do not communicate at all.
 */
public final class Restore {
    private static final Logger LOG = LoggerFactory.getLogger(Restore.class);
    private static final int BUFFER_BYTES = 256 << 10;

    /** The term and index of the restored snapshot, which precede any entry that an election may add to the log. */
    private static final TermIndex BEFORE_THE_LOG = TermIndex.valueOf(0, 0);

    private final Path file;

    /** An unnamed temporary copy of a backup that came from a pipe; null for a backup that can be read again. */
    private final @Nullable FileChannel kept;

    private final RatisSettings.Storage settings;
    private final String identity;
    private final int knownFeatureLevel;

    private Restore(
            Path file,
            @Nullable FileChannel kept,
            RatisSettings.Storage settings,
            String identity,
            int knownFeatureLevel) {
        this.file = file;
        this.kept = kept;
        this.settings = settings;
        this.identity = identity;
        this.knownFeatureLevel = knownFeatureLevel;
    }

    /** The configured backup; null if there is none. */
    static @Nullable Restore of(RatisSettings.Storage settings, int knownFeatureLevel) throws StartRejectedException {
        Path file = settings.restoreFrom();
        if (file == null) {
            return null;
        }
        MessageDigest sha = sha256();
        try (InputStream in = new DigestInputStream(BackupInput.open(file), sha)) {
            FileChannel kept = null;
            if (BackupInput.isStandardInput(file) || !Files.isRegularFile(file)) {
                kept = kept(in);
            } else {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return new Restore(file, kept, settings, HexFormat.of().formatHex(sha.digest()), knownFeatureLevel);
        } catch (IOException e) {
            throw rejected(file, e);
        }
    }

    /**
     * Rejects a backup that cannot be opened, and returns whether it is a regular file. A pipe is not opened, because
     * the next start needs its content.
     */
    static boolean requireReadable(Path file) throws StartRejectedException {
        if (BackupInput.isStandardInput(file) || (Files.exists(file) && !Files.isRegularFile(file))) {
            return false;
        }
        try {
            BackupInput.open(file).close();
            return true;
        } catch (IOException e) {
            throw rejected(file, e);
        }
    }

    private static FileChannel kept(InputStream in) throws IOException {
        FileChannel kept = FileChannel.open(
                Files.createTempFile("grove-restore", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            in.transferTo(Channels.newOutputStream(kept));
            return kept;
        } catch (IOException e) {
            kept.close();
            throw e;
        }
    }

    private static StartRejectedException rejected(Path file, IOException why) {
        boolean isOfTheContent = why instanceof FormatException || why instanceof HeapTooSmallException;
        String text = isOfTheContent ? ": " + why.getMessage() : " cannot be read: " + FileFault.text(why);
        return new StartRejectedException(Reason.BAD_BACKUP, "backup " + file + text, why);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** A hash of the backup's content, which does not depend on compression. */
    String identity() {
        return identity;
    }

    Path file() {
        return file;
    }

    /**
     * Rejects a backup that is damaged, truncated or of a newer version, before anything is written.
     *
     * @return the state in the backup
     */
    MachineState verified() throws StartRejectedException {
        try {
            if (kept != null) {
                InputStream in = Channels.newInputStream(kept.position(0));
                return SnapshotReader.read(new BufferedInputStream(in, BUFFER_BYTES), knownFeatureLevel);
            }
            try (InputStream in = BackupInput.open(file)) {
                return SnapshotReader.read(in, knownFeatureLevel);
            }
        } catch (IOException e) {
            throw rejected(file, e);
        }
    }

    /** Writes the backup into the snapshot directory of a new member. */
    public SingleFileSnapshotInfo writeTo(Path directory) throws IOException, StartRejectedException {
        OptionalLong timeMs = timeMs();
        MachineState state =
                timeMs.isPresent() ? Restoration.of(verified(), timeMs.getAsLong()) : Restoration.of(verified());
        SingleFileSnapshotInfo written = SnapshotFiles.write(directory, BEFORE_THE_LOG, state, () -> {});
        if (kept != null) {
            kept.close();
        }
        LOG.info(
                "event=backup_restored file={} zxid={} digest={}",
                file,
                state.zxid(),
                HexFormat.of().toHexDigits(state.digest()));
        return written;
    }

    /**
     * The time of the restore. Several initial members derive it from the directory creation times in their marker
     * files, so that it is the same for all of them, and after an interruption. Empty if one of them runs an earlier
     * version, which restores without a time.
     */
    private OptionalLong timeMs() throws IOException {
        MemberMarker marker = MemberMarker.read(settings.directory())
                .orElseThrow(() -> new IOException("file " + MemberMarker.FILE + " is damaged"));
        int initialMembers = marker.initialMembers().size();
        if (initialMembers == 1) {
            return OptionalLong.of(settings.startMs());
        }
        return marker.directories().size() == initialMembers
                ? DirectoryNumber.timeMs(marker.directories().values())
                : OptionalLong.empty();
    }
}
