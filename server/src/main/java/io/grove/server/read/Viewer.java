package io.grove.server.read;

import io.grove.machine.MachineState;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import org.jspecify.annotations.Nullable;

/**
 * The caller of a read. All read authorization happens here.
 *
 * @param session the session of the read, {@link SessionId#NONE} outside of sessions
 * @param caller the identities of the caller
 */
public record Viewer(SessionId session, Caller caller) {

    /** Whether data, metadata and children may be read. */
    boolean mayRead(Znode znode) {
        return caller.may(Permission.READ, znode.acl());
    }

    /** Whether the caller, who may read the parent, may list a child with this detail. */
    boolean mayList(Query.Detail detail, Znode child) {
        return detail == Query.Detail.NAME || mayRead(child);
    }

    /** Whether the caller may read the access control list, completely or masked. */
    boolean maySeeAcl(Znode znode) {
        return mayRead(znode) || mayAdministrate(znode);
    }

    /** Whether the caller may set the access control list, and so read it completely. */
    boolean mayAdministrate(@Nullable Znode znode) {
        return znode != null && caller.may(Permission.ADMIN, znode.acl());
    }

    /** Whether the caller may read the znode with the member list. */
    public boolean mayReadMembers(MachineState state) {
        Znode list = state.tree().find(SystemPaths.CONFIG);
        return list != null && mayRead(list);
    }

    /** Whether the caller may see sessions of others, and change the membership. */
    public boolean isAdministrator(MachineState state) {
        return mayAdministrate(state.tree().find(SystemPaths.ZOOKEEPER));
    }
}
