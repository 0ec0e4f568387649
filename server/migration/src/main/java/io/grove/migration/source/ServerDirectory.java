package io.grove.migration.source;

import io.grove.migration.config.ServerConfig;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.file.LogFile;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The data directory of one ZooKeeper server, whose logs may still grow. Not thread-safe. */
public final class ServerDirectory {
    private final ServerConfig paths;
    /** The log in which the last call of {@link #after} ended. */
    private @Nullable Path log;

    private long position;

    public ServerDirectory(ServerConfig paths) {
        this.paths = paths;
    }

    /** The directory that a configuration names, or a dataDir that has the logs, too. */
    public static ServerDirectory of(Path path) throws IOException {
        ServerDirectory directory =
                new ServerDirectory(Files.isRegularFile(path) ? ServerConfig.read(path) : new ServerConfig(path, path));
        if (!directory.exists()) {
            throw new IOException("there is no directory " + directory + ", or none for its logs");
        }
        // Without its logs, a directory would look like that of a server that has missed everything.
        if (!Files.isRegularFile(path)) {
            directory.requireLogs();
        }
        return directory;
    }

    public ServerConfig paths() {
        return paths;
    }

    Path path() {
        return paths.snapshots();
    }

    public boolean exists() {
        return Files.isDirectory(paths.snapshots()) && Files.isDirectory(paths.logs());
    }

    /** Its server's id; empty if the directory has no valid myid file. */
    public OptionalLong number() throws IOException {
        return number(paths.snapshots().resolve("myid"));
    }

    /** The epoch of the last leader whose history its server adopted. */
    long epoch() throws IOException {
        return number(DataDirectory.inner(paths.snapshots()).resolve("currentEpoch"))
                .orElse(0);
    }

    private static OptionalLong number(Path file) throws IOException {
        String text = Files.isRegularFile(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                : "";
        return text.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    /** How far a server's files reach. The last transaction is empty if its logs have none. */
    record Extent(ServerDirectory directory, long epoch, long zxid, ByteBuffer last) {
        /**
         * Whether the files include this committed zxid. The zxid with which an epoch begins is in no log, so the
         * stored epoch counts for it.
         */
        boolean reaches(long committed) {
            return zxid >= committed
                    || (DataDirectory.isEpochStart(committed) && epoch >= (committed >>> Integer.SIZE));
        }
    }

    Extent extent() throws IOException {
        long snapshot = DataDirectory.newestSnapshotZxid(paths.snapshots());
        byte[][] last = {{}};
        long zxid = Math.max(snapshot, DataDirectory.readLogs(paths.logs(), snapshot, entry -> last[0] = entry));
        return new Extent(this, Math.max(epoch(), zxid >>> Integer.SIZE), zxid, ByteBuffer.wrap(last[0]));
    }

    /** Whether its logs have this exact transaction, with the same time and session. */
    boolean has(byte[] transaction) throws IOException {
        boolean[] isFound = {false};
        if (transaction.length > 0) {
            DataDirectory.readLogs(
                    paths.logs(), LogFile.zxid(transaction) - 1, one -> isFound[0] |= Arrays.equals(one, transaction));
        }
        return isFound[0];
    }

    /** Rejects a server without logs: it never had a client, or its logs are elsewhere. */
    void requireLogs() throws IOException {
        if (DataDirectory.logsAfter(paths.logs(), 0).isEmpty()) {
            throw new IOException("there are no logs in " + paths.logs()
                    + ": pass the zoo.cfg that names the dataLogDir. If ZooKeeper never had a client, there is"
                    + " nothing to move");
        }
    }

    /** Reads the whole tree. A server that never had a client has no logs. */
    ForeignTree tree(Consumer<String> progress) throws IOException {
        boolean isUnused = DataDirectory.logsAfter(paths.logs(), 0).isEmpty() && extent().zxid() == 0;
        return DataDirectory.read(paths.snapshots(), isUnused ? null : paths.logs(), progress);
    }

    /** The transactions after a zxid, which must not be smaller than at the last call. */
    List<byte[]> after(long zxid) throws IOException {
        List<byte[]> entries = new ArrayList<>();
        for (Path file : DataDirectory.logsAfter(paths.logs(), zxid)) {
            position = LogFile.readFrom(file, file.equals(log) ? position : 0, entry -> {
                if (LogFile.zxid(entry) > zxid) {
                    entries.add(entry);
                }
            });
            log = file;
        }
        return entries;
    }

    @Override
    public String toString() {
        return paths.snapshots().toString();
    }
}
