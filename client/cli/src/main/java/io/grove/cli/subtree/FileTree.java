package io.grove.cli.subtree;

import io.grove.api.internal.file.PartFile;
import io.grove.api.internal.platform.Platform;
import io.grove.cli.file.OwnerOnly;
import io.grove.client.ScannedZnode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes znodes as owner-only files and directories: a directory has no data, a file no children. */
public final class FileTree {
    /** Windows would interpret these names as other paths or as devices, or would silently shorten them. */
    private static final Pattern SPECIAL_ON_WINDOWS =
            Pattern.compile("[\\\\:]|[. ]$|/(CON|PRN|AUX|NUL|COM\\d|LPT\\d)(\\.[^/]*)?$", Pattern.CASE_INSENSITIVE);

    private FileTree() {}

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
            throw new IOException("there is no directory for " + to);
        }
        ScannedZnode top = from.znodes().get("");
        if (top != null && top.stat().numChildren() == 0) {
            writeFile(top, to);
            return;
        }
        // A directory needs no PartFile: a rename never replaces a directory that has files.
        Path partial = Files.createTempDirectory(parent, ".grove-part");
        try {
            Path copy = partial.resolve("copy");
            writeFiles(from, copy);
            Files.move(copy, to);
        } catch (FileSystemException e) {
            String why = String.valueOf(e.getMessage())
                    .replace(partial.resolve("copy").toString(), to.toString());
            throw new IOException(why + "; nothing was copied", e);
        } catch (InvalidPathException e) {
            throw new IOException("no file can be named " + e.getInput() + "; nothing was copied", e);
        } finally {
            delete(partial);
        }
    }

    private static void writeFile(ScannedZnode znode, Path to) throws IOException {
        try (PartFile part = PartFile.create(to, OwnerOnly.file())) {
            part.out().write(Objects.requireNonNullElse(znode.data(), new byte[0]));
            part.complete(String.valueOf(to.getFileName()));
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void writeFiles(Subtree from, Path to) throws IOException {
        for (Map.Entry<String, ScannedZnode> entry : from.znodes().entrySet()) {
            String end = entry.getKey();
            if (Platform.isWindows() && SPECIAL_ON_WINDOWS.matcher(end).find()) {
                throw new InvalidPathException(end.substring(1), "not a file name on Windows");
            }
            Path file = end.isEmpty() ? to : to.resolve(end.substring(1));
            try {
                if (entry.getValue().stat().numChildren() > 0) {
                    Files.createDirectory(file, OwnerOnly.directory());
                } else {
                    byte[] data = entry.getValue().data();
                    Files.write(Files.createFile(file, OwnerOnly.file()), data == null ? new byte[0] : data);
                }
            } catch (FileAlreadyExistsException e) {
                throw new IOException(
                        "two znodes map to the file name of " + entry.getValue().path(), e);
            }
        }
    }
}
