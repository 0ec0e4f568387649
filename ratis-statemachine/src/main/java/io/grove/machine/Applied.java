package io.grove.machine;

import io.grove.command.Change;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.Result;
import io.grove.tree.ZnodePath;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of applying one command.
 *
 * @param next the state afterwards; its zxid is that of this command
 * @param envelope the command
 * @param writeZxid the zxid at which the command took effect: {@code next.zxid()}, or, when the write number had been
 *     applied before, the zxid of that first time
 * @param result the result; for a repeated write, the original result
 * @param changes the znode events in order; empty for a rejected or a repeated command
 * @param explanation the details of a rejection; for a repeated write, what its session has kept of them
 * @param releasedBytes the heap size of what the command has deleted or replaced, which earlier states keep alive
 */
public record Applied(
        MachineState next,
        CommandEnvelope envelope,
        long writeZxid,
        Result result,
        List<Change> changes,
        Explanation explanation,
        long releasedBytes) {
    private static final Set<ErrorCode> DELIVERY_ERRORS =
            EnumSet.of(ErrorCode.SESSION_MOVED, ErrorCode.DUPLICATE_WRITE, ErrorCode.WRITE_OUT_OF_ORDER);

    /** Copies the list. */
    public Applied {
        changes = List.copyOf(changes);
    }

    /**
     * Whether this is the command's first execution. A duplicate returns the first result, and a command with a
     * delivery error is resent.
     */
    public boolean isFirstExecution() {
        return writeZxid == next.zxid()
                && !(result instanceof Result.Failure failure && DELIVERY_ERRORS.contains(failure.code()));
    }

    /** Whether the command was a step of a move from ZooKeeper, which changes the tree without events. */
    public boolean isMove() {
        return envelope.command() instanceof Command.Move
                && result instanceof Result.Accepted
                && writeZxid == next.zxid();
    }

    /** The znode that the command changes without an event if it succeeds; null if none. See also {@link #isMove}. */
    public @Nullable ZnodePath changedWithoutEvent() {
        return switch (envelope.command()) {
            case Command.SetAcl set -> set.path();
            case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _ -> null;
            case Command.SetQuota _, Command.Multi _, Command.Check _, Command.CheckNotExists _ -> null;
            case Command.ReadStat _, Command.ReadData _, Command.ReadChildren _, Command.OpenSession _ -> null;
            case Command.AttachSession _, Command.CloseSession _, Command.Linger _, Command.JoinTenant _ -> null;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> null;
            case Command.Reap _, Command.PublishConfig _, Command.RaiseFeatureLevel _, Command.ChangeAccess _ -> null;
            case Command.Move _, Command.MoveTenant _, Command.Barrier _ -> null;
        };
    }

    /** Without an explanation and released memory. */
    public Applied(MachineState next, CommandEnvelope envelope, long writeZxid, Result result, List<Change> changes) {
        this(next, envelope, writeZxid, result, changes, Explanation.NONE, 0);
    }
}
