package io.grove.server.history.replay;

import io.grove.codec.SnapshotCodec;
import io.grove.codec.SnapshotItem;
import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.audit.AuditRecord;
import io.grove.server.audit.ChangeRecords;
import io.grove.tree.Acl;
import io.grove.tree.Identity;
import io.grove.tree.NodeKind;
import io.grove.tree.SessionId;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes a replay's changes to the queried subtrees and their ancestors; nothing else of the state
 * reaches the stream. Each record begins with a letter; the first five kinds build up the next state:
 *
 * <ul>
 *   <li>{@code X}: clears all znodes; {@code P}: a znode, whose name is its path; {@code R}: a removed path; {@code Q}:
 *       the quotas; {@code E}: an event;
 *   <li>{@code B}: the first state; {@code C}: the state after a command, and its sender; {@code U}: the state after
 *       writes without events; {@code M}: a position in the history up to which everything is verified;
 *   <li>{@code G}: a gap, which ends the stream; {@code Z}: the end.
 * </ul>
 */
final class SubtreeWriter {
    /** Stands for an ancestor that the reader may not have, and shows only that it exists. */
    static final Znode PLACEHOLDER = Znode.created(NodeKind.PERSISTENT, SessionId.NONE, 0, Acl.OPEN, null, 0, 0);

    private final DataOutputStream out;
    private final SubtreeReplay.Query query;
    private final Guard guard;

    /** Decides whether the reader may have a znode. */
    interface Guard {
        /** Throws if the stream's reader may not read this znode of this state. */
        void require(MachineState state, ZnodePath path, Znode znode) throws IOException;

        /** Whether a path is an ancestor of the subtrees that is left out, because the reader may not have it. */
        default boolean omits(MachineState state, ZnodePath path) {
            return false;
        }
    }

    SubtreeWriter(OutputStream out, SubtreeReplay.Query query, Guard guard) {
        this.out = new DataOutputStream(out);
        this.query = query;
        this.guard = guard;
    }

    /** Writes the complete subtrees: for the first state, or after writes without events. */
    void whole(MachineState state, boolean isFirst) throws IOException {
        out.write('X');
        for (ZnodePath top : query.tops()) {
            List<ZnodePath> ancestors = new ArrayList<>();
            for (ZnodePath path = top; !path.equals(query.root()); path = path.parent()) {
                ancestors.addFirst(path.parent());
            }
            for (ZnodePath path : ancestors) {
                if (guard.omits(state, path)) {
                    znode(path, PLACEHOLDER);
                } else {
                    put(state, path, state.tree().find(path));
                }
            }
            for (TreeWalk walk = state.tree().walk(top); walk.advance(); ) {
                put(state, walk.path(), walk.znode());
            }
        }
        quotas(state);
        state(isFirst ? 'B' : 'U', state.zxid(), state.timeMs());
    }

    /** The events of a command at and below the highest znode that is sent. An ACL change counts as an event. */
    List<Change> events(Applied applied) {
        ZnodePath withoutEvent = applied.changedWithoutEvent();
        List<Change> events =
                withoutEvent != null ? List.of(new Change.DataChanged(withoutEvent, Acl.OPEN)) : applied.changes();
        return events.stream()
                .filter(event -> event.path().isWithin(query.root()))
                .toList();
    }

    /** Whether a command has set one of the quotas that are sent. */
    boolean setsQuota(Applied applied) {
        return applied.envelope().command() instanceof Command.SetQuota set && query.includes(set.path());
    }

    /** Writes a command with these events, unless it affects none of the znodes and quotas that are sent. */
    void step(MachineState before, Applied applied, List<Change> events) throws IOException {
        MachineState next = applied.next();
        Set<ZnodePath> touched = new TreeSet<>();
        for (Change event : events) {
            touched.add(event.path());
            if (event instanceof Change.OfChildren) {
                touched.add(event.path().parent());
            }
            if (event instanceof Change.NodeCreated
                    && query.includes(event.path())
                    && guard.omits(next, event.path())) {
                znode(event.path(), PLACEHOLDER);
            }
        }
        touched.removeIf(path -> !query.includes(path) || guard.omits(before, path) || guard.omits(next, path));
        if (touched.isEmpty() && !setsQuota(applied)) {
            return;
        }
        for (ZnodePath path : touched) {
            put(next, path, next.tree().find(path));
        }
        for (Change event : events) {
            if (touched.contains(event.path())) {
                out.write('E');
                out.write(symbol(event));
                text(event.path().value());
            }
        }
        if (setsQuota(applied)) {
            quotas(next);
        }
        state('C', next.zxid(), next.timeMs());
        sender(ChangeRecords.client(before, applied));
    }

    private static char symbol(Change event) {
        return switch (event) {
            case Change.NodeCreated _ -> '+';
            case Change.NodeDeleted _ -> '-';
            case Change.DataChanged _, Change.AclChanged _ -> '~';
        };
    }

    private void put(MachineState state, ZnodePath path, @Nullable Znode znode) throws IOException {
        if (znode == null) {
            out.write('R');
            text(path.value());
        } else {
            guard.require(state, path, znode);
            znode(path, znode);
        }
    }

    private void znode(ZnodePath path, Znode znode) throws IOException {
        out.write('P');
        block(SnapshotCodec.encode(new SnapshotItem.OfZnode(
                0, path.value(), znode.stat(), znode.createCount(), znode.acl(), znode.data())));
    }

    private void quotas(MachineState state) throws IOException {
        List<ZnodePath> paths =
                state.quotas().paths().stream().filter(query::includes).toList();
        out.write('Q');
        out.writeInt(paths.size());
        for (ZnodePath path : paths) {
            block(SnapshotCodec.encode(new SnapshotItem.OfQuota(
                    path, Objects.requireNonNull(state.quotas().find(path)))));
        }
    }

    /**
     * Writes the client that sent a command, with no more than an audit record shows: no groups, and no password
     * hashes.
     */
    private void sender(AuditRecord.@Nullable Client client) throws IOException {
        List<Identity> identities = new ArrayList<>(client == null ? List.of() : client.users());
        if (client != null && !client.address().isEmpty()) {
            identities.add(new Identity(Identity.IP, client.address()));
        }
        out.writeInt(identities.size());
        for (Identity identity : identities) {
            text(identity.scheme());
            text(identity.id());
        }
        out.writeLong(client == null ? 0 : client.session().value());
        text(client == null ? "" : client.name());
        out.writeBoolean(client == null || client.isService());
    }

    /** Writes a verified position in the history. Omits its digest, which depends on other tenants' znodes. */
    void mark(Mark mark) throws IOException {
        state('M', mark.zxid(), mark.timeMs());
        out.writeLong(mark.index());
        out.flush();
    }

    void gap(HistoryException gap) throws IOException {
        Mark next = gap.resumesAt().orElse(new Mark(-1, -1, 0, 0));
        state('G', next.zxid(), next.timeMs());
        out.writeLong(next.index());
        text(String.valueOf(gap.getMessage()));
        out.flush();
    }

    void end() throws IOException {
        out.write('Z');
        out.flush();
    }

    private void state(char kind, long zxid, long timeMs) throws IOException {
        out.write(kind);
        out.writeLong(zxid);
        out.writeLong(timeMs);
    }

    private void text(String text) throws IOException {
        block(text.getBytes(StandardCharsets.UTF_8));
    }

    private void block(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
