package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.AccessEdit;
import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Result;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds commands without permission before they are logged: a cheap estimate for every command, then a dry run for
 * those likely to be denied.
 */
public record Denials(MachineState state, Access access) {
    /**
     * Whether the caller seems to lack a permission. This is only an estimate: it may cause a dry run of the command,
     * but never a rejection.
     */
    public static boolean isLikely(MachineState state, Caller caller, Command command) {
        Access access = state.accessOf(caller);
        return Dispatch.denial(access, command) != null || !new Denials(state, access).allows(command);
    }

    /**
     * Dry-runs a command that is likely to be denied, and returns its failure; null if the command has to be logged as
     * it is.
     */
    public static @Nullable Applied failedTrial(MachineState state, Caller caller, Command command) {
        // These commands are always logged as they are, because the kind of a rejected command does not show the audit
        // operations kill_session and reset_acl.
        boolean isKept =
                command instanceof Command.CloseSession || caller.identities().contains(Caller.ACL_RESET);
        if (isKept || !isLikely(state, caller, command)) {
            return null;
        }
        // Only the leader limits the heap that the deletion of a tree takes, so a dry run must not delete a tree.
        if (command instanceof Command.Multi multi
                && multi.operations().stream()
                        .anyMatch(part -> part instanceof Command.DeleteTree && !isLikely(state, caller, part))) {
            return failureOfGrant(state, caller, multi);
        }
        Applied trial = trial(state, caller, command);
        return trial.result() instanceof Result.Failure ? trial : null;
    }

    private static Applied trial(MachineState state, Caller caller, Command command) {
        return CoordinationMachine.execute(state, state.timeMs(), CommandEnvelope.ofEnsemble(caller, command));
    }

    /**
     * The failure of the first operation without a grant, which no earlier operation can prevent; null if there is
     * none.
     */
    private static @Nullable Applied failureOfGrant(MachineState state, Caller caller, Command.Multi multi) {
        Access access = state.accessOf(caller);
        for (int i = 0; i < multi.operations().size(); i++) {
            Command.Operation part = multi.operations().get(i);
            if (Dispatch.denial(access, part) != null) {
                Applied alone = trial(state, caller, new Command.Multi(List.of(part)));
                Result failure = new Result.Failure(ErrorCode.NO_AUTH, part.target(), i);
                return new Applied(state, alone.envelope().with(multi), 0, failure, List.of(), alone.explanation(), 0);
            }
        }
        return null;
    }

    /** Whether the caller has a grant for every path that a command names. A quota needs a duty instead. */
    public static boolean hasGrants(Access access, Command command) {
        if (command instanceof Command.Multi multi) {
            return multi.operations().stream().allMatch(part -> hasGrants(access, part));
        }
        return Dispatch.denial(access, command) == null
                && !(command instanceof Command.SetQuota)
                && !(command instanceof Command.Create create && pathOf(create) == null);
    }

    private static @Nullable ZnodePath pathOf(Command.Create create) {
        return CreateHandler.validOrNull(create.mode().isSequential() ? create.path() + "0" : create.path());
    }

    private boolean allows(Command command) {
        return switch (command) {
            // Treats a commit that is empty, or only reads the member list, as denied: otherwise a caller without any
            // permission could add it to the log.
            case Command.Multi(List<Command.Operation> parts) ->
                parts.stream().allMatch(this::allows)
                        && !parts.stream().allMatch(part -> part.target().equals(SystemPaths.CONFIG.value()));
            case Command.Create create -> allowsCreate(create);
            case Command.SetData set -> isAllowedByAcl(Permission.WRITE, set.path(), 0);
            case Command.Add add -> isAllowedByAcl(Permission.WRITE, add.path(), 0);
            case Command.SetAcl set -> isAllowedByAcl(Permission.ADMIN, set.path(), 0);
            case Command.Delete delete -> isAllowedByAcl(Permission.DELETE, delete.path(), 1);
            case Command.DeleteTree delete -> isAllowedByAcl(Permission.DELETE, delete.path(), 1);
            case Command.CheckNotExists(ZnodePath path) -> isMissingOrReadable(path);
            case Command.ReadStat(ZnodePath path) -> isMissingOrReadable(path);
            case Command.Check check -> isAllowedByAcl(Permission.READ, check.path(), 0);
            case Command.ReadData read -> isAllowedByAcl(Permission.READ, read.path(), 0);
            case Command.ReadChildren read -> isAllowedByAcl(Permission.READ, read.path(), 0);
            case Command.SetQuota set -> access.quotaDenial(set.path(), state.tree()) == null;
            case Command.ChangeAccess change -> {
                List<AccessEdit> edits = change.edits();
                CommandEnvelope envelope = CommandEnvelope.ofEnsemble(access.caller(), change);
                yield access.hasAdminPermission(state.tree())
                        || OwnerChanges.rejectionOfEdits(new Draft(state, 0, envelope), edits) == null;
            }
            case Command.Move _, Command.MoveTenant _ -> access.hasAdminPermission(state.tree());
            case Command.RaiseFeatureLevel _ -> access.lackingInLog(Duty.MEMBERS, state.tree()) == null;
            case Command.CloseSession close ->
                !close.isKill() || access.lackingInLog(Duty.SESSIONS, state.tree()) == null;
            // No permission covers these log entries.
            case Command.Rejected _, Command.Barrier _ -> access.caller().isSuper();
            case Command.OpenSession _, Command.AttachSession _, Command.Linger _, Command.JoinTenant _ -> true;
            case Command.ReplaceSessionSecret _ -> true;
            case Command.Reap _, Command.PublishConfig _ -> true;
        };
    }

    private boolean isMissingOrReadable(ZnodePath path) {
        return state.tree().find(path) == null || isAllowedByAcl(Permission.READ, path, 0);
    }

    /**
     * Whether the ACLs seem to allow a create. A malformed path is treated as denied, because the state machine checks
     * no grant for it.
     */
    private boolean allowsCreate(Command.Create create) {
        ZnodePath path = pathOf(create);
        return path != null
                && isAllowedByAcl(Permission.CREATE, path, 1)
                && (create.ifExists() != Command.IfExists.SET_DATA || isAllowedByAcl(Permission.WRITE, path, 0));
    }

    /** Checks the ACL of the znode some levels above a path. For a missing znode, its nearest ancestor decides. */
    private boolean isAllowedByAcl(Permission permission, ZnodePath path, int levelsAbove) {
        String[] names = path.names();
        Znode znode = state.tree().root();
        for (int i = 0; i < names.length - levelsAbove; i++) {
            Znode child = znode.child(names[i]);
            if (child == null) {
                // The znode is missing, but an earlier write of the caller may be about to create it, so CREATE on its
                // ancestor is also enough.
                return access.isAllowedByAcl(permission, znode.acl())
                        || access.isAllowedByAcl(Permission.CREATE, znode.acl());
            }
            znode = child;
        }
        return access.isAllowedByAcl(permission, znode.acl());
    }
}
