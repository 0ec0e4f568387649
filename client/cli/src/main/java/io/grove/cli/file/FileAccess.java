package io.grove.cli.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;

/** What a file's mode lets other users do. Links are followed. Without POSIX permissions, nothing is known. */
public final class FileAccess {
    private FileAccess() {}

    /** Whether the mode of a file or directory keeps some users from reading it. Pipes and devices are not private. */
    public static boolean isPrivate(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null) {
            return false;
        }
        PosixFileAttributes attributes = view.readAttributes();
        boolean isOpen = attributes.permissions().contains(PosixFilePermission.OTHERS_READ)
                && (!attributes.isDirectory() || attributes.permissions().contains(PosixFilePermission.OTHERS_EXECUTE));
        return !isOpen && !attributes.isOther();
    }

    /** Whether a regular file exists that every user can reach and read. */
    public static boolean isPublic(Path file) throws IOException {
        if (!Files.isRegularFile(file)
                || Files.getFileAttributeView(file, PosixFileAttributeView.class) == null
                || isPrivate(file)) {
            return false;
        }
        for (Path above = file.toRealPath().getParent(); above != null; above = above.getParent()) {
            if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }
}
