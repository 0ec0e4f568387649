package io.grove.level2;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Hides the ensemble id in the first chunk of a backup. Release 0.3.0 must be able to restore the backup, and rejects
 * every field, item and byte that it does not know. But every inflater skips the five bits between a stored block's
 * header and its length (RFC 1951, 3.2.4). So the deflated bytes begin with 32 empty stored blocks, and in each block
 * these bits are a one and four bits of the id. The chunk's checksum covers them.
 */
public final class EnsembleLabel {
    private static final int ZLIB_HEADER_BYTES = 2;
    private static final int BLOCKS = 32;
    private static final int BYTES = 5 * BLOCKS;
    /**
     * Marks a deflate block as part of the label. It is the highest bit of the block's first byte; the lowest three
     * mark the block as stored and not final.
     */
    private static final int MARK = 0x80;

    private static final int ID_SHIFT = 3;
    /** The length field of an empty stored deflate block: 0, followed by its one's complement. */
    private static final int EMPTY = 0x0000ffff;

    private EnsembleLabel() {}

    /** Inserts the label into deflated bytes, whose array must have space for it, and returns their new length. */
    public static int insert(UUID ensemble, byte[] deflated, int length) {
        System.arraycopy(deflated, ZLIB_HEADER_BYTES, deflated, ZLIB_HEADER_BYTES + BYTES, length - ZLIB_HEADER_BYTES);
        ByteBuffer blocks = ByteBuffer.wrap(deflated, ZLIB_HEADER_BYTES, BYTES);
        for (long half : new long[] {ensemble.getMostSignificantBits(), ensemble.getLeastSignificantBits()}) {
            for (int shift = Long.SIZE - 4; shift >= 0; shift -= 4) {
                blocks.put((byte) (MARK | (((half >>> shift) & 0xf) << ID_SHIFT)))
                        .putInt(EMPTY);
            }
        }
        return length + BYTES;
    }

    /** The id in deflated bytes; empty if they have no label. */
    public static Optional<UUID> read(byte[] deflated, int length) {
        if (length < ZLIB_HEADER_BYTES + BYTES) {
            return Optional.empty();
        }
        ByteBuffer blocks = ByteBuffer.wrap(deflated, ZLIB_HEADER_BYTES, BYTES);
        long[] halves = new long[2];
        for (int block = 0; block < BLOCKS; block++) {
            int head = blocks.get() & 0xff;
            if ((head & ~(0xf << ID_SHIFT)) != MARK || blocks.getInt() != EMPTY) {
                return Optional.empty();
            }
            int half = block / (BLOCKS / 2);
            halves[half] = (halves[half] << 4) | ((head >> ID_SHIFT) & 0xf);
        }
        return Optional.of(new UUID(halves[0], halves[1]));
    }
}
