package io.grove.machine;

import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Result;

/** Passes each command to its handler. A test shows that every kind of command has one. */
final class Dispatch {
    private Dispatch() {}

    static Result apply(Draft draft, Command command) {
        if (command instanceof Command.Operation operation) {
            return isOnlyWithinMulti(operation)
                    ? Result.Failure.of(ErrorCode.BAD_ARGUMENTS, "")
                    : applyOperation(draft, operation);
        }
        if (command instanceof Command.Multi multi) {
            return MultiHandler.apply(draft, multi);
        }
        if (command instanceof Command.Barrier) {
            return new Result.Done();
        }
        if (command instanceof Command.OpenSession open) {
            return OpenSessionHandler.apply(draft, open);
        }
        if (command instanceof Command.AttachSession attach) {
            return AttachSessionHandler.apply(draft, attach);
        }
        if (command instanceof Command.CloseSession close) {
            return CloseSessionHandler.apply(draft, close);
        }
        if (command instanceof Command.Linger linger) {
            return LingerHandler.apply(draft, linger);
        }
        if (command instanceof Command.JoinTenant join) {
            return TenantHandler.apply(draft, join);
        }
        if (command instanceof Command.SetAcl setAcl) {
            return TenantHandler.withinLimits(draft, setAcl, () -> SetAclHandler.apply(draft, setAcl));
        }
        if (command instanceof Command.SetQuota setQuota) {
            return SetQuotaHandler.apply(draft, setQuota);
        }
        if (command instanceof Command.Reap reap) {
            return ReapHandler.apply(draft, reap);
        }
        if (command instanceof Command.RaiseFeatureLevel raise) {
            return RaiseFeatureLevelHandler.apply(draft, raise);
        }
        if (command instanceof Command.ChangeAccess change) {
            return ChangeAccessHandler.apply(draft, change);
        }
        if (command instanceof Command.MoveTenant move) {
            return TenantMoveHandler.apply(draft, move);
        }
        if (command instanceof Command.PublishConfig config) {
            return PublishConfigHandler.apply(draft, config);
        }
        throw new IllegalStateException("no handler for " + command.getClass());
    }

    private static boolean isOnlyWithinMulti(Command.Operation operation) {
        return !(operation instanceof Command.Create
                || operation instanceof Command.Delete
                || operation instanceof Command.DeleteTree
                || operation instanceof Command.Add
                || operation instanceof Command.SetData);
    }

    /** Applies an operation that is allowed in a multi. */
    static Result applyOperation(Draft draft, Command.Operation operation) {
        Denial denial = GrantCheck.denial(draft.access(), operation);
        if (denial != null) {
            return Refusal.of(denial).at(draft, operation.target());
        }
        if (operation instanceof Command.Create create) {
            return TenantHandler.withinLimits(draft, create, () -> CreateHandler.apply(draft, create));
        }
        if (operation instanceof Command.Delete delete) {
            return DeleteHandler.apply(draft, delete);
        }
        if (operation instanceof Command.SetData setData) {
            return TenantHandler.withinLimits(draft, setData, () -> SetDataHandler.apply(draft, setData));
        }
        if (operation instanceof Command.Add add) {
            return TenantHandler.withinLimits(draft, add, () -> AddHandler.apply(draft, add));
        }
        if (operation instanceof Command.Check check) {
            return CheckHandler.apply(draft, check);
        }
        if (operation instanceof Command.CheckNotExists check) {
            return CheckHandler.apply(draft, check);
        }
        if (operation instanceof Command.DeleteTree deleteTree) {
            return DeleteTreeHandler.apply(draft, deleteTree);
        }
        if (operation instanceof Command.ReadStat read) {
            return ReadHandler.apply(draft, read);
        }
        if (operation instanceof Command.ReadData read) {
            return ReadHandler.apply(draft, read);
        }
        if (operation instanceof Command.ReadChildren read) {
            return ReadHandler.apply(draft, read);
        }
        throw new IllegalStateException("no handler for " + operation.getClass());
    }
}
