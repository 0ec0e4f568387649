package io.grove.comparison;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The snapshots that members write. etcd has a database instead, which is never written as a whole. */
final class SnapshotFiles {
    /** A regular expression for the file names of Grove's and ZooKeeper's snapshots. */
    static final String NAME = "snapshot\\..*";

    private SnapshotFiles() {}

    /** Whether Grove writes a snapshot below this directory now. */
    static boolean isWritten(Path directory) {
        return files(directory, NAME + "\\.tmp").findAny().isPresent();
    }

    /** Bytes of the largest snapshot, or of the database, below this directory; 0 when there is none. */
    static long largest(Path directory) {
        return files(directory, NAME + "|db").mapToLong(File::length).max().orElse(0);
    }

    private static Stream<File> files(Path directory, String name) {
        return GrowingFiles.below(directory.toFile(), Pattern.compile(name));
    }
}
