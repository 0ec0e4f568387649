package io.grove.api.internal.file;

import io.grove.api.internal.platform.Platform;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/**
 * A temporary file that gets its final name once it is complete and on disk. Closing it earlier deletes it. Each
 * instance has a file of its own, so several processes can write the same final name at once. Not thread-safe.
 */
public final class PartFile implements Closeable {
    private final Path path;
    private final FileChannel channel;
    private final OutputStream out;

    /** The file has its final name, but its directory could not be synced, as on some network file systems. */
    public static final class DirectorySyncException extends IOException {
        private DirectorySyncException(IOException cause) {
            super("the directory could not be synced: " + cause.getMessage(), cause);
        }
    }

    private PartFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
        this.out = Channels.newOutputStream(channel);
        Leftovers.markInUse(channel);
    }

    /**
     * Creates the file {@code stem.RANDOM.part}, and deletes the leftovers of killed processes with the same stem.
     *
     * @param attributes attributes to set at creation, such as permissions that keep the content secret
     */
    public static PartFile create(Path stem, FileAttribute<?>... attributes) throws IOException {
        Leftovers.delete(stem);
        Path path = Leftovers.newName(stem);
        return new PartFile(
                path,
                FileChannel.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes));
    }

    /** Like {@link #create}, but with the permissions of an existing file and, if that is allowed, with its owner. */
    public static PartFile like(Path existing) throws IOException {
        Leftovers.delete(existing);
        // Copying is the only portable way to get the file's ACL and extended attributes.
        Path path = Files.copy(existing, Leftovers.newName(existing), StandardCopyOption.COPY_ATTRIBUTES);
        try {
            return new PartFile(
                    path, FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING));
        } catch (IOException e) {
            Files.deleteIfExists(path);
            throw e;
        }
    }

    /** The temporary name. */
    public Path path() {
        return path;
    }

    /** The unbuffered output stream. Callers do not close it. */
    public OutputStream out() {
        return out;
    }

    private void sync() throws IOException {
        if (channel.isOpen()) {
            channel.force(true);
        }
    }

    /**
     * Syncs and closes the file so that it can be read back, because some file systems store a file only when it is
     * closed. From now on, another writer with the same stem may take it for a leftover.
     */
    public void endWriting() throws IOException {
        sync();
        channel.close();
    }

    /**
     * Syncs the file, and gives it this name in its directory. Returns the file's size.
     *
     * @throws FileAlreadyExistsException if the name exists. Of several processes, only one gets the name
     */
    public long complete(String name) throws IOException {
        sync();
        Path whole = path.resolveSibling(name);
        long bytes;
        try {
            bytes = Files.size(path);
            addName(whole);
        } catch (FileAlreadyExistsException _) {
            throw new FileAlreadyExistsException(whole.toString(), null, "it exists, and is never overwritten");
        } catch (NoSuchFileException e) {
            throw deleted(e);
        }
        finish();
        return bytes;
    }

    private void addName(Path whole) throws IOException {
        try {
            // Unlike a rename, a link fails atomically if the name exists.
            Files.createLink(whole, path);
        } catch (FileSystemException | UnsupportedOperationException _) {
            // Some file systems have no links. If the cause is another one, the move fails too.
            Files.move(path, whole);
        }
    }

    /** Syncs the file, and gives it this name in its directory, atomically replacing any existing file. */
    public void replace(String name) throws IOException {
        sync();
        try {
            Files.move(path, path.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) {
            throw deleted(e);
        }
        finish();
    }

    private IOException deleted(NoSuchFileException cause) {
        return new IOException("another process has deleted " + path, cause);
    }

    private void finish() throws IOException {
        close();
        if (Platform.isWindows()) {
            return; // Skips the directory sync, because Java cannot open a directory on Windows.
        }
        try (FileChannel directory = FileChannel.open(path.resolveSibling("."), StandardOpenOption.READ)) {
            directory.force(true);
        } catch (IOException e) {
            throw new DirectorySyncException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            Files.deleteIfExists(path);
        }
    }
}
