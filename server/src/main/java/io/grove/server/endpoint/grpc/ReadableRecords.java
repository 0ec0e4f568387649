package io.grove.server.endpoint.grpc;

import io.grove.access.Access;
import io.grove.access.Administrators;
import io.grove.access.Duty;
import io.grove.api.v1.AuditRecord;
import io.grove.command.ErrorCode;
import io.grove.machine.MachineState;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.history.replay.Sensitivity;
import io.grove.server.read.ContactMonitor;
import io.grove.server.read.Visibility;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which audit records a caller may read. While no administrator is named, every caller may search all records,
 * and the search fails if it finds one about a znode that the caller may not read. Thread-safe.
 */
public final class ReadableRecords {
    private final String member;
    private final Supplier<MachineState> present;
    private final HistorySensitivity sensitivity;

    ReadableRecords(String member, Supplier<MachineState> present, HistorySensitivity sensitivity) {
        this.member = member;
        this.present = present;
        this.sensitivity = sensitivity;
    }

    /** The records that a caller may search. What the search finds must then pass {@link #check}. */
    public Visibility searchable(Caller caller) {
        MachineState state = present.get();
        Visibility visibility = Visibility.of(state, caller);
        return visibility.isEmpty() && !state.hasAdministrators() ? Visibility.WHOLE : visibility;
    }

    /**
     * Completes with {@code result} if the caller may read the records, and otherwise fails with NO_AUTH.
     *
     * @param searched what {@link #searchable} returned
     * @param top the path that the caller searched for; empty for all
     */
    public <T> CompletableFuture<T> check(
            Caller caller, Visibility searched, String top, List<AuditRecord> records, T result) {
        MachineState state = present.get();
        Access access = state.accessOf(caller);
        if (!searched.isWhole() || access.isNamedFor(Duty.OBSERVE, state.tree())) {
            return CompletableFuture.completedFuture(result);
        }
        // After a restart, the files have records of changes that this member has not applied again, such as an ACL.
        if (records.stream().anyMatch(record -> record.getMember().equals(member) && record.getZxid() > state.zxid())) {
            return CompletableFuture.failedFuture(new RejectedException(ContactMonitor.BEHIND));
        }
        ZnodePath known = top.isEmpty() ? ZnodePath.ROOT : new ZnodePath(top);
        return sensitivity.ofAll().thenApply(level -> {
            // Without a protected znode in the history, only the records that were marked back then need a check.
            if (!records.stream()
                    .filter(record -> level == Sensitivity.PROTECTED_ZNODES || record.getProtectedByAcl())
                    .allMatch(record -> isReadable(state, access, known, record))) {
                throw denied();
            }
            return result;
        });
    }

    private static boolean isReadable(MachineState state, Access access, ZnodePath known, AuditRecord record) {
        try {
            return record.getPathsList().stream()
                    .allMatch(path -> isReadable(state, access, known, record, new ZnodePath(path)));
        } catch (IllegalArgumentException malformedPath) {
            return false;
        }
    }

    /**
     * A record shows that a znode has changed, and the names in its path. So the caller needs READ on the znode, and on
     * its ancestors down from the path that the caller already knows. A deleted znode's ACL is unknown, so its parent
     * decides. That must be the same znode as at the time, and must not be public if the deleted znode was protected.
     */
    private static boolean isReadable(
            MachineState state, Access access, ZnodePath known, AuditRecord record, ZnodePath path) {
        Znode znode = state.tree().root();
        ZnodePath at = ZnodePath.ROOT;
        String[] names = path.names();
        for (int i = 0; i < names.length; i++) {
            Znode child = childAt(znode, names[i], record.getZxid());
            if ((child == null || at.isWithin(known)) && !access.may(Permission.READ, at, znode.acl())) {
                return false;
            }
            if (child == null) {
                boolean isParent = i == names.length - 1 || record.getOutcome().equals(ErrorCode.NO_NODE.name());
                return isParent
                        && !(record.getProtectedByAcl()
                                && state.accessOf(Caller.ANONYMOUS).may(Permission.READ, at, znode.acl()));
            }
            znode = child;
            at = at.child(names[i]);
        }
        return access.may(Permission.READ, path, znode.acl());
    }

    /** The child with this name, if it already existed at this zxid. */
    private static @Nullable Znode childAt(Znode parent, String name, long zxid) {
        Znode child = parent.child(name);
        return child != null && child.czxid() <= zxid ? child : null;
    }

    private static RejectedException denied() {
        String action = "some records concern protected or deleted znodes. Select a path without them; reading them";
        return new RejectedException(Rejection.of(Administrators.operatorNeeded(action), SystemPaths.ZOOKEEPER));
    }
}
