package io.grove.migration;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.txn.TxnHeader;

/** A log of ZooKeeper's transactions, in the format of its {@code FileTxnLog}. */
final class LogFile {
    private static final int MAGIC = 0x5a4b_4c47; // "ZKLG"

    /** Follows each complete transaction. */
    private static final byte END_MARK = 'B';

    private static final int HEADER_BYTES = 16;

    /** Where the zxid is in the header of a transaction. */
    private static final int ZXID_PLACE = Long.BYTES + Integer.BYTES;

    private LogFile() {}

    /** Receives one transaction with its header. */
    interface EntryReader {
        void take(byte[] entry) throws IOException;
    }

    static long zxid(byte[] entry) {
        return ByteBuffer.wrap(entry).getLong(ZXID_PLACE);
    }

    /** Receives one transaction: its header, and the rest of it. */
    interface Reader {
        void take(TxnHeader header, byte[] body) throws IOException;
    }

    /**
     * Passes all transactions to a reader, in order. The file ends at a truncated transaction, as after a crash, or at
     * zeros, because ZooKeeper allocates space in advance.
     *
     * @throws IOException if a transaction is damaged, or the file has another format
     */
    static void read(Path file, Reader reader) throws IOException {
        readFrom(file, 0, entry -> take(entry, reader));
    }

    /** The same from a position that an earlier call returned, or from 0. Returns the position behind the last one. */
    static long readFrom(Path file, long from, EntryReader reader) throws IOException {
        long position = Math.max(from, HEADER_BYTES);
        try (DataInputStream data = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            InputArchive in = new BinaryInputArchive(data, SnapshotFile.LENGTH_MAX, 0);
            FileHeader header = new FileHeader();
            header.deserialize(in, "");
            if (header.getMagic() != MAGIC) {
                throw new IOException(file + " is no log of ZooKeeper");
            }
            data.skipNBytes(position - HEADER_BYTES);
            while (true) {
                long checksum = in.readLong("");
                byte[] entry = in.readBuffer("");
                if (entry == null || entry.length == 0 || in.readByte("") != END_MARK) {
                    return position;
                }
                Adler32 sum = new Adler32();
                sum.update(entry);
                if (sum.getValue() != checksum) {
                    throw new IOException(file + " is damaged: the checksum of a transaction is wrong");
                }
                reader.take(entry);
                position += Long.BYTES + Integer.BYTES + entry.length + 1;
            }
        } catch (EOFException end) {
            // The last transaction was never acknowledged. If it was another one, the next log does not continue from
            // there.
            return position;
        } catch (RuntimeException e) {
            throw new IOException(file + " is damaged: " + e, e);
        }
    }

    /** Passes one transaction with its header to a reader. */
    static void take(byte[] entry, Reader reader) throws IOException {
        ByteArrayInputStream bytes = new ByteArrayInputStream(entry);
        TxnHeader header = new TxnHeader();
        header.deserialize(BinaryInputArchive.getArchive(bytes), "");
        reader.take(header, bytes.readAllBytes());
    }
}
