package io.grove.server.pipeline;

import io.grove.access.Access;
import io.grove.access.Administrators;
import io.grove.access.Denial;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.MoveEdit;
import io.grove.machine.MachineState;
import io.grove.server.request.Reply;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps administrative commands out of the log while no administrator is named, unless an operator sends them
 * (NO_POWER_UNLESS_NAMED). The state machine would accept them, because everyone then has ADMIN on {@code /zookeeper}.
 *
 * @param firstAdministrator the identity that may name administrators, besides the superuser
 */
record OperatorGate(Optional<Identity> firstAdministrator) {
    /** Why a caller's command must not be logged; null if the state machine may decide. */
    Reply.@Nullable Rejection rejection(MachineState state, Caller caller, Command command) {
        Denial denial = switch (command) {
            case Command.SetAcl set
            when set.path().equals(SystemPaths.ZOOKEEPER) && namesAdministrators(set.acl()) ->
                namingDenial(state, caller, "restricting " + SystemPaths.ZOOKEEPER);
            case Command.Move move
            when move.edits().stream().anyMatch(OperatorGate::namesAdministrators) ->
                namingDenial(state, caller, "copying ZooKeeper's restricted ACL of " + SystemPaths.ZOOKEEPER);
            // Any edit can give power later: a user's secret counts as soon as a role or an ACL names that user.
            case Command.ChangeAccess _, Command.MoveTenant _ -> namingDenial(state, caller, "changing the policy");
            case Command.CloseSession close
            when close.reason() == Command.CloseReason.KILLED -> dutyDenial(state, caller, Duty.SESSIONS);
            case Command.RaiseFeatureLevel _ -> dutyDenial(state, caller, Duty.MEMBERS);
            default -> null;
        };
        return denial == null ? null : Reply.Rejection.of(denial, SystemPaths.ZOOKEEPER);
    }

    private static boolean namesAdministrators(MoveEdit edit) {
        return edit instanceof MoveEdit.PutZnode put
                && put.path().equals(SystemPaths.ZOOKEEPER)
                && namesAdministrators(put.acl());
    }

    private static boolean namesAdministrators(Acl acl) {
        return acl.entries().stream()
                .noneMatch(entry -> entry.identity().equals(Identity.ANYONE) && entry.allows(Permission.ADMIN));
    }

    private @Nullable Denial namingDenial(MachineState state, Caller caller, String action) {
        boolean isOperator =
                caller.isSuper() || firstAdministrator.filter(caller::is).isPresent();
        return isOperator || state.hasAdministrators() ? null : Administrators.operatorNeeded(action);
    }

    private static @Nullable Denial dutyDenial(MachineState state, Caller caller, Duty duty) {
        Access access = state.accessOf(caller);
        return state.hasAdministrators() ? null : access.lacking(duty, state.tree());
    }
}
