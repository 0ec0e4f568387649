package io.grove.snapshot;

import io.grove.level2.EnsembleLabel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.Deflater;

/**
 * Splits the written bytes into {@link Chunk}s, each with its own compression and checksum. Closing writes the last
 * chunk and leaves the underlying stream open. Not thread-safe.
 */
public final class ChunkOutputStream extends OutputStream {
    private final OutputStream out;
    private final Optional<UUID> ensemble;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final byte[] plain = new byte[Chunk.PLAIN_BYTES_MAX];
    private final byte[] stored = new byte[Chunk.STORED_BYTES_MAX];
    private int filledBytes;
    private int chunkIndex;
    private boolean isClosed;

    /** If an ensemble id is given, it is stored in the first chunk as an {@link EnsembleLabel}. */
    public ChunkOutputStream(OutputStream out, Optional<UUID> ensemble) {
        this.out = out;
        this.ensemble = ensemble;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            int taken = Math.min(left, plain.length - filledBytes);
            System.arraycopy(bytes, from, plain, filledBytes, taken);
            filledBytes += taken;
            from += taken;
            left -= taken;
            if (filledBytes == plain.length) {
                writeChunk();
            }
        }
    }

    private void writeChunk() throws IOException {
        deflater.reset();
        deflater.setInput(plain, 0, filledBytes);
        deflater.finish();
        int storedBytes = deflater.deflate(stored);
        if (!deflater.finished()) {
            throw new IllegalStateException("a chunk of " + filledBytes + " bytes deflates to more than the limit");
        }
        if (chunkIndex == 0 && ensemble.isPresent()) {
            storedBytes = EnsembleLabel.insert(ensemble.get(), stored, storedBytes);
        }
        out.write(ByteBuffer.allocate(Chunk.FRAME_BYTES)
                .putInt(chunkIndex)
                .putInt(storedBytes)
                .putInt(filledBytes)
                .putInt(Chunk.checksum(chunkIndex, filledBytes, stored, storedBytes))
                .array());
        out.write(stored, 0, storedBytes);
        chunkIndex++;
        filledBytes = 0;
    }

    @Override
    public void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            if (filledBytes > 0) {
                writeChunk();
            }
        } finally {
            deflater.end();
        }
    }
}
