package io.grove.server.read;

import io.grove.access.Duty;
import io.grove.machine.MachineState;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;

/**
 * The caller of a read.
 *
 * @param session the session of the read, {@link SessionId#NONE} outside of sessions
 * @param caller the identities of the caller
 */
public record Viewer(SessionId session, Caller caller) {
    /** Whether the caller may read the znode with the member list. */
    public boolean mayReadMembers(MachineState state) {
        return state.accessOf(caller).may(Permission.READ, SystemPaths.CONFIG, state.tree());
    }

    /** Whether the caller has a duty. */
    public boolean has(Duty duty, MachineState state) {
        return state.accessOf(caller).has(duty, state.tree());
    }
}
