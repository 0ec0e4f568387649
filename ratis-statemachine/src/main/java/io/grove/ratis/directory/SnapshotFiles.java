package io.grove.ratis.directory;

import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.machine.MachineState;
import io.grove.snapshot.HeapFitCheck;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot files of one member, with the names and the MD5 files that Ratis expects, since it sends them to members
 * that lag. A file with its final name is complete and on disk.
 */
public final class SnapshotFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);
    private static final int BUFFER_BYTES = 256 << 10;
    /** The fewest snapshots to keep, because the older one may be in transfer to another member. */
    private static final int KEPT_MIN = 2;

    private SnapshotFiles() {}

    /** Observes the writing of a snapshot. */
    public interface Progress {
        /** Throws an exception to stop the writing. */
        void check() throws IOException;
    }

    /** A loaded snapshot: its last log entry, and the state after that. */
    public record Loaded(TermIndex at, MachineState state) {}

    /** Complete snapshots in a directory, newest first. */
    public static List<SingleFileSnapshotInfo> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> describe(file).stream())
                    .sorted(Comparator.comparingLong(SingleFileSnapshotInfo::getIndex)
                            .reversed())
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The last index of the newest snapshot that is intact, -1 if there is none. Newer ones are set aside. */
    static long newestIntact(Path directory) throws IOException {
        for (SnapshotName snapshot : SnapshotName.list(List.of(directory))) {
            if (isIntact(snapshot.path())) {
                return snapshot.index();
            }
            LOG.error("event=snapshot_set_aside file={} reason=\"it is damaged\"", snapshot.path());
            setAside(snapshot.path());
        }
        return -1;
    }

    /** The same as {@link #newestIntact}, after syncing the snapshots to disk, so that older data may be deleted. */
    public static long newestDurable(Path directory) throws IOException {
        long index = newestIntact(directory);
        if (index >= 0) {
            for (Path file : entries(directory, "snapshot.")) {
                DurableFiles.force(file);
            }
            DurableFiles.force(directory);
            DurableFiles.force(directory.resolve(".."));
        }
        return index;
    }

    /**
     * Whether the snapshot matches its MD5 file. That file may itself be missing or damaged, for example by a full
     * disk, and the snapshot has checksums of its own: if they agree, the MD5 file is written again.
     */
    private static boolean isIntact(Path file) throws IOException {
        MD5Hash digest = md5Of(file);
        if (matchesMd5File(file, digest)) {
            return true;
        }
        if (!hasValidChecksums(file)) {
            return false;
        }
        LOG.warn("event=snapshot_md5_restored file={}: the snapshot is intact", file);
        MD5FileUtil.saveMD5File(file.toFile(), digest);
        DurableFiles.force(file.getParent());
        return true;
    }

    /**
     * Whether the snapshot matches its MD5 file. Unlike {@link #isIntact}, this never loads the snapshot into the heap.
     */
    static boolean matchesMd5File(Path file) throws IOException {
        return matchesMd5File(file, md5Of(file));
    }

    private static boolean matchesMd5File(Path file, MD5Hash digest) {
        return describe(file)
                .filter(info -> info.getFile().getFileDigest().equals(digest))
                .isPresent();
    }

    /**
     * Computes a file's MD5. Ratis's own method maps the file into memory, so Windows cannot rename or delete the file
     * until a garbage collection. That method also overflows at 2 GiB.
     */
    private static MD5Hash md5Of(Path file) throws IOException {
        MessageDigest md5 = MD5FileUtil.newMD5();
        try (InputStream in =
                new DigestInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), md5)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return MD5Hash.newInstance(md5.digest());
    }

    private static boolean hasValidChecksums(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            SnapshotReader.read(in);
            return in.read() < 0;
        } catch (NewerVersionException e) {
            throw new IOException(
                    "snapshot " + file + " has no valid MD5 file, and cannot be checked: " + e.getMessage(), e);
        } catch (FormatException e) {
            LOG.debug("event=snapshot_damaged file={}", file, e);
            return false;
        }
    }

    private static Optional<SingleFileSnapshotInfo> describe(Path file) {
        Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(
                file.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        try {
            MD5Hash digest = MD5FileUtil.readStoredMd5ForFile(file.toFile());
            return digest == null
                    ? Optional.empty()
                    : Optional.of(new SingleFileSnapshotInfo(
                            new FileInfo(file, digest), Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
        } catch (IOException e) {
            LOG.warn("event=snapshot_skipped file={} reason=\"{}\"", file, e.toString());
            return Optional.empty();
        }
    }

    /** Reads a snapshot when the member starts. A damaged one is set aside, and the result is null. */
    public static @Nullable Loaded readOrSetAside(SingleFileSnapshotInfo info, int knownFeatureLevel, Path logDirectory)
            throws IOException {
        try {
            return read(info, knownFeatureLevel);
        } catch (NewerVersionException e) {
            // The snapshot is intact but from a newer version. Falling back to an older snapshot would revert the
            // state.
            throw new IOException(new StartRejectedException(
                    StartRejectedException.Reason.UNUSABLE_DATA,
                    "snapshot " + info.getFile().getPath() + ": " + e.getMessage()));
        } catch (HeapTooSmallException e) {
            throw new IOException(new StartRejectedException(
                    StartRejectedException.Reason.HEAP_TOO_SMALL,
                    new HeapFitCheck().advice(HeapNeed.stateBytesMax(e.stateBytes(), info.getIndex(), logDirectory))));
        } catch (FileSystemException e) {
            // The file could not be opened, as when too many files are open. That does not mean that it is damaged.
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.error("event=snapshot_set_aside index={} reason=\"{}\"", info.getIndex(), e.toString());
            setAside(info.getFile().getPath());
            return null;
        }
    }

    /** Reads a snapshot and checks it against its MD5 file. */
    public static Loaded read(SingleFileSnapshotInfo info, int knownFeatureLevel) throws IOException {
        Path file = info.getFile().getPath();
        MessageDigest md5 = MD5FileUtil.newMD5();
        MachineState state;
        try (InputStream in =
                new DigestInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), md5)) {
            state = SnapshotReader.read(in, knownFeatureLevel);
            in.transferTo(OutputStream.nullOutputStream());
        }
        if (!MD5Hash.newInstance(md5.digest()).equals(info.getFile().getFileDigest())) {
            throw new IOException("snapshot " + file + " does not match its MD5 file");
        }
        return new Loaded(info.getTermIndex(), state);
    }

    /**
     * Writes a snapshot in this order: temporary name, fsync, MD5 file, final name.
     *
     * @param progress called periodically while the file is written
     */
    public static SingleFileSnapshotInfo write(Path directory, TermIndex at, MachineState state, Progress progress)
            throws IOException {
        // This does not create the directory, which must not exist while Ratis installs the leader's snapshot.
        File file = directory
                .resolve(SimpleStateMachineStorage.getSnapshotFileName(at.getTerm(), at.getIndex()))
                .toFile();
        Path temporary = directory.resolve(file.getName() + ".tmp");
        MessageDigest md5 = MD5FileUtil.newMD5();
        MD5Hash digest;
        try {
            try (FileOutputStream raw = new FileOutputStream(temporary.toFile())) {
                OutputStream out = new DigestOutputStream(
                        new BufferedOutputStream(new CheckedStream(raw, progress), BUFFER_BYTES), md5);
                SnapshotWriter.write(state, out);
                out.flush();
                raw.getFD().sync();
            }
            digest = MD5Hash.newInstance(md5.digest());
            MD5FileUtil.saveMD5File(file, digest);
            DurableFiles.rename(temporary, file.toPath());
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
        return new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), at.getTerm(), at.getIndex());
    }

    /**
     * Removes all but the newest {@code kept} snapshots. The third and older ones are kept only while all fit into the
     * size limit.
     */
    public static void removeOld(Path directory, int kept, long bytesKept, Consumer<Path> beforeDeletion)
            throws IOException {
        List<SingleFileSnapshotInfo> all = list(directory);
        int left = 0;
        long bytes = 0;
        for (SingleFileSnapshotInfo info : all) {
            bytes += info.getFile().getFileSize();
            if (left >= kept || (left >= KEPT_MIN && bytes > bytesKept)) {
                break;
            }
            left++;
        }
        for (SingleFileSnapshotInfo old : all.subList(left, all.size())) {
            Path file = old.getFile().getPath();
            beforeDeletion.accept(file);
            Files.deleteIfExists(file);
            Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(file.toFile()).toPath());
        }
    }

    /** Renames a file that cannot be read, and keeps it for analysis. */
    static void setAside(Path file) throws IOException {
        DurableFiles.rename(file, file.resolveSibling(file.getFileName() + ".corrupt"));
        Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(file.toFile()).toPath());
    }

    /**
     * Completes an installation that a crash has interrupted: Ratis moves the directory of snapshots away, renames the
     * received directory to replace it and removes the old one. After the first step there is no snapshot, though the
     * log needs one. Partly received snapshots are deleted, too, and the {@link ReceivedList} is settled.
     */
    public static void finishInstall(Path groupDirectory) throws IOException {
        Path snapshots = groupDirectory.resolve("sm");
        List<Path> movedAway = entries(groupDirectory, "sm.tmp");
        if (!movedAway.isEmpty() && !Files.exists(snapshots)) {
            Path last = movedAway.getLast();
            LOG.warn("event=snapshots_restored folder={}: the leader's snapshot was not fully installed", last);
            DurableFiles.rename(last, snapshots);
        }
        for (Path left : entries(groupDirectory, "sm.tmp")) {
            // The new name of the received directory may be in the page cache only.
            DurableFiles.force(groupDirectory);
            FileUtils.deleteFully(left);
        }
        for (Path left : entries(groupDirectory.resolve("tmp"), "snapshot-")) {
            FileUtils.deleteFully(left);
        }
        ReceivedList.settle(groupDirectory);
    }

    /**
     * Syncs the received snapshots to disk. Ratis does not, yet removes the older snapshots when it installs them, so a
     * power failure could destroy both.
     */
    public static void forceReceived(Path temporary) throws IOException {
        for (Path part : entries(temporary, "snapshot-")) {
            try (Stream<Path> content = Files.walk(part)) {
                for (Path path : content.sorted(Comparator.reverseOrder()).toList()) {
                    DurableFiles.force(path);
                }
            }
        }
    }

    /** The entries of a directory, if it exists, whose names begin with this prefix; in order. */
    public static List<Path> entries(Path directory, String prefix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    public static boolean isAnythingIn(Path directory) throws IOException {
        return !entries(directory, "").isEmpty();
    }

    /** Removes partly written files that a crash left. */
    static void removeTemporary(Path directory) throws IOException {
        for (Path file : temporary(directory)) {
            Files.deleteIfExists(file);
        }
    }

    /** The bytes written so far of the snapshot in progress. */
    public static long temporaryBytes(Path directory) throws IOException {
        return temporary(directory).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private static List<Path> temporary(Path directory) throws IOException {
        return entries(directory, "").stream()
                .filter(file -> file.toString().endsWith(".tmp"))
                .toList();
    }

    private static final class CheckedStream extends OutputStream {
        private final OutputStream out;
        private final Progress progress;

        CheckedStream(OutputStream out, Progress progress) {
            this.out = out;
            this.progress = progress;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            progress.check();
            out.write(bytes, offset, length);
        }
    }
}
