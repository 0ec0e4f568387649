package io.grove.server.backup;

import io.grove.api.internal.file.PartFile;
import io.grove.file.Fsync;
import io.grove.file.PrivateFiles;
import io.grove.machine.MachineState;
import io.grove.snapshot.SnapshotOrigin;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One ensemble's backups in a directory, which other members and ensembles may share. A file gets its final name once
 * it is complete, synced and read back. The name contains the time, because copying a file loses its timestamp. The
 * clock may have been wrong, however, so backups are ordered by the zxids in the files.
 */
final class BackupDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int SPACE_CHECK_BYTES = 4 << 20;
    /**
     * The largest backup file that is read to find out whether its state is empty. Reading a larger file would need
     * much memory.
     */
    private static final int EMPTY_BYTES_MAX = 16 << 10;

    private final Path directory;
    private final String cluster;
    private final String member;
    private final long freeBytesMin;
    private final Pattern names;
    /**
     * Caches the files read since backups were last deleted, because there may be thousands and checks are frequent.
     */
    private final Map<Path, Backup> known = new ConcurrentHashMap<>();

    /**
     * One backup, and when it was made according to its name.
     *
     * @param isEmpty whether it is from before the first write; earlier versions made such backups
     */
    record Backup(Path file, Instant time, SnapshotOrigin origin, boolean isEmpty) {}

    /**
     * Does no I/O yet.
     * @param freeBytesMin the disk space to leave free, because the member may need the same disk
     */
    BackupDirectory(Path directory, String cluster, String member, long freeBytesMin) {
        this.directory = directory;
        this.cluster = cluster;
        this.member = member;
        this.freeBytesMin = freeBytesMin;
        this.names = Pattern.compile(Pattern.quote(cluster) + "-(\\d{8}T\\d{6}Z)-[A-Za-z0-9_-]+\\.grove");
    }

    /**
     * Lists an ensemble's backups, newest first. Backups with a higher zxid than the ensemble's are omitted: if the
     * ensemble has no id, only the zxid shows that they are foreign.
     * @param current the ensemble's id and zxid
     * @param latest among backups with the same zxid, those dated after this time count as the oldest
     */
    List<Backup> backups(SnapshotOrigin current, Instant latest) throws IOException {
        Comparator<Backup> oldestFirst = Comparator.<Backup>comparingLong(
                        backup -> backup.origin().zxid())
                .thenComparing(backup -> !backup.time().isAfter(latest))
                .thenComparing(Backup::time);
        try (Stream<Path> files = Files.list(directory)) {
            Set<Path> present = files.collect(Collectors.toSet());
            known.keySet().retainAll(present);
            return present.stream()
                    .flatMap(file -> Stream.ofNullable(known.computeIfAbsent(file, this::read)))
                    .filter(backup -> backup.origin().ensemble().equals(current.ensemble())
                            && backup.origin().zxid() <= current.zxid())
                    .sorted(oldestFirst.reversed())
                    .toList();
        }
    }

    private @Nullable Backup read(Path file) {
        Matcher name = names.matcher(String.valueOf(file.getFileName()));
        if (!name.matches() || !Files.isRegularFile(file)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new Backup(file, TIME.parse(name.group(1), Instant::from), SnapshotOrigin.read(in), isEmpty(file));
        } catch (DateTimeException | IOException e) {
            // The date is invalid, or the file does not identify its ensemble. Such a file is neither used nor deleted.
            return null;
        }
    }

    private static boolean isEmpty(Path file) throws IOException {
        if (Files.size(file) > EMPTY_BYTES_MAX) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return EmptyState.matches(SnapshotReader.read(in));
        }
    }

    private Path fileAt(Instant time) {
        return directory.resolve(cluster + "-" + TIME.format(time) + "-" + member + ".grove");
    }

    /** The first second from this time on for which this member has no backup file. */
    Instant unusedTime(Instant from) {
        Instant time = from;
        while (Files.exists(fileAt(time))) {
            time = time.plusSeconds(1);
        }
        return time;
    }

    /** Writes a backup, and checks what is on the disk. */
    Backup write(MachineState state, Optional<UUID> ensemble, Instant now) throws IOException {
        Path file = fileAt(now);
        // The stem has no time, so that the partial file of a killed member is deleted.
        Path stem = directory.resolve(
                cluster + "-" + member + ensemble.map(id -> "-" + id).orElse(""));
        try (PartFile part = PartFile.create(stem, PrivateFiles.fileAttributes(stem))) {
            long written = written(state, ensemble, part);
            if (checksum(part.path()) != written) {
                throw new IOException("the data read back from " + part.path() + " differs from what was written");
            }
            part.complete(String.valueOf(file.getFileName()));
        } catch (PartFile.DirectorySyncException e) {
            warnNotSynced(e);
        }
        return new Backup(file, now, new SnapshotOrigin(ensemble, state.zxid()), EmptyState.matches(state));
    }

    private void syncDirectory() {
        try {
            Fsync.sync(directory);
        } catch (IOException e) {
            warnNotSynced(e);
        }
    }

    /** Some network file systems cannot fsync a directory. The backup exists, so older ones must still be deleted. */
    private void warnNotSynced(IOException e) {
        LOG.warn("event=backup_folder_not_forced folder={} reason=\"{}\"", directory, e.toString());
    }

    private long written(MachineState state, Optional<UUID> ensemble, PartFile part) throws IOException {
        CRC32C checksum = new CRC32C();
        OutputStream out =
                new BufferedOutputStream(new FreeSpaceGuard(new CheckedOutputStream(part.out(), checksum)), 1 << 16);
        SnapshotWriter.write(state, ensemble, out);
        out.flush();
        part.endWriting();
        return checksum.getValue();
    }

    private static long checksum(Path file) throws IOException {
        CRC32C checksum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return checksum.getValue();
    }

    /** Deletes older backups, keeping {@code count} backups including the new one. */
    void keep(int count, Backup made) throws IOException {
        known.clear();
        List<Backup> surplus = backups(made.origin(), made.time()).stream()
                .filter(backup -> !backup.file().equals(made.file()))
                .skip(count - 1L)
                .toList();
        for (Backup old : surplus) {
            Files.deleteIfExists(old.file());
        }
    }

    /**
     * Deletes the backups of earlier states. Those of the same state stay, so that members that do this at once in a
     * shared directory do not delete each other's new backups.
     */
    void deleteBefore(Backup made) throws IOException {
        known.clear();
        for (Backup backup : backups(made.origin(), made.time())) {
            if (backup.origin().zxid() < made.origin().zxid()) {
                Files.deleteIfExists(backup.file());
            }
        }
        syncDirectory();
    }

    /** Fails the write before the disk is full. */
    private final class FreeSpaceGuard extends FilterOutputStream {
        private long uncheckedBytes = SPACE_CHECK_BYTES;

        FreeSpaceGuard(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] data, int offset, int length) throws IOException {
            uncheckedBytes += length;
            if (uncheckedBytes >= SPACE_CHECK_BYTES) {
                uncheckedBytes = 0;
                long free = Files.getFileStore(directory).getUsableSpace();
                if (free < freeBytesMin + SPACE_CHECK_BYTES) {
                    throw new IOException("only " + (free >> 20) + " MiB are free in " + directory + ", and "
                            + (freeBytesMin >> 20) + " MiB must remain free");
                }
            }
            out.write(data, offset, length);
        }
    }
}
