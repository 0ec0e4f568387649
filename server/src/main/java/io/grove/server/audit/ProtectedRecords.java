package io.grove.server.audit;

import io.grove.access.Access;
import io.grove.machine.MachineState;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Znode;

/** Marks the records about znodes that an ACL protects, because the audit log outlives the ACLs. */
public final class ProtectedRecords {
    private ProtectedRecords() {}

    /** The record of a request that has changed nothing. */
    public static AuditRecord marked(AuditRecord record, MachineState state) {
        return marked(record, state, state);
    }

    /** A record of a command that led from one state to the other. */
    static AuditRecord marked(AuditRecord record, MachineState before, MachineState after) {
        if (!before.tree().isProtected() && !after.tree().isProtected()) {
            return record;
        }
        return record.paths().stream().anyMatch(path -> isProtected(before, path) || isProtected(after, path))
                ? record.markedProtected()
                : record;
    }

    /** Whether an ACL on the way to a path, which need not be valid, keeps some clients from reading. */
    private static boolean isProtected(MachineState state, String path) {
        Access anyone = state.accessOf(Caller.ANONYMOUS);
        Znode znode = state.tree().root();
        for (String name : path.split("/", -1)) {
            znode = name.isEmpty() ? znode : znode.child(name);
            if (znode == null || !anyone.isAllowedByAcl(Permission.READ, znode.acl())) {
                return znode != null;
            }
        }
        return false;
    }
}
