package io.grove.server.history.replay;

import io.grove.access.AccessTable;
import io.grove.codec.FormatException;
import io.grove.codec.SnapshotCodec;
import io.grove.codec.SnapshotItem;
import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.history.HistoryException;
import io.grove.history.HistoryReader;
import io.grove.history.Mark;
import io.grove.history.Replay;
import io.grove.machine.Applied;
import io.grove.machine.Footprint;
import io.grove.machine.MachineState;
import io.grove.session.SessionTable;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.QuotaTable;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Feeds a replay with what a {@link SubtreeWriter} has written. The ancestors that it omits are empty placeholders. */
public final class SubtreeReader {
    private final DataInputStream in;
    private final Replay replay;
    private final List<Change> events = new ArrayList<>();
    private ZnodeTree tree = ZnodeTree.initial();
    private QuotaTable quotas = QuotaTable.EMPTY;
    private MachineState state = MachineState.EMPTY;

    private SubtreeReader(InputStream in, Replay replay) {
        this.in = new DataInputStream(in);
        this.replay = replay;
    }

    /**
     * Reads until the replay has enough, or the history ends. A replay that has already verified a mark (a position in
     * the history) resumes from there.
     *
     * @throws HistoryException if the history ends with a gap
     * @throws FormatException if it is damaged or cut off
     */
    public static void read(InputStream in, Replay replay) throws IOException {
        try {
            SubtreeReader reader = new SubtreeReader(in, replay);
            boolean hasMore = true;
            while (hasMore) {
                hasMore = reader.part();
            }
        } catch (EOFException e) {
            throw new FormatException("the history is truncated", e);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new FormatException("the parts of the history contradict each other: " + e.getMessage(), e);
        }
    }

    private boolean part() throws IOException {
        switch (in.readUnsignedByte()) {
            case 'X' -> tree = ZnodeTree.initial();
            case 'P' -> put(item(SnapshotItem.OfZnode.class));
            case 'R' -> remove(new ZnodePath(text()));
            case 'Q' -> quotas();
            case 'E' -> events.add(event(in.readUnsignedByte(), new ZnodePath(text())));
            case 'B' -> {
                state = next();
                if (replay.proven().isEmpty()) {
                    replay.listener().begun(state);
                }
            }
            case 'U' -> {
                step(next());
                replay.listener().moved(state.zxid());
            }
            case 'C' -> {
                MachineState next = next();
                sender();
                step(next);
            }
            case 'M' -> {
                state = next();
                return replay.accept(in.readLong(), state);
            }
            case 'G' -> {
                MachineState next = next();
                Mark mark = Mark.of(in.readLong(), next);
                throw new HistoryException(text(), next.zxid() < 0 ? null : mark);
            }
            case 'Z' -> {
                return false;
            }
            default -> throw new FormatException("the history has a part of an unknown kind");
        }
        return true;
    }

    private MachineState next() throws IOException {
        return new MachineState(
                tree,
                SessionTable.empty(),
                quotas,
                AccessTable.EMPTY,
                in.readLong(),
                in.readLong(),
                0,
                FeatureLevel.FIRST,
                MoveProgress.NONE,
                Footprint.NONE);
    }

    private void step(MachineState next) {
        CommandEnvelope unknown = CommandEnvelope.ofEnsemble(new Command.Barrier());
        replay.listener().applied(state, new Applied(next, unknown, next.zxid(), new Result.Done(), events));
        events.clear();
        state = next;
    }

    private void put(SnapshotItem.OfZnode znode) {
        ZnodePath path = new ZnodePath(znode.name());
        List<ZnodePath> missing = new ArrayList<>();
        for (ZnodePath above = path; tree.find(above) == null; above = above.parent()) {
            missing.add(0, above);
        }
        for (ZnodePath above : missing) {
            tree = tree.put(above, SubtreeWriter.PLACEHOLDER);
        }
        tree = tree.put(path, Znode.restored(znode.stat(), znode.createCount(), znode.acl(), znode.data()));
    }

    private void remove(ZnodePath path) {
        if (!path.isRoot() && tree.find(path) != null) {
            tree = tree.remove(path);
        }
    }

    private void quotas() throws IOException {
        quotas = QuotaTable.EMPTY;
        for (int left = in.readInt(); left > 0; left--) {
            SnapshotItem.OfQuota quota = item(SnapshotItem.OfQuota.class);
            quotas = quotas.with(quota.path(), quota.quota());
        }
    }

    private static Change event(int kind, ZnodePath path) {
        return switch (kind) {
            case '+' -> new Change.NodeCreated(path, Acl.OPEN, Acl.OPEN);
            case '-' -> new Change.NodeDeleted(path, Acl.OPEN, Acl.OPEN);
            default -> new Change.DataChanged(path, Acl.OPEN);
        };
    }

    private void sender() throws IOException {
        List<Identity> identities = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            identities.add(new Identity(text(), text()));
        }
        replay.listener().sentBy(new Caller(identities), new SessionId(in.readLong()), text(), in.readBoolean());
    }

    private <T extends SnapshotItem> T item(Class<T> kind) throws IOException {
        SnapshotItem item = SnapshotCodec.decode(HistoryReader.block(in));
        if (!kind.isInstance(item)) {
            throw new FormatException("the history has an item of another kind than it announces");
        }
        return kind.cast(item);
    }

    private String text() throws IOException {
        return new String(HistoryReader.block(in), StandardCharsets.UTF_8);
    }
}
