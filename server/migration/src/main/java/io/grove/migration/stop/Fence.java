package io.grove.migration.stop;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grove.file.Fsync;
import io.grove.migration.config.ServerConfig;
import io.grove.migration.file.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file that keeps a ZooKeeper server from starting. It has the name of the newest possible transaction log, so the
 * server reads it at every start, and exits because it is not a log. No data is moved, so an interruption cannot leave
 * a server that starts empty, and replacing the outdated data also removes the fence.
 *
 * @param paths the server's directories
 */
public record Fence(ServerConfig paths) {
    private static final byte[] TEXT = """
            This ZooKeeper was moved to Grove, and its data is outdated. This file keeps it from starting.
            Do not delete it while Grove serves: clients would find two ensembles.
            To return to ZooKeeper, follow "Go back to ZooKeeper" in Grove's manual.
            """.getBytes(US_ASCII);

    private static final Pattern RECEIPT = Pattern.compile("Fenced (server \\d+|the server):");

    /** The start of the line with which {@code grove move-fence} confirms the fence of the server with this id. */
    public static String receipt(OptionalLong number) {
        return number.isPresent() ? "Fenced server " + number.getAsLong() + ":" : "Fenced the server:";
    }

    /** Whether the line confirms the fence of any server. */
    static boolean isReceipt(String line) {
        return RECEIPT.matcher(line).find();
    }

    /** Whether this user can place the fence. */
    boolean isPlaceable() {
        return directories().stream()
                .allMatch(directory -> Files.isDirectory(directory) && Files.isWritable(directory));
    }

    public boolean isPlaced() throws IOException {
        for (Path directory : directories()) {
            if (!isIn(directory)) {
                return false;
            }
        }
        return true;
    }

    /** Places the fence, unless it is there already, and syncs it to disk. */
    public void place() throws IOException {
        requireData();
        for (Path directory : directories()) {
            if (!isIn(directory)) {
                Fsync.sync(Files.write(directory.resolve(DataDirectory.FENCE), TEXT));
                Fsync.sync(directory);
            }
        }
    }

    public void remove() throws IOException {
        requireData();
        for (Path directory : directories()) {
            if (Files.deleteIfExists(directory.resolve(DataDirectory.FENCE))) {
                Fsync.sync(directory);
            }
        }
    }

    private static boolean isIn(Path directory) throws IOException {
        Path file = directory.resolve(DataDirectory.FENCE);
        return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), TEXT);
    }

    /** A fence in a mistaken directory would stop nothing. */
    private void requireData() throws IOException {
        for (Path directory : directories()) {
            if (!Files.isDirectory(directory)) {
                throw new IOException("there is no directory " + directory + ", or this user may not enter it");
            }
        }
    }

    /** The dataDir is fenced too, so that replacing only the logs is not enough: ZooKeeper rejects a log there. */
    private List<Path> directories() {
        return Stream.of(paths.logs(), paths.snapshots())
                .distinct()
                .map(directory -> directory.resolve(DataDirectory.INNER))
                .toList();
    }
}
