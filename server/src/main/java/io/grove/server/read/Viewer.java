package io.grove.server.read;

import io.grove.machine.MachineState;
import io.grove.server.past.KeptState;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;

/**
 * The caller of a read.
 *
 * @param session the session of the read, {@link SessionId#NONE} outside of sessions
 * @param caller the identities of the caller
 */
public record Viewer(SessionId session, Caller caller) {

    /** Whether the caller may read the znode with the member list. */
    public boolean mayReadMembers(MachineState state) {
        return may(KeptState.present(state), Permission.READ, SystemPaths.CONFIG);
    }

    /** Whether the caller may see sessions of others, and change the membership. */
    public boolean isAdministrator(MachineState state) {
        return isAdministrator(KeptState.present(state));
    }

    boolean isAdministrator(KeptState kept) {
        return may(kept, Permission.ADMIN, SystemPaths.ZOOKEEPER);
    }

    private boolean may(KeptState kept, Permission permission, ZnodePath path) {
        Znode znode = kept.state().tree().find(path);
        return znode != null && kept.allows(caller, permission, path, znode);
    }

    /** Whether a znode's own list allows reading it. That suffices in the present state only. */
    boolean isListedAsReader(Znode znode) {
        return caller.may(Permission.READ, znode.acl());
    }
}
