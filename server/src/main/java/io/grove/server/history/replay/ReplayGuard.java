package io.grove.server.history.replay;

import io.grove.access.Access;
import io.grove.command.Command;
import io.grove.history.KeptHistory;
import io.grove.machine.MachineState;
import io.grove.tree.Acl;
import io.grove.tree.AclSchemes;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a caller's permissions to the znodes of one replay. As for reads of recent states, neither relaxing an ACL
 * nor deleting a znode exposes the values that the znode had. For one thread.
 */
final class ReplayGuard implements SubtreeWriter.Guard {
    /** Limits the memory for paths. Beyond it, every deleted znode counts as restricted. */
    private static final int RESTRICTED_MAX = 10_000;

    private final SubtreeReplay.Query query;
    private final Supplier<MachineState> present;
    private final KeptHistory history;
    private final Runnable check;

    /** The paths at which an ACL that excludes the caller was set; null until a deleted znode needs them. */
    private @Nullable Set<ZnodePath> restricted;

    /** {@code check} is called while the history is read, and may end the replay by throwing. */
    ReplayGuard(SubtreeReplay.Query query, Supplier<MachineState> present, KeptHistory history, Runnable check) {
        this.query = query;
        this.present = present;
        this.history = history;
        this.check = check;
    }

    @Override
    public void require(MachineState past, ZnodePath path, Znode then) throws IOException {
        MachineState state = present.get();
        Access access = state.accessOf(query.caller());
        Znode now = state.tree().find(path);
        // An owner may read all of the tenant's history, also from before becoming an owner.
        boolean isGranted = query.tenant() != null
                || (past.accessOf(query.caller()).isGranted(Permission.READ, path)
                        && access.isGranted(Permission.READ, path));
        boolean isDeleted = now == null || now.czxid() != then.czxid();
        if (!isGranted
                || !access.isAllowedToCopy(then.acl())
                || (now != null && !access.isAllowedToCopy(now.acl()))
                || (isDeleted && wasRestricted(path, access))) {
            throw new SubtreeReplay.UnreadableException(path);
        }
    }

    /** An ancestor that still exists is never restored, so the caller does not need it. */
    @Override
    public boolean omits(MachineState past, ZnodePath path) {
        if (query.tenant() != null || query.tops().stream().anyMatch(path::isWithin)) {
            return false;
        }
        MachineState state = present.get();
        Access access = state.accessOf(query.caller());
        Znode then = past.tree().find(path);
        Znode now = state.tree().find(path);
        return then != null
                && now != null
                && now.czxid() == then.czxid()
                && !(access.isAllowedToCopy(then.acl()) && access.isAllowedToCopy(now.acl()));
    }

    private boolean wasRestricted(ZnodePath path, Access access) throws IOException {
        if (restricted == null) {
            Set<ZnodePath> found = new HashSet<>();
            HistoryScan changes = envelope -> {
                check.run();
                if (envelope.command() instanceof Command.SetAcl set
                        && found.size() < RESTRICTED_MAX
                        && query.includes(set.path())
                        && excludes(access, set, envelope.caller())) {
                    found.add(set.path());
                }
            };
            changes.scan(history, query.from());
            restricted = found;
        }
        return restricted.contains(path) || restricted.size() == RESTRICTED_MAX;
    }

    private static boolean excludes(Access access, Command.SetAcl set, Caller writer) {
        Acl stored = AclSchemes.stored(set.acl(), writer, true);
        return stored != null && !access.isAllowedByAcl(Permission.READ, stored);
    }
}
