package io.grove.ratis.folder;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Says in words why a file could not be used: operators do not know the exceptions of Java. */
public final class FileFault {
    private FileFault() {}

    /** One line that names the file. */
    public static String text(Throwable failure) {
        if (!(failure instanceof FileSystemException fault)) {
            return failure.getMessage() == null ? failure.toString() : failure.getMessage();
        }
        if (fault instanceof AccessDeniedException) {
            return "the user of this process has no permission for " + fault.getFile();
        }
        if (fault instanceof NoSuchFileException) {
            return fault.getFile() + " does not exist";
        }
        if (fault instanceof FileAlreadyExistsException) {
            return fault.getFile() + " is not a folder, or a link to a folder that does not exist";
        }
        if (fault instanceof DirectoryNotEmptyException) {
            return fault.getFile() + " is a folder that is not empty";
        }
        if (fault instanceof NotDirectoryException) {
            return fault.getFile() + " is not a folder";
        }
        return fault.getFile() + ": " + fault.getReason();
    }
}
