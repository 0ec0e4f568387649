package io.grove.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates files and directories for their owner alone. In a directory with the set-group-ID bit, the group may read
 * them, too: with this bit, operators and Kubernetes' {@code fsGroup} mark a directory as shared.
 *
 * <p>Existing files and directories keep their permissions. On a file system without POSIX permissions, its own
 * defaults apply.
 */
public final class PrivateFiles {
    private static final int SET_GROUP_ID = 0x400;

    private PrivateFiles() {}

    /** Creates an empty file, whose name must not exist. Returns the file. */
    public static Path createFile(Path file) throws IOException {
        return Files.createFile(file, fileAttributes(file));
    }

    /** Like {@link #createFile}, but the group never gets access. */
    public static Path createSecretFile(Path file) throws IOException {
        return Files.createFile(file, permissions(file, "rw-------", "rw-------"));
    }

    /** The attributes with which this file has to be created. */
    public static FileAttribute<?>[] fileAttributes(Path file) throws IOException {
        return permissions(file, "rw-------", "rw-r-----");
    }

    /** Creates an empty file, unless the name exists. Returns the file. */
    public static Path ensureFile(Path file) throws IOException {
        try {
            return createFile(file);
        } catch (FileAlreadyExistsException e) {
            return file;
        }
    }

    /** Creates a directory in an existing one, unless it exists. Returns the directory. */
    public static Path ensureDirectory(Path directory) throws IOException {
        return Files.isDirectory(directory)
                ? directory
                : Files.createDirectory(directory, permissions(directory, "rwx------", "rwxr-x---"));
    }

    /**
     * Creates a directory and any missing parents. The parents get the usual permissions, because other users may need
     * them.
     */
    public static Path ensureDirectoryAndParents(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return ensureDirectory(directory);
    }

    private static FileAttribute<?>[] permissions(Path path, String alone, String shared) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null
                || !path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return new FileAttribute<?>[0];
        }
        boolean isShared = ((int) Files.getAttribute(parent, "unix:mode") & SET_GROUP_ID) != 0;
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(isShared ? shared : alone))
        };
    }
}
