package io.grove.server.leader;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.MoveEdit;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.tree.NodeKind;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The znodes that the ensemble will delete automatically, and when to check each: childless containers that had a
 * child, and childless TTL znodes. The index is updated from the changes, so the tree is scanned only when the state is
 * replaced. Not thread-safe.
 */
final class ReapIndex {
    private static final Comparator<Due> SOONEST_FIRST =
            Comparator.comparingLong(Due::timeMs).thenComparing(Due::path);

    private final Map<ZnodePath, Due> byPath = new HashMap<>();
    private final TreeSet<Due> queue = new TreeSet<>(SOONEST_FIRST);

    private final long containerEmptyMaxMs;

    private record Due(long timeMs, ZnodePath path, int proposals) {}

    /** Creates an empty index. Containers stay for {@code containerEmptyMaxMs} after their last child is gone. */
    ReapIndex(long containerEmptyMaxMs) {
        this.containerEmptyMaxMs = containerEmptyMaxMs;
    }

    void applied(Applied applied) {
        MachineState state = applied.next();
        boolean mayExpire = mayBeCandidate(applied.envelope().command());
        for (Change change : applied.changes()) {
            switch (change) {
                case Change.NodeDeleted _ -> {
                    forget(change.path());
                    follow(state, change.path().parent());
                }
                case Change.NodeCreated _ -> {
                    if (mayExpire) {
                        follow(state, change.path());
                    }
                    forget(change.path().parent());
                }
                // Data changes are ignored: they only postpone a znode's expiry, which its next check notices.
                case Change.DataChanged _, Change.AclChanged _ -> {}
            }
        }
    }

    /**
     * Updates the index after a step of a migration from ZooKeeper, which produces no change events but names the
     * znodes that it has touched.
     */
    void moved(Command.Move step, MachineState state) {
        // The first migration step rechecks every indexed znode against the state, because the step may be a late
        // duplicate.
        if (state.move().step() == 1) {
            List.copyOf(byPath.keySet()).forEach(path -> follow(state, path));
        }
        for (MoveEdit edit : step.edits()) {
            switch (edit) {
                case MoveEdit.PutZnode put -> {
                    if (put.stat().kind() == NodeKind.CONTAINER || put.stat().kind() == NodeKind.TTL) {
                        follow(state, put.path());
                    } else {
                        followIfKnown(state, put.path());
                    }
                    if (!put.path().isRoot()) {
                        followIfKnown(state, put.path().parent());
                    }
                }
                case MoveEdit.RemoveZnode remove -> {
                    followIfKnown(state, remove.path());
                    follow(state, remove.path().parent());
                }
                case MoveEdit.PutSession _, MoveEdit.RemoveSession _, MoveEdit.PutQuota _ -> {}
            }
        }
    }

    private void followIfKnown(MachineState state, ZnodePath path) {
        if (byPath.containsKey(path)) {
            follow(state, path);
        }
    }

    /**
     * Whether the command may create znodes that are candidates for expiry immediately. Most are not, and need no
     * lookup.
     */
    private static boolean mayBeCandidate(Command command) {
        return switch (command) {
            case Command.Create create ->
                create.mode().hasTtl() || create.first().sequence() > 0;
            case Command.Multi multi -> multi.operations().stream().anyMatch(ReapIndex::mayBeCandidate);
            case Command.MoveTenant _ -> true;
            case Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _, Command.SetAcl _ -> false;
            case Command.SetQuota _, Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> false;
            case Command.ReadData _, Command.ReadChildren _, Command.OpenSession _, Command.AttachSession _ -> false;
            case Command.CloseSession _, Command.Linger _, Command.JoinTenant _, Command.Reap _ -> false;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> false;
            case Command.PublishConfig _, Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _ -> false;
            case Command.Barrier _ -> false;
        };
    }

    /** Builds the index of a whole state. */
    static ReapIndex of(MachineState state, long containerEmptyMaxMs) {
        ReapIndex index = new ReapIndex(containerEmptyMaxMs);
        TreeWalk walk = state.tree().walk();
        while (walk.advance()) {
            if (isCandidate(walk.znode())) {
                index.follow(state, walk.path(), walk.znode());
            }
        }
        return index;
    }

    private void follow(MachineState state, ZnodePath path) {
        Znode znode = state.tree().find(path);
        if (znode == null) {
            forget(path);
        } else {
            follow(state, path, znode);
        }
    }

    private void follow(MachineState state, ZnodePath path, Znode znode) {
        if (isCandidate(znode)) {
            checkAgain(path, znode.kind() == NodeKind.CONTAINER ? state.timeMs() + containerEmptyMaxMs : endMs(znode));
        } else {
            forget(path);
        }
    }

    private static boolean isCandidate(Znode znode) {
        return znode.children().isEmpty()
                && switch (znode.kind()) {
                    case CONTAINER -> znode.createCount() > 0;
                    case TTL -> true;
                    case PERSISTENT, EPHEMERAL -> false;
                };
    }

    /** The first moment at which the znode has expired. */
    static long endMs(Znode znode) {
        return switch (znode.kind()) {
            case TTL -> znode.mtimeMs() + znode.ttlMs() + 1;
            case CONTAINER, PERSISTENT, EPHEMERAL -> 0;
        };
    }

    /** Schedules a znode's next check for this time. */
    void checkAgain(ZnodePath path, long timeMs) {
        checkAgain(path, timeMs, 0);
    }

    /** Schedules the next check of a znode whose deletion has been proposed the given number of times. */
    void checkAgain(ZnodePath path, long timeMs, int proposals) {
        forget(path);
        Due due = new Due(timeMs, path, proposals);
        byPath.put(path, due);
        queue.add(due);
    }

    void forget(ZnodePath path) {
        Due due = byPath.remove(path);
        if (due != null) {
            queue.remove(due);
        }
    }

    /** Returns the znodes that are due for a check, earliest first, without removing them. */
    List<ZnodePath> due(long nowMs, int max) {
        List<ZnodePath> paths = new ArrayList<>();
        for (Due due : queue) {
            if (due.timeMs > nowMs || paths.size() >= max) {
                break;
            }
            paths.add(due.path);
        }
        return paths;
    }

    /** How often the znode's deletion was proposed. */
    int proposals(ZnodePath path) {
        Due due = byPath.get(path);
        return due == null ? 0 : due.proposals;
    }

    int size() {
        return queue.size();
    }
}
