package io.grove.server.read;

import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.machine.MachineState;
import io.grove.server.request.Reply;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SessionId;
import io.grove.tree.SystemPaths;
import org.jspecify.annotations.Nullable;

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

    /** Why the caller lacks a duty; null if the caller has it. */
    public Reply.@Nullable Refusal lacking(Duty duty, MachineState state) {
        Denial denial = state.accessOf(caller).lacking(duty, state.tree());
        return denial == null ? null : Reply.Refusal.of(denial, SystemPaths.ZOOKEEPER);
    }
}
