package io.grove.ratis.directory;

import io.grove.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in an empty data directory that lets its member create an ensemble, once. Unlike a setting, it is lost
 * together with the volume, so it cannot turn a lost volume into a new ensemble.
 */
public record InitFile(Path dataDirectory) {
    private Path path() {
        return dataDirectory.resolve("grove.init");
    }

    public boolean exists() {
        return Files.exists(path());
    }

    /** Creates the file, and the data directory if it is missing. */
    public void create() throws IOException {
        PrivateFiles.ensureDirectoryAndParents(dataDirectory);
        DurableFiles.replace(path(), new byte[0]);
    }

    /** Deletes the file, if it exists. */
    void delete() throws IOException {
        if (Files.deleteIfExists(path())) {
            DurableFiles.force(dataDirectory);
        }
    }
}
