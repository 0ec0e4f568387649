package io.grove.comparison.badday;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Splits the output of one ensemble's processes by case. Thread-safe. */
public final class CaseLogs {
    private final Path source;
    private final String prefix;
    private final Map<Path, Long> copiedBytes = new HashMap<>();

    /** The processes write into {@code source} or its subdirectories; the names of the copies get the prefix. */
    public CaseLogs(Path source, String prefix) {
        this.source = source;
        this.prefix = prefix;
    }

    /** Copies the standard output since the last call, and the standard error of each current process. */
    public synchronized void copyTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (Path file : files()) {
            Path copy = directory.resolve(prefix + "-" + file.getFileName());
            long start = file.toString().endsWith(".log") ? copiedBytes.getOrDefault(file, 0L) : 0;
            if (Files.size(file) > start) {
                try (InputStream text = Files.newInputStream(file)) {
                    text.skipNBytes(start);
                    copiedBytes.put(file, start + Files.copy(text, copy, StandardCopyOption.REPLACE_EXISTING));
                }
            }
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(source, 2)) {
            return all.filter(file -> file.toString().matches(".*\\.(log|err)")).toList();
        }
    }
}
