package io.grove.cli.file;

import java.nio.file.FileSystems;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Owner-only permissions for new files that contain znode data. A system without POSIX permissions applies its own
 * defaults.
 */
public final class OwnerOnly {
    private OwnerOnly() {}

    /** The attributes of a new file. */
    public static FileAttribute<?>[] file() {
        return permissions("rw-------");
    }

    /** The attributes of a new directory. */
    public static FileAttribute<?>[] directory() {
        return permissions("rwx------");
    }

    private static FileAttribute<?>[] permissions(String text) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))}
                : new FileAttribute<?>[0];
    }
}
