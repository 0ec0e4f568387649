package io.grove.server.endpoint.grpc;

import io.grove.access.Access;
import io.grove.access.Administrators;
import io.grove.access.Duty;
import io.grove.machine.MachineState;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.history.replay.HistorySensitivity;
import io.grove.server.history.replay.Sensitivity;
import io.grove.server.request.Reply.Rejection;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.TreeWalk;
import io.grove.tree.ZnodePath;

/** Applies the caller's own permissions to a backup, unless the caller is named for the duty BACKUP. */
record ReadableBackups(HistorySensitivity sensitivity) {
    /**
     * The state to send for a copy of the present state, or of a part of it. Throws {@link RejectedException} unless
     * the caller may read all of the copy.
     */
    MachineState forCaller(Caller caller, MachineState present, MachineState copy) {
        Access access = present.accessOf(caller);
        if (access.isNamedFor(Duty.BACKUP, present.tree())) {
            return copy;
        }
        // The walk visits a parent first, so the error names only a znode that the caller could list.
        for (TreeWalk walk = copy.tree().walk(); walk.advance(); ) {
            if (!access.isGranted(Permission.READ, walk.path())
                    || !access.isAllowedToCopy(walk.znode().acl())) {
                throw denied("the caller may not read " + walk.path() + " and its ACL", walk.path());
            }
        }
        if (Sensitivity.of(copy.access()) != Sensitivity.PUBLIC) {
            throw denied("the policy has tenants or hashes of passwords", SystemPaths.ZOOKEEPER);
        }
        return sensitivity.mayRememberProtected(copy) ? copy.withoutResults() : copy;
    }

    private static RejectedException denied(String why, ZnodePath path) {
        return new RejectedException(Rejection.of(Administrators.operatorNeeded(why + ", so a backup"), path));
    }
}
