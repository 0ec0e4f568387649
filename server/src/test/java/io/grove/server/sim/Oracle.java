package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Acl;
import io.grove.tree.SessionId;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Records every command by zxid as soon as it is committed. Members' responses are checked against this record. */
public final class Oracle {
    /** An event that a watch should get. */
    public record Expected(long zxid, WatchEventType type, String path) {}

    /** An event that a watch should get if this ACL allows reading the znode. */
    public record WatchableChange(Expected event, Acl acl) {}

    private final SimBounds bounds;
    private final List<Applied> byZxid = new ArrayList<>();
    private final Map<SessionId, Command.CloseReason> closed = new HashMap<>();
    private BiConsumer<MachineState, Applied> observer = (before, applied) -> {};

    /** How members violate their guarantees; by default they do not. */
    Sabotage sabotage = new Sabotage();

    /** Creates an empty oracle for members with these limits. */
    Oracle(SimBounds bounds) {
        this.bounds = bounds;
    }

    SimBounds bounds() {
        return bounds;
    }

    /** Passes every command to this observer, with the preceding state. */
    void observe(BiConsumer<MachineState, Applied> listener) {
        observer = listener;
    }

    /**
     * Whether a member that has applied {@code toZxid} has dropped any change after {@code fromZxid} from its history.
     */
    boolean isForgotten(long fromZxid, long toZxid) {
        long changes = 0;
        for (long zxid = fromZxid + 1; zxid <= toZxid && changes <= bounds.historyChangesMax(); zxid++) {
            changes += changesAt(zxid);
        }
        return changes > bounds.historyChangesMax() || isForgottenForTenants(fromZxid, toZxid);
    }

    private int changesAt(long zxid) {
        return at(zxid).changes().size() + (changedAcl(zxid) == null ? 0 : 1);
    }

    /** The ACL change of this command; null if it made none. */
    Change.@Nullable AclChanged changedAcl(long zxid) {
        if (!(at(zxid).envelope().command() instanceof Command.SetAcl set)) {
            return null;
        }
        Znode before = stateAt(zxid - 1).tree().find(set.path());
        Znode after = stateAt(zxid).tree().find(set.path());
        return before == null || after == null || before.acl().equals(after.acl())
                ? null
                : new Change.AclChanged(set.path(), after.acl(), before.acl());
    }

    /**
     * Whether the change history may have dropped a change because of tenants: they divide a full history among
     * themselves, and a removed tenant's share is dropped.
     */
    private boolean isForgottenForTenants(long fromZxid, long toZxid) {
        if (stateAt(toZxid).access().version() == 0) {
            return false;
        }
        long changes = 0;
        for (long zxid = 1; zxid <= toZxid; zxid++) {
            changes += changesAt(zxid);
            if (zxid > fromZxid
                    && at(zxid).next().access().tenants().size()
                            < stateAt(zxid - 1).access().tenants().size()) {
                return true;
            }
        }
        return changes > bounds.historyChangesMax();
    }

    void committed(Batch batch) {
        for (CommandEnvelope envelope : batch.envelopes()) {
            MachineState before = state();
            Applied applied = apply(before, batch.timeMs(), envelope);
            byZxid.add(applied);
            if (envelope.command() instanceof Command.CloseSession close && applied.result() instanceof Result.Done) {
                closed.putIfAbsent(close.sessionId(), close.reason());
            }
            observer.accept(before, applied);
        }
    }

    /** Applies a command as all members do, including any sabotage. */
    Applied apply(MachineState before, long timeMs, CommandEnvelope envelope) {
        if (LevelTwo.appliesAt(before.featureLevel())) {
            assertThat(envelope).as("release 0.3.0 can read the log").isEqualTo(LevelTwo.write(envelope));
        }
        return sabotage.applied(before, CoordinationMachine.apply(before, timeMs, envelope));
    }

    /** Checks that a replica's state equals the expected state at its zxid. */
    void checkState(MachineState state, MemberId of) {
        assertThat(state.digest())
                .as("APPLY_IS_DETERMINISTIC, SNAPSHOT_EQUALS_REPLAY: %s at zxid %s", of, state.zxid())
                .isEqualTo(stateAt(state.zxid()).digest());
    }

    /** Zxid of the newest command. */
    public long zxid() {
        return byZxid.size();
    }

    /** The newest state. */
    public MachineState state() {
        return stateAt(zxid());
    }

    /** The state at a zxid. */
    public MachineState stateAt(long zxid) {
        return zxid == 0 ? MachineState.EMPTY : at(zxid).next();
    }

    /** The command applied at a zxid. */
    public Applied at(long zxid) {
        return byZxid.get((int) zxid - 1);
    }

    /** Why a session was closed, or null if it was not closed. */
    public Command.@Nullable CloseReason closeReason(SessionId sessionId) {
        return closed.get(sessionId);
    }

    Map<SessionId, Command.CloseReason> closed() {
        return closed;
    }

    /** Returns the events of one command that match a watch's mode and filter. Deliberately naive. */
    public List<WatchableChange> awaited(Watch watch, long zxid) {
        String watched = watch.path().value();
        WatchMode mode = watch.mode();
        List<WatchableChange> events = new ArrayList<>();
        for (Change change : at(zxid).changes()) {
            String path = change.path().value();
            WatchEventType type = change instanceof Change.NodeCreated
                    ? WatchEventType.NODE_CREATED
                    : change instanceof Change.NodeDeleted
                            ? WatchEventType.NODE_DELETED
                            : WatchEventType.NODE_DATA_CHANGED;
            boolean own = path.equals(watched) && awaits(mode, type);
            boolean below = mode == WatchMode.PERSISTENT_RECURSIVE
                    && (path.equals(watched) || path.startsWith(watched.equals("/") ? "/" : watched + "/"));
            if (own || below) {
                events.add(new WatchableChange(new Expected(zxid, type, path), change.acl()));
            }
            boolean childrenChanged = type != WatchEventType.NODE_DATA_CHANGED
                    && new ZnodePath(path).parent().value().equals(watched)
                    && (mode == WatchMode.PERSISTENT || mode == WatchMode.ONE_SHOT_CHILDREN);
            if (childrenChanged) {
                events.add(new WatchableChange(
                        new Expected(zxid, WatchEventType.NODE_CHILDREN_CHANGED, watched),
                        ((Change.OfChildren) change).parentAcl()));
            }
        }
        events.removeIf(occurrence -> !passes(watch, occurrence.event()));
        return events;
    }

    private static boolean passes(Watch watch, Expected event) {
        Set<WatchEventType> types = watch.filter().types();
        int depth = levels(event.path()) - levels(watch.path().value());
        return (types.isEmpty() || types.contains(event.type()))
                && depth <= watch.filter().depth().orElse(Integer.MAX_VALUE);
    }

    private static int levels(String path) {
        return path.equals("/") ? 0 : path.split("/").length - 1;
    }

    private static boolean awaits(WatchMode mode, WatchEventType type) {
        return switch (mode) {
            case ONE_SHOT_DATA -> type != WatchEventType.NODE_CREATED;
            case ONE_SHOT_CHILDREN -> type == WatchEventType.NODE_DELETED;
            case ONE_SHOT_EXISTS, PERSISTENT, PERSISTENT_RECURSIVE -> true;
        };
    }
}
