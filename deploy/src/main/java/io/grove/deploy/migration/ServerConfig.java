package io.grove.deploy.migration;

import io.grove.api.internal.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * The folders that the configuration of a ZooKeeper server names, by convention {@code zoo.cfg}.
 *
 * @param snapshots {@code dataDir}
 * @param logs {@code dataLogDir}, the same by default
 */
record ServerConfig(Path snapshots, Path logs) {
    /** More than any configuration has. A larger file is something else, such as a snapshot. */
    private static final int BYTES_MAX = 1 << 20;

    /** Reads the file as ZooKeeper does, and also in the encodings that editors save. */
    static ServerConfig read(Path file) throws IOException {
        Properties settings = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            settings.load(new StringReader(SavedText.orLatin1(in.readNBytes(BYTES_MAX))));
        } catch (IllegalArgumentException e) {
            throw noDataDir(file, " that can be read, as it has a malformed Unicode escape");
        }
        String snapshots = settings.getProperty("dataDir", "").strip();
        String logs = settings.getProperty("dataLogDir", "").strip();
        if (snapshots.isEmpty()) {
            throw noDataDir(file, "");
        }
        return new ServerConfig(folder(snapshots, file), folder(logs.isEmpty() ? snapshots : logs, file));
    }

    private static IOException noDataDir(Path file, String detail) {
        return new IOException(file + " names no dataDir" + detail
                + ": give that folder, or the configuration of the server (zoo.cfg)");
    }

    /**
     * ZooKeeper resolves a relative path in the folder in which it was started, which the file does not say. That is
     * the working folder if it has the path; otherwise the folder of the file, or the one above as with conf/zoo.cfg.
     */
    private static Path folder(String name, Path file) throws IOException {
        Path path = Path.of(name);
        if (path.isAbsolute() || Files.isDirectory(path)) {
            return path;
        }
        List<Path> found = new ArrayList<>();
        for (String start : List.of(".", "..")) {
            Path candidate = file.resolveSibling(start).resolve(path);
            if (Files.isDirectory(candidate) && !found.contains(candidate.toRealPath())) {
                found.add(candidate.toRealPath());
            }
        }
        if (found.size() > 1) {
            throw new IOException(file + " names the relative path " + name + ", which may be " + found.get(0) + " or "
                    + found.get(1) + ": run this command in the folder in which ZooKeeper was started");
        }
        return found.isEmpty() ? path : found.get(0);
    }
}
