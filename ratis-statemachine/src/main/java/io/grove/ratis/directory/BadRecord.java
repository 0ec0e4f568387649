package io.grove.ratis.directory;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Decides whether the first record with a wrong checksum in the open log file was torn by a crash or damaged later. A
 * torn record was never fsynced, so no acknowledged entry is lost with it. It is recognizable: one of its sectors was
 * never written and is zero, or the written bytes end within the record. Intact records may follow it, since a disk
 * writes its sectors in any order, but no more than a short sync stores, unless a {@link LongSyncMark} covers it.
 *
 * <p>A damaged record may look torn by chance, with zeros in its data or a length that has become too large. So a
 * record that would be intact with another length, or with one byte changed, is treated as damaged, unless the bytes to
 * change are unwritten ones: a torn write may also lose only one byte.
 */
final class BadRecord {
    /** The unit that a disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    private static final int LENGTH_BYTES_MAX = 5;
    /**
     * In records up to this length the check tries every single-byte change. In longer records that would give too many
     * false matches, so it tries only single-bit changes.
     */
    private static final int BYTES_TRIED_MAX = 64 << 10;

    private static final int POLYNOMIAL = 0x82f63b78;
    /** The CRC32C contribution of each byte. */
    private static final int[] ADDED = new int[256];
    /** The inverse of {@link #ADDED}: maps the highest byte of a contribution to the byte that produces it. */
    private static final int[] ADDED_FOR = new int[256];

    static {
        for (int i = 0; i < 256; i++) {
            int crc = i;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc >>> 1) ^ ((crc & 1) == 0 ? 0 : POLYNOMIAL);
            }
            ADDED[i] = crc;
            ADDED_FOR[crc >>> 24] = i;
        }
    }

    private final long position;
    private final byte[] bytes;
    /** The offset at which the trailing zeros begin. */
    private final int zeros;
    /**
     * The record's size according to its length field; 0 if that is invalid, the largest possible size if the field is
     * truncated.
     */
    private final int claimed;
    /** Where the next intact record begins; {@link #zeros} if there is none. */
    private final int next;

    private final int intactRecordsAfter;
    private final boolean isFileTooShort;

    /**
     * Analyses a file from the bad record onward.
     * @param position position of the record in the file
     * @param content the bytes from there up to the trailing zeros
     * @param trailingZeros number of trailing zeros
     * @param lastIndex index of the previous entry
     */
    BadRecord(long position, byte[] content, long trailingZeros, long lastIndex) {
        this.position = position;
        this.zeros = content.length;
        this.claimed = LogRecords.claimedBytes(Arrays.copyOf(content, content.length + (trailingZeros > 0 ? 1 : 0)));
        this.isFileTooShort = claimed > content.length + trailingZeros;
        int padded = (int)
                Math.min(content.length + trailingZeros, Math.max(content.length + LogRecords.CRC_BYTES, claimed));
        this.bytes = Arrays.copyOf(content, padded);
        int found = 0;
        int first = zeros;
        for (int at = 1; at < zeros && found < LongSyncMark.SHORT_SYNC_ENTRIES_MAX; at++) {
            int length = LogRecords.intactLengthAt(bytes, at, lastIndex);
            if (length > 0) {
                first = Math.min(first, at);
                found++;
                at += length - 1;
            }
        }
        this.next = first;
        this.intactRecordsAfter = found;
    }

    /** Whether a crash tore the record, so that it and everything after it may be truncated. */
    boolean isTorn(boolean mayBeInLongSync) throws IOException {
        return (mayBeInLongSync || intactRecordsAfter < LongSyncMark.SHORT_SYNC_ENTRIES_MAX)
                && (lacksItsEnd() || (hasUnwrittenSector() && !isIntactWithAnotherByte()))
                && !isIntactWithAnotherLength();
    }

    /** Whether the written bytes end within the record, and agree with as much of the checksum as they include. */
    private boolean lacksItsEnd() {
        if (next < zeros) {
            return false;
        }
        if (isFileTooShort || endsWithinLength()) {
            return true;
        }
        int missing = claimed - zeros;
        return missing >= LogRecords.CRC_BYTES || (missing > 0 && difference() >>> (8 * missing) == 0);
    }

    /**
     * Whether the written bytes end within the varint length, in which every byte but the last has its highest bit set.
     */
    private boolean endsWithinLength() {
        return zeros < LENGTH_BYTES_MAX && IntStream.range(0, zeros).allMatch(at -> bytes[at] < 0);
    }

    /** The XOR of the stored and the computed checksum. */
    private int difference() {
        return LogRecords.crc(bytes, 0, claimed - LogRecords.CRC_BYTES) ^ LogRecords.storedCrc(bytes, claimed);
    }

    private boolean hasUnwrittenSector() {
        int end = next < zeros ? next : Math.max(zeros, Math.min(claimed, bytes.length));
        for (int at = 0; at < end; at = sectorEnd(at)) {
            if (isInUnwrittenSector(at)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this byte's sector is all zeros, ignoring earlier records. */
    private boolean isInUnwrittenSector(int at) {
        int end = sectorEnd(at);
        return LogRecords.isZero(bytes, Math.max(0, end - SECTOR_BYTES), Math.min(end, bytes.length));
    }

    private int sectorEnd(int at) {
        return (int) (at + SECTOR_BYTES - (position + at) % SECTOR_BYTES);
    }

    private boolean isIntactWithAnotherLength() throws IOException {
        // The record may extend into the file's trailing zeros, because its checksum may end in zero bytes.
        int endMax = next < zeros ? next : Math.min(bytes.length, zeros + LogRecords.CRC_BYTES - 1);
        for (int end = next; end <= endMax; end++) {
            for (int head = 1; head <= LENGTH_BYTES_MAX; head++) {
                int length = end - head - LogRecords.CRC_BYTES;
                if (length > 0 && LogRecords.varintBytes(length) == head) {
                    byte[] record = LogRecords.record(length);
                    System.arraycopy(bytes, head, record, head, length + LogRecords.CRC_BYTES);
                    if (LogRecords.checks(record, 0, record.length) && differsInWritten(record, head)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean differsInWritten(byte[] other, int length) {
        return IntStream.range(0, length).anyMatch(at -> other[at] != bytes[at] && !isInUnwrittenSector(at));
    }

    /**
     * Whether changing one written byte would make the checksum match. The loop runs the CRC difference backwards, byte
     * by byte, until it is the size of a single byte.
     */
    private boolean isIntactWithAnotherByte() {
        int data = claimed - LogRecords.CRC_BYTES;
        if (data <= 0 || claimed > bytes.length) {
            return false;
        }
        int difference = difference();
        for (int at = 0; at < LogRecords.CRC_BYTES; at++) {
            if ((difference & ~(0xff000000 >>> (8 * at))) == 0) {
                return !isInUnwrittenSector(data + at);
            }
        }
        for (int at = data - 1; at >= 0; at--) {
            int added = ADDED_FOR[difference >>> 24];
            difference = ((difference ^ ADDED[added]) << 8) | added;
            if (difference >>> 8 == 0
                    && (data <= BYTES_TRIED_MAX || Integer.bitCount(difference) == 1)
                    && !isInUnwrittenSector(at)) {
                return true;
            }
        }
        return false;
    }
}
