package io.grove.ratis.directory;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grove.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The file that shows that a member has stopped, also in a copy of its directory. It holds a checksum of the final
 * {@link MemberMemory}, so it is void in a copy that was begun before the stop.
 */
public final class StopMark {
    private static final String FILE = "grove.stopped";

    private StopMark() {}

    public static boolean isOn(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.exists(file)
                && hasMemory(directory)
                && Arrays.equals(Files.readAllBytes(file), content(directory));
    }

    /** The mark is not synced: a directory that has lost it is only trusted less. */
    static void write(Path directory) throws IOException {
        if (hasMemory(directory)) {
            Files.write(PrivateFiles.ensureFile(directory.resolve(FILE)), content(directory));
        }
    }

    static void remove(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(FILE))) {
            DurableFiles.force(directory);
        }
    }

    private static boolean hasMemory(Path directory) {
        return Files.isRegularFile(directory.resolve(MemberMemory.FILE));
    }

    private static byte[] content(Path directory) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(Files.readAllBytes(directory.resolve(MemberMemory.FILE)));
        return (Long.toHexString(crc.getValue()) + "\n").getBytes(US_ASCII);
    }
}
