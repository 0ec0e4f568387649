package io.grove.cli.file;

import io.grove.api.internal.file.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A file that the user names for a command's output. A new file is for its owner only, and an existing file keeps its
 * owner and permissions. Readers see the old content or the new one, unless the file can only be written in place, like
 * a pipe or a file that is mounted into a container.
 */
public record OutputFile(Path path) {
    /** Sets the file's content. */
    public void write(byte[] content) throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            try (PartFile part = PartFile.create(path, OwnerOnly.file())) {
                replace(path, part, content);
            }
            return;
        }
        if (isReplaceable()) {
            Path file = path.toRealPath();
            try (PartFile part = PartFile.like(file)) {
                if (haveSameOwner(file, part.path())) {
                    replace(file, part, content);
                    return;
                }
            }
        }
        Files.write(path, content);
    }

    private static void replace(Path file, PartFile part, byte[] content) throws IOException {
        part.out().write(content);
        part.replace(String.valueOf(file.getFileName()));
    }

    private boolean isReplaceable() throws IOException {
        if (!Files.isRegularFile(path) || !Files.isReadable(path) || !Files.isWritable(path) || isDescriptor()) {
            return false;
        }
        Path file = path.toRealPath();
        Path directory = file.resolveSibling(".");
        return Files.isWritable(directory)
                && Files.getFileStore(file).equals(Files.getFileStore(directory))
                && (!isUnix(file) || Files.getAttribute(file, "unix:nlink").equals(1));
    }

    /** A name such as {@code /dev/stdout} leads to a file that the caller has already opened. */
    private boolean isDescriptor() {
        return path.toAbsolutePath().normalize().toString().matches("/dev/(std(out|err)|fd/.*)|/proc/.*");
    }

    private static boolean haveSameOwner(Path one, Path other) throws IOException {
        return !isUnix(one)
                || Files.readAttributes(one, "unix:uid,gid").equals(Files.readAttributes(other, "unix:uid,gid"));
    }

    private static boolean isUnix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
