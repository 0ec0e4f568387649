package io.grove.ratis.inside;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces each file that Ratis's log writer opens with a {@link DirectLogFile}. A sequential write spends half of its
 * latency on reaching the disk, which takes longer through the page cache. Used only by the log writer thread.
 *
 * <p>It follows private fields from {@code SegmentedRaftLog} to the {@code BufferedWriteChannel} of the open file,
 * reads the file's name there, and replaces the channel.
 */
public final class DirectWrites {
    private static final Logger LOG = LoggerFactory.getLogger(DirectWrites.class);

    /**
     * The file systems on which the log is written with direct I/O. Others may accept direct, synchronous writes
     * without making them durable, or be no faster with them.
     */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    /** The largest write that bypasses the page cache. For longer writes the cache's overhead is negligible. */
    private static final int WRITE_BYTES_MAX = 256 << 10;

    private static final String WRITER = "raftlog.segmented.BufferedWriteChannel";

    private static final RatisField LOG_WORKER =
            new RatisField("raftlog.segmented.SegmentedRaftLog", "SegmentedRaftLogWorker", "fileLogWorker");
    private static final RatisField STREAM =
            new RatisField("raftlog.segmented.SegmentedRaftLogWorker", "SegmentedRaftLogOutputStream", "out");
    private static final RatisField STREAM_WRITER =
            new RatisField("raftlog.segmented.SegmentedRaftLogOutputStream", "BufferedWriteChannel", "out");
    private static final RatisField CHANNEL = new RatisField(WRITER, "FileChannel", "fileChannel");
    private static final RatisField NAME = new RatisField(WRITER, "String", "name");

    private final RaftServer.Division division;
    private @Nullable ByteBuffer blocks;
    private @Nullable FileChannel current;
    private boolean isPossible = true;

    public DirectWrites(RaftServer.Division division) {
        this.division = division;
    }

    /**
     * Switches a newly opened log file to direct I/O. Must be called before Ratis writes its buffer to the open file.
     */
    public void beforeFlush() {
        if (isPossible && (current == null || !current.isOpen())) {
            try {
                replaceChannel();
            } catch (IOException e) {
                // The file could not be opened for direct I/O, for example because too many files are open. That is
                // retried with the next log file, and Ratis detects a failed disk itself.
                LOG.warn("event=log_writes direct=false reason=\"{}\"", e.toString());
            } catch (UnsupportedOperationException e) {
                LOG.info("event=log_writes direct=false reason=\"{}\"", e.getMessage());
                isPossible = false;
            }
        }
    }

    /**
     * The JDK's option for direct I/O. It is looked up by name, because newer compilers warn about its class, and that
     * warning cannot be suppressed.
     */
    private static OpenOption directOption() {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new UnsupportedOperationException("this JVM does not support direct I/O", e);
        }
    }

    private void replaceChannel() throws IOException {
        Object writer = writerOf(division);
        if (writer == null
                || !(CHANNEL.read(writer) instanceof FileChannel cached)
                || !(NAME.read(writer) instanceof String name)) {
            throw inaccessible();
        }
        current = cached;
        if (!cached.isOpen()) {
            return; // An earlier write has failed, which closed the file.
        }
        Path directory =
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        ByteBuffer memory = blocks(directory);
        // Ratis's name for the writer is the file name, optionally followed by a space and a remark.
        FileChannel direct = FileChannel.open(
                directory.resolve(name.split(" ", 2)[0]),
                StandardOpenOption.WRITE,
                StandardOpenOption.DSYNC,
                directOption());
        try {
            FileChannel file = new DirectLogFile(cached, direct, memory);
            if (!CHANNEL.replace(writer, file)) {
                throw inaccessible();
            }
            current = file;
        } catch (IOException | RuntimeException e) {
            direct.close();
            throw e;
        }
    }

    /** Ratis's buffered writer for the open file. */
    private static @Nullable Object writerOf(RaftServer.Division division) {
        return STREAM_WRITER.read(STREAM.read(LOG_WORKER.read(division.getRaftLog())));
    }

    private static UnsupportedOperationException inaccessible() {
        return new UnsupportedOperationException("the open file of Ratis's log is not accessible");
    }

    private ByteBuffer blocks(Path directory) throws IOException {
        if (blocks == null) {
            FileStore store = Files.getFileStore(directory);
            if (!isSuitable(store)) {
                throw new UnsupportedOperationException(
                        "the file system is " + store.type() + ", not ext4 or xfs with blocks of at most 4 KiB");
            }
            blocks = DirectLogFile.newBlocks(WRITE_BYTES_MAX);
            LOG.info("event=log_writes direct=true");
        }
        return blocks;
    }

    /** Whether the log is written directly on this file system. */
    public static boolean isSuitable(FileStore store) throws IOException {
        return FILE_SYSTEMS.contains(store.type()) && DirectLogFile.BLOCK_BYTES % store.getBlockSize() == 0;
    }
}
