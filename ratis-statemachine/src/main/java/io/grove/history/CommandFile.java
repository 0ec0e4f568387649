package io.grove.history;

import io.grove.codec.FormatException;
import io.grove.codec.NewerVersionException;
import io.grove.level2.LevelTwo;
import io.grove.snapshot.ChunkInputStream;
import io.grove.snapshot.ChunkOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;

/**
 * A file of a continuous backup with the log entries between two marks (log positions with a state digest). Its format
 * is the text GROVCMDS, a version of four bytes, and checksummed chunks as in snapshots. The chunks hold the 16 bytes
 * of the ensemble's id, and a history without a snapshot, as {@link HistoryWriter} writes it: a mark, entries, a mark,
 * and the end. Version 1, which is written below feature level 3, has the id in the first chunk's label instead. An
 * instance writes one file.
 */
public final class CommandFile implements Closeable {
    private static final byte[] MAGIC = "GROVCMDS".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 2;
    private static final int LABELLED_VERSION = 1;

    private final ChunkOutputStream chunks;
    private final HistoryWriter writer;

    /** Begins a file for the log entries after the position {@code before}, at which the state has this level. */
    public CommandFile(OutputStream out, UUID ensemble, Mark before, int featureLevel) throws IOException {
        boolean isLabelled = LevelTwo.appliesAt(featureLevel);
        out.write(ByteBuffer.allocate(MAGIC.length + Integer.BYTES)
                .put(MAGIC)
                .putInt(isLabelled ? LABELLED_VERSION : VERSION)
                .array());
        chunks = new ChunkOutputStream(out, isLabelled ? Optional.of(ensemble) : Optional.empty());
        if (!isLabelled) {
            DataOutputStream id = new DataOutputStream(chunks);
            id.writeLong(ensemble.getMostSignificantBits());
            id.writeLong(ensemble.getLeastSignificantBits());
        }
        writer = new HistoryWriter(chunks);
        writer.mark(before);
    }

    /** Adds a log entry. */
    public void entry(long index, ByteBuffer batch) throws IOException {
        writer.entry(index, batch);
    }

    /** Completes the file. The stream stays open. */
    public void end(Mark after) throws IOException {
        writer.mark(after);
        writer.end();
        close();
    }

    @Override
    public void close() throws IOException {
        chunks.close();
    }

    /** The ensemble of a file. Only the first chunk is read and checked. */
    public static UUID ensemble(InputStream in) throws IOException {
        int version = version(in);
        try (ChunkInputStream chunks = new ChunkInputStream(in)) {
            return ensemble(chunks, version);
        }
    }

    /** The log index after which a file begins. Only the first chunk is read and checked. */
    public static long after(InputStream in) throws IOException {
        int version = version(in);
        try (ChunkInputStream chunks = new ChunkInputStream(in)) {
            ensemble(chunks, version);
            DataInputStream parts = new DataInputStream(chunks);
            parts.skipNBytes(1);
            return parts.readLong();
        }
    }

    /**
     * Passes the marks (log positions with a state digest) and entries of a file to a sink. Returns whether the sink
     * wants more.
     *
     * @throws FormatException unless it is an intact file of this ensemble, between the marks with these indexes
     */
    public static boolean read(InputStream in, UUID ensemble, long after, long last, HistorySink sink)
            throws IOException {
        int version = version(in);
        try (ChunkInputStream parts = new ChunkInputStream(in)) {
            UUID found = ensemble(parts, version);
            if (!found.equals(ensemble)) {
                throw new FormatException("it belongs to another ensemble, " + found);
            }
            Order order = new Order(after, last, sink);
            boolean isWanted = HistoryReader.read(parts, order);
            if (isWanted && (order.marks != 2 || parts.read() >= 0)) {
                throw new FormatException("its end mark is missing");
            }
            return isWanted;
        } catch (HistoryException gap) {
            throw new FormatException("it has a gap", gap);
        }
    }

    private static int version(InputStream in) throws IOException {
        byte[] magic = in.readNBytes(MAGIC.length);
        byte[] number = in.readNBytes(Integer.BYTES);
        if (!Arrays.equals(magic, MAGIC) || number.length < Integer.BYTES) {
            throw new FormatException("it is not a history command file, or it is truncated");
        }
        int version = ByteBuffer.wrap(number).getInt();
        if (version != VERSION && version != LABELLED_VERSION) {
            String message = "it has format version " + version + ", and this version of Grove supports " + VERSION;
            throw version > VERSION ? new NewerVersionException(message) : new FormatException(message);
        }
        return version;
    }

    /** Reads the ensemble's id at the start of the chunks. */
    private static UUID ensemble(ChunkInputStream chunks, int version) throws IOException {
        if (version == LABELLED_VERSION) {
            return chunks.ensemble().orElseThrow(() -> new FormatException("it is truncated, or names no ensemble"));
        }
        ByteBuffer id = ByteBuffer.wrap(chunks.readNBytes(2 * Long.BYTES));
        if (id.remaining() < 2 * Long.BYTES) {
            throw new FormatException("it is truncated");
        }
        return new UUID(id.getLong(), id.getLong());
    }

    /** Checks that a file's entries and marks come in the expected order, and passes them to another sink. */
    private static final class Order implements HistorySink {
        private final long last;
        private final HistorySink sink;
        private long reached;
        private int marks;

        Order(long after, long last, HistorySink sink) {
            this.reached = after;
            this.last = last;
            this.sink = sink;
        }

        @Override
        public void begin(Mark base, InputStream snapshot) throws IOException {
            throw new FormatException("it contains a snapshot");
        }

        @Override
        public void entry(long index, ByteBuffer batch) throws IOException {
            require(marks == 1 && index > reached && index <= last, index);
            reached = index;
            sink.entry(index, batch);
        }

        @Override
        public boolean mark(Mark mark) throws IOException {
            require(marks < 2 && mark.index() == (marks == 0 ? reached : last), mark.index());
            marks++;
            return sink.mark(mark);
        }

        private static void require(boolean isInOrder, long index) throws FormatException {
            if (!isInOrder) {
                throw new FormatException("it was renamed or swapped: log entry " + index + " does not match its name");
            }
        }
    }
}
