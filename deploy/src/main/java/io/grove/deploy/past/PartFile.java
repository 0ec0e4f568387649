package io.grove.deploy.past;

import io.grove.cli.file.OwnerOnly;
import io.grove.ratis.folder.DurableFiles;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A private file that gets its name when it is complete and on disk. Closing it before that deletes it. */
final class PartFile implements Closeable {
    static final String SUFFIX = ".part";

    private final Path path;
    private final FileOutputStream out;

    PartFile(Path folder, String kind) throws IOException {
        path = folder.resolve(kind + SUFFIX);
        Files.deleteIfExists(path);
        Files.createFile(path, OwnerOnly.file());
        out = new FileOutputStream(path.toFile());
    }

    /** Has no buffer. */
    OutputStream out() {
        return out;
    }

    /** Gives the file its name, which no other file may have. Returns its size. */
    long complete(String name) throws IOException {
        out.getFD().sync();
        out.close();
        Path whole = path.resolveSibling(name);
        if (Files.exists(whole, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(whole + " exists, and is never overwritten");
        }
        long bytes = Files.size(path);
        Files.move(path, whole, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.force(path.resolveSibling("."));
        return bytes;
    }

    @Override
    public void close() throws IOException {
        try (out) {
            Files.deleteIfExists(path);
        }
    }
}
