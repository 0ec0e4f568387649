package io.grove.snapshot;

import io.grove.level2.EnsembleLabel;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The frame of one chunk: its index, stored length, inflated length and checksum, each four bytes, then the deflated
 * bytes. The checksum covers everything else, so that every changed bit and every misplaced chunk is detected.
 */
final class Chunk {
    /** Size of a chunk; only the last one may be shorter. */
    static final int PLAIN_BYTES_MAX = 256 * 1024;

    /**
     * The limit on a chunk's stored length. It exceeds the deflated size of an incompressible chunk plus an
     * {@link EnsembleLabel}.
     */
    static final int STORED_BYTES_MAX = PLAIN_BYTES_MAX + 1024;

    /** Length of the frame before the deflated bytes. */
    static final int FRAME_BYTES = 16;

    private Chunk() {}

    /** The checksum of a chunk. */
    static int checksum(int chunkIndex, int plainBytes, byte[] stored, int storedBytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(12)
                .putInt(chunkIndex)
                .putInt(storedBytes)
                .putInt(plainBytes)
                .flip());
        crc.update(stored, 0, storedBytes);
        return (int) crc.getValue();
    }
}
