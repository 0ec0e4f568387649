package io.grove.snapshot;

import io.grove.codec.FormatException;
import io.grove.codec.SnapshotCodec;
import io.grove.codec.SnapshotItem;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * Where a snapshot comes from, according to its first chunk.
 *
 * @param ensemble id of the ensemble; empty in a member's own snapshots, in imports, and in backups of an ensemble that
 *     had no id
 * @param zxid zxid of the last command in the snapshot
 */
public record SnapshotOrigin(Optional<UUID> ensemble, long zxid) {
    /**
     * Reads and checks the first chunk only. The stream stays open.
     *
     * @throws FormatException if the bytes do not begin like an intact snapshot of a known version
     */
    public static SnapshotOrigin read(InputStream in) throws IOException {
        return read(in, (ensemble, header) -> new SnapshotOrigin(ensemble, header.zxid()));
    }

    /** Like {@link #read(InputStream)}, but returns the header, which also has the time and the digest. */
    public static SnapshotItem.Header header(InputStream in) throws IOException {
        return read(in, (ensemble, header) -> header);
    }

    private static <T> T read(InputStream in, BiFunction<Optional<UUID>, SnapshotItem.Header, T> result)
            throws IOException {
        SnapshotFormat.readPreamble(in);
        try (ChunkInputStream chunks = new ChunkInputStream(in)) {
            byte[] item = ItemReader.bytesOfNext(chunks);
            if (item != null && SnapshotCodec.decode(item) instanceof SnapshotItem.Header header) {
                return result.apply(header.ensemble().isPresent() ? header.ensemble() : chunks.ensemble(), header);
            }
            throw new FormatException("the snapshot does not begin with its header");
        }
    }
}
