package io.grove.migration.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The configuration of a ZooKeeper server, by convention {@code zoo.cfg}.
 *
 * @param file where it was read
 * @param settings its keys and values, without blanks around them
 */
public record ZooCfg(Path file, Map<String, String> settings) {
    /** The size limit of a configuration file. A larger file is something else, such as a snapshot. */
    private static final int BYTES_MAX = 1 << 20;

    /** Copies the map. */
    public ZooCfg {
        settings = Map.copyOf(settings);
    }

    /** Reads the file as ZooKeeper does: as Java properties, in ISO-8859-1. Ignores a UTF-8 byte order mark. */
    public static ZooCfg read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.ISO_8859_1);
            if (text.contains("\0")) {
                throw new IOException(file + " is not a ZooKeeper configuration: it is binary, or it is in UTF-16;"
                        + " save it as ASCII or ISO-8859-1");
            }
            return parse(file, text.replaceFirst("^\\xEF\\xBB\\xBF", ""));
        }
    }

    /** Parses a configuration whose text was already read from the file. */
    public static ZooCfg parse(Path file, String text) throws IOException {
        Properties read = new Properties();
        try {
            read.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is not a ZooKeeper configuration: it has a malformed Unicode escape", e);
        }
        Map<String, String> settings = new HashMap<>();
        read.stringPropertyNames()
                .forEach(key -> settings.put(key.strip(), read.getProperty(key).strip()));
        return new ZooCfg(file, settings);
    }

    /** The value of a key; empty if the file has none. */
    public String get(String key) {
        return settings.getOrDefault(key, "");
    }

    /**
     * The same configuration with a data directory, for a server that receives it from the application that embeds it.
     */
    public ZooCfg withDataDir(Path directory) {
        Map<String, String> completed = new HashMap<>(settings);
        completed.put("dataDir", directory.toAbsolutePath().toString());
        return new ZooCfg(file, completed);
    }

    /**
     * Finds a file or directory that a value names. ZooKeeper resolves a relative path against its start directory,
     * which the file does not record. This tries the working directory first, then the file's directory and its parent,
     * as with conf/zoo.cfg.
     */
    public Path find(String name) throws IOException {
        Path path = Path.of(name);
        if (path.isAbsolute() || Files.exists(path)) {
            return path;
        }
        List<Path> found = new ArrayList<>();
        for (String start : List.of(".", "..")) {
            Path candidate = file.resolveSibling(start).resolve(path);
            if (Files.exists(candidate) && !found.contains(candidate.toRealPath())) {
                found.add(candidate.toRealPath());
            }
        }
        if (found.size() > 1) {
            throw new IOException(file + " names the relative path " + name + ", which may be " + found.getFirst()
                    + " or " + found.get(1) + ": run this command in the directory in which ZooKeeper was started");
        }
        return found.isEmpty() ? path : found.getFirst();
    }
}
