package io.grove.snapshot;

import io.grove.codec.FormatException;
import io.grove.level2.EnsembleLabel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads what a {@link ChunkOutputStream} has written. It returns no byte of a chunk before the whole chunk is checked,
 * and needs memory for one chunk only, whatever the frame claims. Closing leaves the underlying stream open. Not
 * thread-safe.
 */
public final class ChunkInputStream extends InputStream {
    private final InputStream in;
    private final Inflater inflater = new Inflater();
    private final byte[] plain = new byte[Chunk.PLAIN_BYTES_MAX];
    private final byte[] stored = new byte[Chunk.STORED_BYTES_MAX];
    private int filledBytes;
    private int takenBytes;
    private int chunkIndex;
    private boolean isEnded;
    private Optional<UUID> ensemble = Optional.empty();

    /** Reads nothing yet. */
    public ChunkInputStream(InputStream in) {
        this.in = in;
    }

    /** The ensemble id from the first chunk's {@link EnsembleLabel}. Reads that chunk if necessary. */
    public Optional<UUID> ensemble() throws IOException {
        return chunkIndex > 0 || hasMore() ? ensemble : Optional.empty();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? plain[takenBytes++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int taken = Math.min(length, filledBytes - takenBytes);
        System.arraycopy(plain, takenBytes, bytes, offset, taken);
        takenBytes += taken;
        return taken;
    }

    private boolean hasMore() throws IOException {
        while (takenBytes == filledBytes && !isEnded) {
            readChunk();
        }
        return takenBytes < filledBytes;
    }

    private void readChunk() throws IOException {
        byte[] frame = in.readNBytes(Chunk.FRAME_BYTES);
        if (frame.length == 0) {
            isEnded = true;
            return;
        }
        if (frame.length < Chunk.FRAME_BYTES) {
            throw new FormatException("chunk " + chunkIndex + " is truncated");
        }
        ByteBuffer fields = ByteBuffer.wrap(frame);
        int indexRead = fields.getInt();
        int storedBytes = fields.getInt();
        int plainBytes = fields.getInt();
        int checksum = fields.getInt();
        if (indexRead != chunkIndex) {
            throw new FormatException("found chunk " + indexRead + " where chunk " + chunkIndex + " was expected");
        }
        if (storedBytes <= 0 || storedBytes > stored.length || plainBytes <= 0 || plainBytes > plain.length) {
            throw new FormatException(
                    "chunk " + chunkIndex + " has invalid lengths " + storedBytes + ", " + plainBytes);
        }
        if (in.readNBytes(stored, 0, storedBytes) < storedBytes) {
            throw new FormatException("chunk " + chunkIndex + " is truncated");
        }
        if (Chunk.checksum(chunkIndex, plainBytes, stored, storedBytes) != checksum) {
            throw new FormatException("chunk " + chunkIndex + " is damaged: its checksum is wrong");
        }
        inflate(storedBytes, plainBytes);
        if (chunkIndex == 0) {
            ensemble = EnsembleLabel.read(stored, storedBytes);
        }
        filledBytes = plainBytes;
        takenBytes = 0;
        chunkIndex++;
    }

    private void inflate(int storedBytes, int plainBytes) throws FormatException {
        inflater.reset();
        inflater.setInput(stored, 0, storedBytes);
        try {
            int inflatedBytes = inflater.inflate(plain, 0, plainBytes);
            // The inflater may not have read the deflate stream's end marker yet when its output buffer is full.
            boolean isWhole = inflatedBytes == plainBytes
                    && (inflater.finished() || (inflater.inflate(new byte[1]) == 0 && inflater.finished()));
            if (!isWhole || inflater.getRemaining() > 0) {
                throw new FormatException("chunk " + chunkIndex + " does not inflate to its length");
            }
        } catch (DataFormatException e) {
            throw new FormatException("chunk " + chunkIndex + " does not inflate: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        inflater.end();
    }
}
