package io.grove.cli.subtree;

import io.grove.cli.file.FileAccess;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.Operation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file or directory as znodes: a directory has no data, a file no children. Links are followed. If a link to a
 * directory is swapped meanwhile, as Kubernetes updates a volume, the read is repeated, so that it sees a single
 * version.
 */
public final class DirectoryRead {
    /** Larger files are rejected: no ensemble accepts them. */
    private static final int FILE_BYTES_MAX = 64 << 20;

    private static final int BYTES_PER_ZNODE = 1_000;
    private static final int ATTEMPTS_MAX = 10;

    /** The link to the current version of a Kubernetes volume. */
    private static final String VERSION = "..data";

    private final Choice choice;
    private final List<Operation> operations = new ArrayList<>();
    private final Losses losses = new Losses();
    private final Map<String, Path> privateFiles = new LinkedHashMap<>();

    /** The real paths of the directories that are being read. */
    private final Deque<Path> open = new ArrayDeque<>();

    /** The real path of each directory when it was first read. */
    private final Map<Path, Path> resolved = new HashMap<>();

    private long bytesLeft = Runtime.getRuntime().maxMemory() / 4;

    /**
     * The options of a read.
     * @param excluded names that are skipped silently
     * @param options the create options of the top znode; the other znodes get the same ACL
     */
    public record Choice(List<PathMatcher> excluded, CreateOptions options) {}

    private DirectoryRead(Choice choice) {
        this.choice = choice;
    }

    /** Reads everything, for a copy at this path. {@code from} may be a pipe. */
    public static DirectoryRead of(Path from, String to, Choice choice) throws IOException {
        return of(from, to, choice, () -> {});
    }

    /** Reads everything, and runs an action after each file. For tests. */
    static DirectoryRead of(Path from, String to, Choice choice, Runnable afterFile) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            DirectoryRead read = new DirectoryRead(choice);
            try {
                read.add(from, from, to, afterFile);
                if (read.isOneVersion()) {
                    return read;
                }
            } catch (IOException e) {
                if (read.isOneVersion()) {
                    throw e;
                }
            }
        }
        throw new IOException(from + " was replaced during each of " + ATTEMPTS_MAX + " reads");
    }

    /** The create operations, parents first. */
    public List<Operation> operations() {
        return operations;
    }

    /** Descriptions of what the copy omits or changes. */
    public List<String> losses() {
        return losses.sentences();
    }

    /** The private files and directories, and everything in those directories, by the path of their znode. */
    public Map<String, Path> privateFiles() {
        return privateFiles;
    }

    private boolean isOneVersion() {
        try {
            for (Map.Entry<Path, Path> directory : resolved.entrySet()) {
                if (!directory.getKey().toRealPath().equals(directory.getValue())) {
                    return false;
                }
            }
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /** Adds a file. {@code shown} is its path in messages. */
    private void add(Path file, Path shown, String to, Runnable afterFile) throws IOException {
        BasicFileAttributes kind;
        try {
            kind = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    Files.isSymbolicLink(file)
                            ? shown + " is a link to " + Files.readSymbolicLink(file) + ", which does not exist"
                            : "there is no file " + shown,
                    e);
        }
        if (kind.isDirectory()) {
            addDirectory(file, shown, to, afterFile);
        } else if (kind.isRegularFile() || operations.isEmpty()) {
            notePrivate(file, shown, to);
            create(to, content(file, shown));
            afterFile.run();
        } else {
            losses.add("pipes, sockets and devices are left out", List.of(shown.toString()));
        }
    }

    private void addDirectory(Path directory, Path shown, String to, Runnable afterFile) throws IOException {
        Path real = resolve(directory);
        if (open.stream().anyMatch(above -> above.startsWith(real))) {
            losses.add("circular links are left out", List.of(shown.toString()));
            return;
        }
        create(to, null);
        notePrivate(real, shown, to);
        open.push(real);
        for (Path file : entries(real)) {
            Path name = file.getFileName();
            if (choice.excluded().stream().anyMatch(pattern -> pattern.matches(name))) {
                continue;
            }
            if (!Description.isForbidden(name.toString())) {
                add(file, shown.resolve(name), Subtree.join(to, "/" + name), afterFile);
            } else {
                throw new IOException("no znode can have the name of " + shown.resolve(name) + ": it is not UTF-8, or"
                        + " has a control character, an emoji or the like");
            }
        }
        open.pop();
    }

    private Path resolve(Path directory) throws IOException {
        Path real = directory.toRealPath();
        resolved.putIfAbsent(directory, real);
        return real;
    }

    /**
     * A directory's files, sorted by name. For a Kubernetes volume: the files of its current version, and any other
     * files that were put there.
     */
    private List<Path> entries(Path directory) throws IOException {
        List<Path> entries = list(directory);
        Path version = directory.resolve(VERSION);
        if (Files.isSymbolicLink(version)) {
            List<Path> all = new ArrayList<>(list(resolve(version)));
            for (Path file : entries) {
                if (!file.getFileName().toString().startsWith("..") && !leadsIntoVersion(file)) {
                    all.add(file);
                }
            }
            entries = all;
        }
        return entries.stream().sorted(Comparator.comparing(Path::getFileName)).toList();
    }

    private static boolean leadsIntoVersion(Path file) throws IOException {
        try {
            return Files.readSymbolicLink(file).startsWith(VERSION);
        } catch (NoSuchFileException removedWithItsKey) {
            return true;
        } catch (FileSystemException noLink) {
            return false;
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (UncheckedIOException e) {
            throw new IOException(directory + " cannot be listed: " + e.getMessage(), e);
        }
    }

    private byte[] content(Path file, Path shown) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes((int) Math.min(FILE_BYTES_MAX, bytesLeft) + 1);
            if (content.length > FILE_BYTES_MAX) {
                throw new IOException(
                        shown + " has more than " + (FILE_BYTES_MAX >> 20) + " MiB, too much for a znode");
            }
            return content;
        }
    }

    private void notePrivate(Path file, Path shown, String to) throws IOException {
        if (privateFiles.containsKey(Subtree.parent(to)) || FileAccess.isPrivate(file)) {
            privateFiles.put(to, shown);
        }
    }

    private void create(String path, byte @Nullable [] data) throws IOException {
        bytesLeft -= BYTES_PER_ZNODE + path.length() + (data == null ? 0 : data.length);
        if (bytesLeft < 0) {
            throw new IOException(
                    "the files up to " + path + " exceed the memory of this command: copy the directories one by one");
        }
        CreateOptions options = choice.options();
        operations.add(
                Operation.create(path, data, operations.isEmpty() ? options : options.withParents(CreateParents.NO)));
    }
}
