package io.grove.cli.subtree;

import io.grove.cli.file.OwnerOnly;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.Operation;
import io.grove.client.ScannedZnode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Files and folders as znodes: a folder has no data, a file no children. */
public final class FileTree {
    /** Larger inputs are refused: no ensemble accepts them. */
    private static final long BYTES_MAX = 64 << 20;

    private FileTree() {}

    /** Creates znodes out of a file or folder, below a path that must not exist. */
    public static List<Operation> creation(Path from, String to, CreateParents parents) throws IOException {
        List<Operation> operations = new ArrayList<>();
        add(from, to, CreateOptions.persistent().withParents(parents), operations);
        return operations;
    }

    private static void add(Path from, String to, CreateOptions options, List<Operation> operations)
            throws IOException {
        // Links to folders could lead in a circle; the files of a ConfigMap are links.
        boolean isTop = operations.isEmpty();
        if (isTop ? Files.isDirectory(from) : Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            operations.add(Operation.create(to, null, options));
            List<Path> content;
            try (Stream<Path> files = Files.list(from)) {
                content = files.sorted().toList();
            }
            for (Path file : content) {
                add(file, Subtree.join(to, "/" + file.getFileName()), CreateOptions.persistent(), operations);
            }
        } else if (Files.isRegularFile(from)) {
            if (Files.size(from) > BYTES_MAX) {
                throw new IOException(from + " has more than " + (BYTES_MAX >> 20) + " MiB, too much for a znode");
            }
            operations.add(Operation.create(to, Files.readAllBytes(from), options));
        } else if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("there is no file " + from);
        } else {
            throw new IOException(from + " is neither a file nor a folder");
        }
    }

    /** Writes a subtree into files that do not exist yet. They appear together, or not at all. */
    public static void write(Subtree from, Path to) throws IOException {
        for (ScannedZnode znode : from.znodes().values()) {
            if (znode.stat().numChildren() > 0 && znode.stat().dataLength() > 0) {
                throw new IOException(znode.path() + " has data and children, and no file can have both;"
                        + " 'grove tree --output yaml' prints both");
            }
        }
        if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(to + " exists");
        }
        Path parent = to.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new IOException("there is no folder for " + to);
        }
        Path partial = Files.createTempDirectory(parent, ".grove-part");
        try {
            Path copy = partial.resolve("copy");
            writeFiles(from, copy);
            Files.move(copy, to);
        } catch (FileSystemException e) {
            String why = String.valueOf(e.getMessage())
                    .replace(partial.resolve("copy").toString(), to.toString());
            throw new IOException(why + "; nothing was copied", e);
        } finally {
            delete(partial);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void writeFiles(Subtree from, Path to) throws IOException {
        for (Map.Entry<String, ScannedZnode> entry : from.znodes().entrySet()) {
            String end = entry.getKey();
            Path file = end.isEmpty() ? to : to.resolve(end.substring(1));
            try {
                if (entry.getValue().stat().numChildren() > 0) {
                    Files.createDirectory(file, OwnerOnly.folder());
                } else {
                    byte[] data = entry.getValue().data();
                    OwnerOnly.write(file, data == null ? new byte[0] : data);
                }
            } catch (FileAlreadyExistsException e) {
                throw new IOException(
                        "two znodes have the file name of " + entry.getValue().path(), e);
            }
        }
    }
}
