package io.grove.ratis.directory;

import io.grove.codec.FormatException;
import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * The format of Ratis's log files: {@code "RaftLog1"}, then records of a varint length, an entry of that many bytes,
 * and the CRC32C of both as four bytes; then zeros to the end. An entry begins with its term and its index.
 */
public final class LogRecords {
    static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    static final int CRC_BYTES = 4;

    /** The largest valid entry length, which exceeds the largest configurable batch plus Ratis's overhead. */
    private static final int ENTRY_BYTES_MAX = 32 << 20;

    private static final int TERM_TAG = 0x08;
    private static final int INDEX_TAG = 0x10;
    private static final int BUFFER_BYTES = 256 << 10;

    private LogRecords() {}

    /**
     * The intact part of a file.
     *
     * @param lastIndex index of the last intact entry; if there is none, the file's first index minus one
     * @param end position after it
     */
    public record IntactPart(long lastIndex, long end) {}

    /** Receives the entries as they are read. */
    public interface EntryReader {
        /** The next entry, which is the given part of the array. */
        void read(long index, byte[] bytes, int from, int length) throws IOException;
    }

    /** Reads a file with an intact header up to its end, to the zeros, or to the first record with a wrong checksum. */
    static IntactPart read(Path file, long firstIndex, EntryReader reader) throws IOException {
        return read(file, firstIndex, Long.MAX_VALUE, reader);
    }

    /** Reads a file's intact entries, but stops before the entry at {@code beforeIndex}. */
    static IntactPart read(Path file, long firstIndex, long beforeIndex, EntryReader reader) throws IOException {
        long index = firstIndex;
        long position = HEADER.length;
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            in.skipNBytes(HEADER.length);
            while (true) {
                long bytes = index < beforeIndex ? readOne(in, index, reader) : 0;
                if (bytes == 0) {
                    return new IntactPart(index - 1, position);
                }
                position += bytes;
                index++;
            }
        }
    }

    /** Size of the next record, 0 if it is not intact. */
    private static long readOne(DataInputStream in, long index, EntryReader reader) throws IOException {
        try {
            int length = readVarint(in);
            if (length <= 0 || length > ENTRY_BYTES_MAX) {
                return 0;
            }
            byte[] record = record(length);
            int head = record.length - CRC_BYTES - length;
            in.readFully(record, head, length + CRC_BYTES);
            if (!checks(record, 0, record.length) || indexOf(record, head, length) != index) {
                return 0;
            }
            reader.read(index, record, head, length);
            return record.length;
        } catch (EOFException e) {
            return 0;
        }
    }

    private static int readVarint(InputStream in) throws IOException {
        int value = 0;
        for (int shift = 0; shift < 32; shift += 7) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            value |= (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        return -1;
    }

    /** Allocates a record for an entry of this length, with the length field filled in. */
    static byte[] record(int length) throws IOException {
        int head = varintBytes(length);
        byte[] record = new byte[head + length + CRC_BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(record, 0, head);
        out.writeUInt32NoTag(length);
        return record;
    }

    static boolean checks(byte[] bytes, int from, int length) {
        return crc(bytes, from, length - CRC_BYTES) == storedCrc(bytes, from + length);
    }

    static int crc(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    /** The stored checksum that ends at this position. */
    static int storedCrc(byte[] bytes, int end) {
        int stored = 0;
        for (int i = end - CRC_BYTES; i < end; i++) {
            stored = (stored << 8) | (bytes[i] & 0xff);
        }
        return stored;
    }

    /** The term of an entry that an {@link EntryReader} has received. */
    static long termOf(byte[] bytes, int from, int length) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(bytes, from, length);
        return in.readTag() == TERM_TAG ? in.readUInt64() : 0;
    }

    /** The index of an entry; -1 if the bytes are not an entry. */
    private static long indexOf(byte[] bytes, int from, int length) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes, from, length);
            if (in.readTag() != TERM_TAG || in.readUInt64() <= 0) {
                return -1;
            }
            // The first entry of the log has index 0, which protobuf does not write.
            return in.readTag() == INDEX_TAG ? in.readUInt64() : 0;
        } catch (IOException e) {
            return -1;
        }
    }

    /**
     * The length of the intact record that begins at this position, 0 if there is none.
     *
     * @param afterIndex the index of the record must be larger than this
     */
    static int intactLengthAt(byte[] bytes, int at, long afterIndex) {
        int length = 0;
        int next = at;
        int shift = 0;
        do {
            length |= (bytes[next] & 0x7f) << shift;
            shift += 7;
        } while (bytes[next++] < 0 && shift < 32 && next < bytes.length);
        long total = (long) next - at + length + CRC_BYTES;
        boolean isPlausible = length > 0
                && total <= bytes.length - at
                && bytes[next] == TERM_TAG
                && indexOf(bytes, next, length) > afterIndex;
        return isPlausible && checks(bytes, at, (int) total) ? (int) total : 0;
    }

    /**
     * The first record's size according to its length field; 0 if that is invalid, the largest possible size if the
     * field is truncated.
     */
    static int claimedBytes(byte[] bytes) {
        try {
            int length = readVarint(new ByteArrayInputStream(bytes));
            return length <= 0 || length > ENTRY_BYTES_MAX ? 0 : varintBytes(length) + length + CRC_BYTES;
        } catch (IOException e) {
            return Integer.MAX_VALUE;
        }
    }

    static int varintBytes(int length) {
        return CodedOutputStream.computeUInt32SizeNoTag(length);
    }

    static boolean isZero(byte[] bytes, int from, int to) {
        return Arrays.mismatch(bytes, from, to, new byte[to - from], 0, to - from) < 0;
    }

    /** Decodes the commands in a state machine entry. */
    public static Batch batch(LogEntryProto entry) throws FormatException {
        ByteString data = entry.getStateMachineLogEntry().getLogData();
        return LogCodec.decode(data.asReadOnlyByteBuffer());
    }
}
