package io.grove.migration.file;

import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data directory of a stopped ZooKeeper server, or a copy of it. */
public final class DataDirectory {
    private static final String SNAPSHOT = "snapshot.";
    private static final String LOG = "log.";
    /** The directory in which ZooKeeper keeps its files. */
    public static final String INNER = "version-2";
    /** The name of the file that fences a server. It is not a transaction log, although ZooKeeper takes it for one. */
    public static final String FENCE = LOG + Long.toHexString(Long.MAX_VALUE);

    private static final long FIRST_OF_ENSEMBLE = 1L << 32 | 1;

    private DataDirectory() {}

    /**
     * Reads the newest complete snapshot, and the later transactions from the logs. Logs that begin with the first
     * transaction need no snapshot. The caller decides how to treat a possible mismatch with ZooKeeper's tree, which
     * the tree's {@code TreeDigest} reports.
     *
     * @param snapshots {@code dataDir}
     * @param logs {@code dataLogDir}, the same by default; null for the snapshot only
     * @param progress receives a line for each file
     * @throws IOException if there is no data, or if it has a gap or is damaged
     */
    public static ForeignTree read(Path snapshots, @Nullable Path logs, Consumer<String> progress) throws IOException {
        ForeignTree newest = newest(snapshots, progress);
        if (newest == null && (logs == null || !beginAtFirst(snapshots, logs))) {
            throw new IOException(
                    files(snapshots, SNAPSHOT).isEmpty()
                            ? "there is no ZooKeeper snapshot in " + snapshots
                            : "no snapshot in " + snapshots + " is intact");
        }
        ForeignTree tree = newest == null ? ForeignTree.initial() : newest;
        if (logs == null) {
            return tree;
        }
        long begin = tree.zxid();
        Transactions transactions = new Transactions(tree, begin);
        // The zxids of snapshots that the logs have not reached yet. The logs must cover each damaged snapshot that was
        // skipped; they do not if that snapshot came from the leader.
        TreeSet<Long> skipped = new TreeSet<>();
        files(snapshots, SNAPSHOT).forEach(file -> skipped.add(zxid(file, SNAPSHOT)));
        long last = readLogs(logs, begin, entry -> {
            long zxid = LogFile.zxid(entry);
            if (zxid > tree.zxid() + 1 && !(tree.zxid() == 0 && zxid == FIRST_OF_ENSEMBLE)) {
                tree.digest().changedEpoch(zxid);
            }
            LogFile.take(entry, transactions);
            skipped.removeIf(one -> one == zxid || (isEpochStart(one) && one < zxid));
        });
        if (last == 0 || last < begin) {
            throw new MissingLogs("no logs in " + logs + " go back to the snapshot: the dataLogDir may be elsewhere"
                    + (looksUnused(snapshots, logs) ? ", or ZooKeeper has never had a client" : ""));
        }
        if (skipped.higher(begin) != null) {
            throw new IOException("the snapshot at zxid 0x" + Long.toHexString(skipped.higher(begin)) + " is damaged,"
                    + " and the logs cannot replace it: restore it, or use another server's directory");
        }
        progress.accept("read the logs in " + logs + " up to zxid 0x" + Long.toHexString(tree.zxid()));
        return tree;
    }

    /**
     * Whether the files are those of a server that has never had a client. They prove nothing: until its second
     * snapshot, a server whose logs are lost or elsewhere has the same files.
     */
    public static boolean looksUnused(Path snapshots, Path logs) throws IOException {
        return files(logs, LOG).isEmpty() && isEpochStart(newestSnapshotZxid(snapshots));
    }

    /** Reads the tree of a server that is known to have never had a client. ZooKeeper 3.4 then has no snapshot. */
    public static ForeignTree readUnused(Path snapshots, Consumer<String> progress) throws IOException {
        if (!Files.isDirectory(snapshots.resolve(INNER))
                || !files(snapshots, SNAPSHOT).isEmpty()) {
            return read(snapshots, null, progress);
        }
        progress.accept("there is no snapshot in " + snapshots + " yet");
        return ForeignTree.initial();
    }

    /** Whether this zxid marks the start of an epoch; no transaction has such a zxid. */
    public static boolean isEpochStart(long zxid) {
        return (int) zxid == 0;
    }

    /** Reads the logs that may have transactions after a zxid, and returns the zxid that they reach, or 0. */
    public static long readLogs(Path logs, long afterZxid, LogFile.EntryReader reader) throws IOException {
        List<Path> files = logsAfter(logs, afterZxid);
        long[] last = {0};
        for (int i = 0; i < files.size(); i++) {
            Path file = files.get(i);
            long first = zxid(file, LOG);
            boolean[] hasFirst = {false};
            long end = LogFile.readFrom(file, 0, entry -> {
                hasFirst[0] |= LogFile.zxid(entry) == first;
                last[0] = Math.max(last[0], LogFile.zxid(entry));
                reader.take(entry);
            });
            // Accepts an empty log that directly follows the previous one. A crash or a full disk can leave a log
            // without transactions, and the last log without a header.
            boolean continues = !hasFirst[0] && first == Math.max(last[0], afterZxid) + 1;
            boolean isNext = continues || isEpochStart(first - 1);
            boolean mayHideEnd = i + 1 == files.size()
                    ? !isNext || Files.size(file) >= LogFile.HEADER_BYTES
                    : zxid(files.get(i + 1), LOG) != last[0] + 1;
            if (mayHideEnd) {
                LogFile.requireEnd(file, end);
            }
            if (!hasFirst[0] && !(isNext && end == LogFile.HEADER_BYTES)) {
                throw new IOException(file + " lacks its first transaction: restore it, or remove it if it is a copy");
            }
            if (continues) {
                last[0] = first - 1;
            }
        }
        return last[0];
    }

    /** The logs that may have transactions after a zxid, in their order. */
    public static List<Path> logsAfter(Path logs, long zxid) throws IOException {
        List<Path> files = files(logs, LOG);
        List<Path> later = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            boolean isBefore = i + 1 < files.size() && zxid(files.get(i + 1), LOG) <= zxid + 1;
            if (!isBefore) {
                later.add(files.get(i));
            }
        }
        return later;
    }

    /** The zxid in the name of the newest snapshot; 0 without one. */
    public static long newestSnapshotZxid(Path snapshots) throws IOException {
        return files(snapshots, SNAPSHOT).stream()
                .mapToLong(file -> zxid(file, SNAPSHOT))
                .max()
                .orElse(0);
    }

    /**
     * Whether the logs begin with the very first transaction, as in a new ZooKeeper 3.4, which has no snapshot yet.
     * That is zxid 1, or in an ensemble the first zxid of epoch 1.
     */
    private static boolean beginAtFirst(Path snapshots, Path logs) throws IOException {
        List<Path> files = files(logs, LOG);
        // Logs outside a version-2 directory were moved there, so some may be missing.
        if (files.isEmpty() || !inner(logs).endsWith(INNER)) {
            return false;
        }
        long first = zxid(files.getFirst(), LOG);
        // Only the dataDir has the file currentEpoch. In a dataLogDir alone, epoch 1 may continue the data of a
        // standalone server.
        return first == 1
                || (first == FIRST_OF_ENSEMBLE && Files.exists(inner(snapshots).resolve("currentEpoch")));
    }

    private static @Nullable ForeignTree newest(Path directory, Consumer<String> progress) throws IOException {
        List<Path> files = files(directory, SNAPSHOT);
        for (int i = files.size() - 1; i >= 0; i--) {
            Path file = files.get(i);
            try {
                ForeignTree tree = SnapshotFile.read(file);
                tree.seen(zxid(file, SNAPSHOT));
                progress.accept("read " + file + ": " + tree.count() + " znodes");
                return tree;
            } catch (IOException damaged) {
                progress.accept("skipped " + file + ": " + damaged.getMessage());
            }
        }
        return null;
    }

    public static Path inner(Path directory) {
        Path inner = directory.resolve(INNER);
        return Files.isDirectory(inner) ? inner : directory;
    }

    /** Sorted by their zxids. */
    private static List<Path> files(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(inner(directory))) {
            return files.filter(file ->
                            file.getFileName().toString().matches("\\Q" + prefix + "\\E[0-9a-f]+(\\.gz|\\.snappy)?"))
                    .filter(file -> !file.endsWith(FENCE))
                    .sorted(Comparator.comparingLong(file -> zxid(file, prefix)))
                    .toList();
        }
    }

    private static long zxid(Path file, String prefix) {
        String name = file.getFileName().toString();
        int dot = name.indexOf('.', prefix.length());
        return Long.parseLong(name.substring(prefix.length(), dot < 0 ? name.length() : dot), 16);
    }
}
