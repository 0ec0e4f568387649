package io.grove.snapshot;

import io.grove.codec.SnapshotCodec;
import io.grove.codec.SnapshotItem;
import io.grove.level2.LevelTwo;
import io.grove.machine.MachineState;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Writes a state as a snapshot. The state is immutable, so the machine continues meanwhile, and no encoded copy is kept
 * in memory. One writer serves one {@link #write}.
 */
public final class SnapshotWriter {
    private final OutputStream items;

    private SnapshotWriter(OutputStream items) {
        this.items = items;
    }

    /**
     * Writes a whole snapshot and flushes the stream, which stays open. The caller has to make the file durable, and to
     * hide it until it is complete.
     */
    public static void write(MachineState state, OutputStream out) throws IOException {
        write(state, Optional.empty(), out);
    }

    /** Writes a backup: a snapshot that names its ensemble, if that has an id; see {@link SnapshotOrigin}. */
    public static void write(MachineState state, Optional<UUID> ensemble, OutputStream out) throws IOException {
        out.write(SnapshotFormat.preamble());
        boolean isLevelTwo = LevelTwo.appliesAt(state.featureLevel());
        try (ChunkOutputStream chunks = new ChunkOutputStream(out, ensemble.filter(_ -> isLevelTwo))) {
            new SnapshotWriter(chunks).writeItems(state, ensemble.filter(_ -> !isLevelTwo));
        }
        out.flush();
    }

    private void writeItems(MachineState state, Optional<UUID> ensemble) throws IOException {
        write(new SnapshotItem.Header(
                state.zxid(), state.timeMs(), state.digest(), state.featureLevel(), state.move(), ensemble));
        if (state.access().version() != 0) {
            write(new SnapshotItem.OfAccess(state.access()));
        }
        for (ZnodePath path : state.quotas().paths()) {
            write(new SnapshotItem.OfQuota(
                    path, Objects.requireNonNull(state.quotas().find(path))));
        }
        boolean isLevelTwo = LevelTwo.appliesAt(state.featureLevel());
        long writes = 0;
        for (Session session : state.sessions()) {
            write(new SnapshotItem.OfSession(
                    session.id(),
                    session.terms(),
                    session.attachEpoch(),
                    session.lingerMs(),
                    session.lastWriteNumber(),
                    session.tenant(),
                    session.isRevoked(),
                    session.contenders()));
            long number = session.window().firstNumber();
            for (RecordedWrite recorded : session.window().recorded().toList()) {
                write(new SnapshotItem.OfWrite(number++, isLevelTwo ? LevelTwo.write(recorded) : recorded));
                writes++;
            }
        }
        for (TreeWalk walk = state.tree().walk(); walk.advance(); ) {
            Znode znode = walk.znode();
            write(new SnapshotItem.OfZnode(
                    walk.depth(), walk.path().name(), znode.stat(), znode.createCount(), znode.acl(), znode.data()));
        }
        write(new SnapshotItem.Footer(
                state.sessions().size(),
                writes,
                state.tree().znodeCount(),
                state.quotas().quotas().size()));
    }

    private void write(SnapshotItem item) throws IOException {
        byte[] bytes = SnapshotCodec.encode(item);
        items.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        items.write(bytes);
    }
}
