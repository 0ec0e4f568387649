package io.grove.snapshot;

import io.grove.codec.FormatException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Opens a backup from a file, a pipe or standard input, either plain or gzipped. */
public final class BackupInput {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int HEAD_BYTES = 262;
    private static final String GZIP = "\037\213";

    /** A format that is recognized but not supported: its magic bytes, and the command that unpacks it. */
    private record Packing(String name, int offset, String magic, String command) {}

    private static final List<Packing> OTHERS = List.of(
            new Packing("compressed twice", 0, GZIP, "gzip -dc"),
            new Packing("compressed with zstd", 0, "(\265/\375", "zstd -dc"),
            new Packing("compressed with xz", 0, "\3757zXZ\0", "xz -dc"),
            new Packing("compressed with bzip2", 0, "BZh", "bzip2 -dc"),
            new Packing("compressed with lz4", 0, "\004\"M\030", "lz4 -dc"),
            new Packing("a zip archive", 0, "PK\003\004", "unzip -p"),
            new Packing("a tar archive", 257, "ustar", "tar -xOf"));

    private BackupInput() {}

    /** Whether the name means the standard input. */
    public static boolean isStandardInput(Path file) {
        return file.toString().equals("-");
    }

    /**
     * The bytes of the snapshot in a file, which is read once. The stream supports marks.
     *
     * @throws FormatException here or from the stream, for damaged gzip and for other compressions and archives
     */
    public static InputStream open(Path file) throws IOException {
        InputStream raw = isStandardInput(file) ? standardInput() : Files.newInputStream(file);
        try {
            return unpacked(raw);
        } catch (IOException e) {
            raw.close();
            throw e;
        }
    }

    /**
     * Standard input, wrapped so that it is never closed: if the caller has closed the descriptor, the JVM has reused
     * it for a file that it needs.
     */
    private static InputStream standardInput() {
        return new FilterInputStream(System.in) {
            @Override
            public void close() {}
        };
    }

    static InputStream unpacked(InputStream raw) throws IOException {
        InputStream in = buffered(raw);
        if (head(in).startsWith(GZIP)) {
            try {
                in = buffered(new GZIPInputStream(in, BUFFER_BYTES));
            } catch (ZipException | EOFException e) {
                throw damaged(e);
            }
        }
        String head = head(in);
        for (Packing packing : OTHERS) {
            if (!head.startsWith(SnapshotFormat.MAGIC_TEXT) && head.startsWith(packing.magic(), packing.offset())) {
                throw new FormatException("this file is " + packing.name() + ": unpack it with '" + packing.command()
                        + " FILE' into a file, or pipe the output and pass - as the file name");
            }
        }
        return in;
    }

    private static String head(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        byte[] head = in.readNBytes(HEAD_BYTES);
        in.reset();
        return new String(head, StandardCharsets.ISO_8859_1);
    }

    private static FormatException damaged(IOException why) {
        return new FormatException("the gzip data is damaged or truncated", why);
    }

    private static InputStream buffered(InputStream in) {
        InputStream source = new FilterInputStream(in) {
            // A channel's available() fails for a pipe, and gzip treats 0 as the end of a multi-member file.
            @Override
            public int available() {
                return 1;
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                try {
                    return super.read(bytes, from, length);
                } catch (ZipException | EOFException e) {
                    throw damaged(e);
                }
            }
        };
        return new BufferedInputStream(source, BUFFER_BYTES);
    }
}
