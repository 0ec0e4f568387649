package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Passes each command to its handler. The server asks it whether the policy allows a command, and which feature level
 * the command needs.
 */
public final class Dispatch {
    private Dispatch() {}

    /** A command with the handler of its type. */
    private record Bound<C extends Command>(C command, Handler<C> handler) {
        Feature feature() {
            return handler.feature(command);
        }

        @Nullable Denial denial(Access access) {
            return handler.denial(access, command);
        }

        long growthMax(Caller caller) {
            return handler.growthMax(command, caller);
        }

        Result apply(Draft draft) {
            return isLimited(command)
                    ? TenantHandler.withinLimits(draft, command, handler)
                    : handler.apply(draft, command);
        }
    }

    private static Bound<?> bind(Command command) {
        return switch (command) {
            case Command.Create create -> new Bound<>(create, new CreateHandler());
            case Command.Delete delete -> new Bound<>(delete, new DeleteHandler());
            case Command.DeleteTree delete -> new Bound<>(delete, new DeleteTreeHandler());
            case Command.SetData set -> new Bound<>(set, new SetDataHandler());
            case Command.Add add -> new Bound<>(add, new AddHandler());
            case Command.SetAcl set -> new Bound<>(set, new SetAclHandler());
            case Command.SetQuota set -> new Bound<>(set, new SetQuotaHandler());
            case Command.Multi multi -> new Bound<>(multi, new MultiHandler());
            case Command.Check check ->
                new Bound<>(check, new ReadHandler<>(Feature.BASIC, Access::existsDenial, CheckHandler::exists));
            case Command.CheckNotExists check ->
                new Bound<>(check, new ReadHandler<>(Feature.BASIC, Access::existsDenial, CheckHandler::notExists));
            case Command.ReadStat read ->
                new Bound<>(read, new ReadHandler<>(Feature.BASIC, Access::existsDenial, ReadHandler::stat));
            case Command.ReadData read ->
                new Bound<>(read, new ReadHandler<>(Feature.BASIC, Dispatch::unreadable, ReadHandler::data));
            case Command.ReadChildren read ->
                new Bound<>(read, new ReadHandler<>(Feature.BASIC, Dispatch::unreadable, ReadHandler::children));
            case Command.OpenSession open -> new Bound<>(open, new OpenSessionHandler());
            case Command.AttachSession attach -> new Bound<>(attach, new AttachSessionHandler());
            case Command.ReplaceSessionSecret replace -> new Bound<>(replace, new ReplaceSessionSecretHandler());
            case Command.CloseSession close -> new Bound<>(close, new CloseSessionHandler());
            case Command.Linger linger -> new Bound<>(linger, new LingerHandler());
            case Command.JoinTenant join -> new Bound<>(join, new TenantHandler());
            case Command.Reap reap -> new Bound<>(reap, new ReapHandler());
            case Command.PublishConfig publish -> new Bound<>(publish, new PublishConfigHandler());
            case Command.RaiseFeatureLevel raise -> new Bound<>(raise, new RaiseFeatureLevelHandler());
            case Command.ChangeAccess change -> new Bound<>(change, new ChangeAccessHandler());
            case Command.Move move -> new Bound<>(move, new MoveHandler());
            case Command.MoveTenant move -> new Bound<>(move, new TenantMoveHandler());
            case Command.Rejected rejected -> new Bound<>(rejected, new RejectedHandler());
            case Command.Barrier barrier -> new Bound<>(barrier, new BarrierHandler());
        };
    }

    private static @Nullable Denial unreadable(Access access, ZnodePath path) {
        return access.ungranted(Permission.READ, path);
    }

    /** The feature that a command needs. Members that lack its level cannot read the command from the log. */
    public static Feature feature(Command command) {
        return bind(command).feature();
    }

    /** Why the policy rejects a command, or the first operation of a multi that it rejects; null if it does not. */
    public static @Nullable Denial denial(Access access, Command command) {
        return bind(command).denial(access);
    }

    static long growthMax(Command command, Caller caller) {
        return bind(command).growthMax(caller);
    }

    /** Applies the command of an envelope. A multi has no checks of its own: it checks each operation in turn. */
    static Result apply(Draft draft, Command command) {
        return switch (command) {
            case Command.Multi multi -> new MultiHandler().apply(draft, multi);
            case Command.Check _,
                    Command.CheckNotExists _,
                    Command.ReadStat _,
                    Command.ReadData _,
                    Command.ReadChildren _ -> Result.Failure.of(ErrorCode.BAD_ARGUMENTS, "");
            case Command.Create _, Command.Delete _, Command.DeleteTree _ -> checkAndApply(draft, command);
            case Command.SetData _, Command.Add _, Command.SetAcl _ -> checkAndApply(draft, command);
            case Command.SetQuota _, Command.OpenSession _, Command.AttachSession _ -> checkAndApply(draft, command);
            case Command.CloseSession _, Command.Linger _, Command.JoinTenant _ -> checkAndApply(draft, command);
            case Command.Reap _, Command.PublishConfig _, Command.RaiseFeatureLevel _ -> checkAndApply(draft, command);
            case Command.ChangeAccess _, Command.Move _, Command.MoveTenant _ -> checkAndApply(draft, command);
            case Command.ReplaceSessionSecret _, Command.Rejected _, Command.Barrier _ -> checkAndApply(draft, command);
        };
    }

    /** The order is: grant, feature level, the handler's checks, and the tenant's limits if they apply. */
    static Result checkAndApply(Draft draft, Command command) {
        Bound<?> bound = bind(command);
        Denial denial = bound.denial(draft.access());
        if (denial != null) {
            return Rejection.of(denial).at(draft, command.target());
        }
        Feature feature = bound.feature();
        if (!draft.has(feature) && !skipsLevelCheck(command)) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS, feature.notReached()).at(draft, command.target());
        }
        return bound.apply(draft);
    }

    /** Whether the limits of a tenant apply to a command. */
    private static boolean isLimited(Command command) {
        return switch (command) {
            case Command.Create _, Command.SetData _, Command.Add _, Command.SetAcl _ -> true;
            case Command.Delete _, Command.DeleteTree _, Command.SetQuota _, Command.Multi _, Command.Check _ -> false;
            case Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _, Command.ReadChildren _ -> false;
            case Command.OpenSession _, Command.AttachSession _, Command.CloseSession _, Command.Linger _ -> false;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> false;
            case Command.JoinTenant _, Command.Reap _, Command.PublishConfig _, Command.RaiseFeatureLevel _ -> false;
            case Command.ChangeAccess _, Command.Move _, Command.MoveTenant _, Command.Barrier _ -> false;
        };
    }

    /**
     * Whether the feature level check is skipped, as in released versions, whose logs must replay identically: for
     * JoinTenant, and for a create with an invalid TTL, whose error takes precedence.
     */
    private static boolean skipsLevelCheck(Command command) {
        return command instanceof Command.JoinTenant
                || (command instanceof Command.Create create && CreateHandler.hasWrongTtl(create));
    }
}
