package io.grove.ratis.transport;

import io.grove.file.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import org.apache.ratis.server.RaftServer;

/**
 * A marker file beside the log that exists during a log truncation, which removes entries that a new leader does not
 * have. Ratis 3.3.1 deletes files, shortens one and renames it; a crash in between leaves what looks like damage
 * (RB-14). With this file the member completes the truncation at its next start.
 */
public final class LogCut {
    private static final String FILE = "grove.cut";

    private LogCut() {}

    /** The path of the marker file in this log directory, whether or not it exists. */
    public static Path file(Path logDirectory) {
        return logDirectory.resolve(FILE);
    }

    /** The directory of a division's log, and of its term, vote and member list. */
    static Path directoryOf(RaftServer.Division division) {
        return division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    }

    /** Records that all entries from this index on are going to be removed. */
    static void begin(Path logDirectory, long index) throws IOException {
        try (FileChannel file = FileChannel.open(
                file(logDirectory),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap((index + "\n").getBytes(StandardCharsets.US_ASCII)));
            file.force(true);
        }
        Fsync.sync(logDirectory);
    }

    /** Records that the truncation is complete. This must be on disk before any replacement entry is acknowledged. */
    public static void end(Path logDirectory) throws IOException {
        Files.deleteIfExists(file(logDirectory));
        Fsync.sync(logDirectory);
    }

    /** The first entry that was to be removed when the member stopped; empty if no truncation was interrupted. */
    public static OptionalLong interrupted(Path logDirectory) throws IOException {
        Path file = file(logDirectory);
        if (!Files.exists(file)) {
            return OptionalLong.empty();
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        // An incomplete record is ignored: the truncation begins only after the whole record is on disk.
        return text.matches("\\d{1,18}\n") ? OptionalLong.of(Long.parseLong(text.strip())) : OptionalLong.empty();
    }
}
