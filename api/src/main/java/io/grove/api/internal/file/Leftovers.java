package io.grove.api.internal.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The temporary files that killed processes leave behind. A running writer holds a lock on its {@link PartFile}. If a
 * file system's locks do not reach other hosts, a running writer can lose its file. It then fails, and no other file
 * takes its place.
 */
public final class Leftovers {
    private static final String SUFFIX = ".part";

    private Leftovers() {}

    static Path newName(Path stem) {
        String random = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        return stem.resolveSibling(stem.getFileName() + "." + random + SUFFIX);
    }

    /** Deletes the temporary files with this stem that no process is writing. */
    public static void delete(Path stem) throws IOException {
        Pattern names = Pattern.compile(
                Pattern.quote(String.valueOf(stem.getFileName())) + "\\.[0-9a-f]{8}" + Pattern.quote(SUFFIX));
        List<Path> parts;
        try (Stream<Path> files = Files.list(stem.resolveSibling("."))) {
            parts = files.filter(file ->
                            names.matcher(String.valueOf(file.getFileName())).matches())
                    .toList();
        }
        for (Path part : parts) {
            if (!mayBeInUse(part)) {
                Files.deleteIfExists(part);
            }
        }
    }

    /** Protects a file from {@link #delete} until the channel is closed. */
    static void markInUse(FileChannel channel) {
        try {
            var _ = tryLock(channel);
        } catch (IOException | OverlappingFileLockException _) {
            // Without locks, no file is treated as a leftover.
        }
    }

    private static boolean mayBeInUse(Path part) {
        if (!Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            return tryLock(channel) == null;
        } catch (IOException | OverlappingFileLockException _) {
            return true;
        }
    }

    /** Locks a byte beyond any content, because on Windows a lock also keeps readers out. */
    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        return channel.tryLock(Long.MAX_VALUE - 1, 1, false);
    }
}
