package io.grove.server.pipeline.checks;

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
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps administrative commands out of the log if only an open ACL allows them (NO_POWER_UNLESS_NAMED). The state
 * machine would accept them from everyone while the ACL of {@code /zookeeper} or {@code /zookeeper/quota} is open.
 *
 * @param firstAdministrator the identity that may name administrators, besides the superuser
 */
public record OperatorGate(Optional<Identity> firstAdministrator) {
    /** Limits the time of the check of a quota. A larger subtree needs an operator. */
    private static final int QUOTA_ZNODES_MAX = 10_000;

    /** Why a caller's command must not be logged; null if the state machine may decide. */
    public Reply.@Nullable Rejection rejection(MachineState state, Caller caller, Command command) {
        Denial denial = switch (command) {
            case Command.SetAcl set
            when set.path().equals(SystemPaths.ZOOKEEPER) && namesAdministrators(set.acl()) ->
                state.hasAdministrators()
                        ? administratorDenial(state, caller)
                        : namingDenial(state, caller, "restricting " + SystemPaths.ZOOKEEPER);
            case Command.SetAcl set
            when set.path().equals(SystemPaths.QUOTA)
                    && namesAdministrators(set.acl())
                    && state.accessOf(Caller.ANONYMOUS).may(Permission.ADMIN, SystemPaths.QUOTA, state.tree()) ->
                state.hasAdministrators()
                        ? state.accessOf(caller).lacking(Duty.QUOTAS, state.tree())
                        : namingDenial(state, caller, "restricting " + SystemPaths.QUOTA);
            case Command.SetQuota set -> quotaDenial(state, caller, set.path());
            case Command.Move move
            when move.edits().stream().anyMatch(OperatorGate::namesAdministrators) ->
                namingDenial(state, caller, "copying ZooKeeper's restricted ACL of " + SystemPaths.ZOOKEEPER);
            // Any edit can give power later: a user's secret counts as soon as a role or an ACL names that user.
            case Command.ChangeAccess _, Command.MoveTenant _ -> namingDenial(state, caller, "changing the policy");
            case Command.CloseSession close when close.isKill() -> dutyDenial(state, caller, Duty.SESSIONS);
            case Command.RaiseFeatureLevel _ -> dutyDenial(state, caller, Duty.MEMBERS);
            default -> null;
        };
        return denial == null ? null : Reply.Rejection.of(denial, SystemPaths.ZOOKEEPER);
    }

    /** Whether an ACL that a lagging member has not applied yet may forbid the command. */
    public static boolean needsCurrentState(Caller caller, Command command) {
        return switch (command) {
            case Command.SetQuota _, Command.RaiseFeatureLevel _ -> !caller.isSuper();
            case Command.CloseSession close -> close.isKill() && !caller.isSuper();
            default -> false;
        };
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

    /** Whether the caller may act for the ensemble while it has no administrators. */
    boolean isOperator(Caller caller) {
        return caller.isSuper() || firstAdministrator.filter(caller::is).isPresent();
    }

    private @Nullable Denial namingDenial(MachineState state, Caller caller, String action) {
        return isOperator(caller) || state.hasAdministrators() ? null : Administrators.operatorNeeded(action);
    }

    /** The state machine cannot be left to decide, because the ACL may be open again when it applies the command. */
    private static @Nullable Denial administratorDenial(MachineState state, Caller caller) {
        return state.accessOf(caller).isAdministrator(state.tree())
                ? null
                : new Denial(
                        "this needs ADMIN on " + SystemPaths.ZOOKEEPER, Permission.ADMIN, true, SystemPaths.ZOOKEEPER);
    }

    /** A quota can block all writes to a subtree, so the caller needs ADMIN on each znode that it would limit. */
    private static @Nullable Denial quotaDenial(MachineState state, Caller caller, ZnodePath path) {
        Access access = state.accessOf(caller);
        ZnodeTree tree = state.tree();
        if (!access.setsOnlyOwnQuotas(tree)) {
            return null;
        }
        boolean isAllowed = tree.find(path) == null
                ? access.isAllowedByAcl(
                        Permission.ADMIN, nearestAncestor(tree, path).acl())
                : administersAll(access, tree.walk(path));
        return isAllowed ? null : access.lacking(Duty.QUOTAS, tree);
    }

    private static Znode nearestAncestor(ZnodeTree tree, ZnodePath path) {
        Znode znode = tree.root();
        for (String name : path.names()) {
            Znode child = znode.child(name);
            if (child == null) {
                break;
            }
            znode = child;
        }
        return znode;
    }

    private static boolean administersAll(Access access, TreeWalk walk) {
        for (int count = 1; walk.advance(); count++) {
            if (count > QUOTA_ZNODES_MAX
                    || !access.isAllowedByAcl(Permission.ADMIN, walk.znode().acl())) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Denial dutyDenial(MachineState state, Caller caller, Duty duty) {
        Access access = state.accessOf(caller);
        return state.hasAdministrators() ? null : access.lacking(duty, state.tree());
    }
}
