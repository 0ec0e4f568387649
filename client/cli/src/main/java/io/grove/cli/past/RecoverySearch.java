package io.grove.cli.past;

import io.grove.access.AccessTable;
import io.grove.cli.state.AccessValues;
import io.grove.cli.subtree.Recovery;
import io.grove.cli.subtree.Recovery.Branch;
import io.grove.cli.subtree.Recovery.Listed;
import io.grove.cli.subtree.Recovery.Used;
import io.grove.cli.subtree.Subtree;
import io.grove.client.Acl;
import io.grove.client.Root;
import io.grove.command.Change;
import io.grove.history.History;
import io.grove.history.HistoryException;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.history.StateAt;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a subtree at a moment, and then replays to the end of the history to find the highest versions and sequence
 * numbers that its paths have had since. These only grow while a znode exists, so they are taken at each deletion,
 * before a gap, and at the end.
 */
final class RecoverySearch implements Replay.Listener {
    private final ZnodePath source;
    private final ZnodePath target;
    private final Moment moment;
    private final StateAt search;
    private final Map<String, Used> used = new HashMap<>();
    private final Map<String, Used> unproven = new HashMap<>();
    private final Map<String, Acl> laterAcls = new HashMap<>();
    private final Map<Long, AccessTable> policies = new HashMap<>();
    private MachineState then = MachineState.EMPTY;
    private MachineState end = MachineState.EMPTY;
    private boolean isFound;

    RecoverySearch(ZnodePath source, ZnodePath target, Moment moment) {
        this.source = source;
        this.target = target;
        this.moment = moment;
        this.search = new StateAt(moment);
    }

    /**
     * Reads the history. A gap after the requested moment hides only later versions and sequence numbers, so it is
     * reported and skipped.
     */
    Recovery in(History history, Replay.Progress progress) throws IOException {
        List<String> unknown = List.of();
        long knownZxid = Long.MAX_VALUE;
        for (Moment from = moment; ; ) {
            try {
                history.read(from, new Replay(this, progress));
                break;
            } catch (HistoryException gap) {
                Moment failed = from;
                Mark next = gap.resumesAt()
                        .filter(mark -> isFound && !mark.isWithin(failed))
                        .orElseThrow(() -> gap);
                // A history may have many gaps, so report them all in one message.
                knownZxid = Math.min(knownZxid, end.zxid());
                unknown = List.of("versions and sequence numbers that were used between zxid " + knownZxid + " and "
                        + next.zxid() + " are unknown, and may repeat: " + gap.getMessage());
                // Record the versions and sequence numbers before the gap, because a deletion within the gap would hide
                // them.
                noteEnd(branch(search.found().state(), source));
                from = Moment.ofZxid(next.zxid());
            }
        }
        StateAt.Found found = search.found();
        then = Resolver.resolve(history, moment, new StateAt.Found(found.state(), found.provenBy(), end.move()));
        Branch old = branch(then, source);
        noteEnd(old);
        policies.put(then.access().version(), then.access());
        return new Recovery(
                then.zxid(),
                Instant.ofEpochMilli(then.timeMs()),
                old,
                branch(end, target),
                end.zxid(),
                used,
                laterAcls,
                policies.values().stream().map(AccessValues::policy).toList(),
                AccessValues.policy(end.access()),
                unknown,
                history.ensemble());
    }

    private void noteEnd(Branch old) {
        for (String path : old.znodes().keySet()) {
            Znode last = end.tree().find(new ZnodePath(path));
            if (last != null) {
                used.merge(path, new Used(last.version(), last.data(), true, last.createCount()), Used::max);
            }
        }
    }

    @Override
    public void begun(MachineState state) {
        unproven.clear();
        if (!isFound) {
            search.begun(state);
            then = state;
        }
    }

    @Override
    public void applied(MachineState before, Applied applied) {
        if (!isFound && moment.includes(applied.next().zxid(), applied.next().timeMs())) {
            search.applied(before, applied);
            then = applied.next();
            return;
        }
        if (applied.changes().stream().anyMatch(Change.NodeDeleted.class::isInstance)) {
            noteDeletions(before, applied.changes());
        }
        // Check both sources: an ACL change has no event in the full history, but has one in the history that a
        // tenant's owner gets.
        Stream.concat(
                        Stream.ofNullable(applied.changedWithoutEvent()),
                        applied.changes().stream().map(Change::path))
                .filter(path -> path.isWithin(source) || target.isWithin(path))
                .forEach(path -> noteProtection(path, before, applied.next()));
    }

    /** Notes the last ACL of a restored value, and the policy under which it was deleted or overwritten. */
    private void noteProtection(ZnodePath path, MachineState before, MachineState after) {
        Znode now = withRestoredValue(path, after);
        if (now == null) {
            if (withRestoredValue(path, before) != null) {
                policies.put(before.access().version(), before.access());
            }
        } else if (path.isWithin(source)) {
            laterAcls.put(moved(path, source, target), AccessValues.acl(now.acl()));
        } else if (!path.equals(target)) {
            laterAcls.put(path.value(), AccessValues.acl(now.acl()));
        }
    }

    private @Nullable Znode withRestoredValue(ZnodePath path, MachineState state) {
        Znode old = then.tree().find(path);
        Znode now = state.tree().find(path);
        return old != null && now != null && Arrays.equals(old.data(), now.data()) ? now : null;
    }

    /**
     * Records the last version and sequence number of each deleted znode. A commit may also write a znode, or create
     * children in it, before it deletes it.
     */
    private void noteDeletions(MachineState before, List<Change> changes) {
        Map<ZnodePath, Long> writes = new HashMap<>();
        Map<ZnodePath, Long> children = new HashMap<>();
        for (Change change : changes) {
            ZnodePath path = change.path();
            switch (change) {
                case Change.DataChanged _ -> writes.merge(path, 1L, Long::sum);
                case Change.NodeCreated _ -> children.merge(path.parent(), 1L, Long::sum);
                case Change.NodeDeleted _ -> {
                    Znode old = isRestored(path) ? before.tree().find(path) : null;
                    if (old != null) {
                        long written = writes.getOrDefault(path, 0L);
                        long next = old.createCount() + children.getOrDefault(path, 0L);
                        unproven.merge(
                                path.value(),
                                new Used(old.version() + written, old.data(), written == 0, next),
                                Used::max);
                    }
                }
                case Change.AclChanged _ -> {}
            }
        }
    }

    private boolean isRestored(ZnodePath path) {
        return target.isWithin(path)
                || (path.isWithin(target) && then.tree().find(new ZnodePath(moved(path, target, source))) != null);
    }

    private static String moved(ZnodePath path, ZnodePath from, ZnodePath to) {
        return Subtree.join(to.value(), Subtree.end(from.value(), path.value()));
    }

    @Override
    public boolean proven(Mark mark, MachineState state) {
        isFound = isFound || !search.proven(mark, state);
        end = state;
        unproven.forEach((path, numbers) -> used.merge(path, numbers, Used::max));
        unproven.clear();
        return true;
    }

    @Override
    public void rewound() {
        unproven.clear();
        search.rewound();
    }

    /** The target's ancestors, and the subtree at {@code top} with its paths relocated to the target. */
    private Branch branch(MachineState state, ZnodePath top) {
        Map<String, Listed> znodes = new LinkedHashMap<>();
        Map<io.grove.tree.Acl, Acl> acls = new HashMap<>();
        List<ZnodePath> ancestors = new ArrayList<>();
        for (ZnodePath path = target; !path.isRoot(); path = path.parent()) {
            ancestors.add(0, path.parent());
        }
        for (ZnodePath path : ancestors) {
            Znode znode = state.tree().find(path);
            if (znode != null) {
                znodes.put(path.value(), listed(path, znode, acls));
            }
        }
        if (state.tree().find(top) != null) {
            for (TreeWalk walk = state.tree().walk(top); walk.advance(); ) {
                String path = moved(walk.path(), top, target);
                if (!Subtree.isOfTheSystem(Root.NONE, path)
                        && !Subtree.isOfTheSystem(Root.NONE, walk.path().value())) {
                    znodes.put(path, listed(new ZnodePath(path), walk.znode(), acls));
                }
            }
        }
        List<String> quotas = state.quotas().paths().stream()
                .filter(limited -> limited.isWithin(top))
                .map(limited -> moved(limited, top, target))
                .toList();
        return new Branch(znodes, quotas);
    }

    private static Listed listed(ZnodePath path, Znode znode, Map<io.grove.tree.Acl, Acl> acls) {
        return new Listed(ClientValues.znode(path, znode), acls.computeIfAbsent(znode.acl(), AccessValues::acl));
    }
}
