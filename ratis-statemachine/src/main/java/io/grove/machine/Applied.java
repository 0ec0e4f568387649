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
 * @param explanation the details of a rejection; not retained for a repeated write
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
        return switch (envelope.command().kind()) {
            case SET_ACL -> ((Command.SetAcl) envelope.command()).path();
            case CREATE, DELETE, DELETE_TREE, SET_DATA, ADD, SET_QUOTA, MULTI -> null;
            case CHECK, CHECK_NOT_EXISTS, READ_STAT, READ_DATA, READ_CHILDREN -> null;
            case OPEN_SESSION, ATTACH_SESSION, CLOSE_SESSION, LINGER, JOIN_TENANT -> null;
            case REAP, PUBLISH_CONFIG, RAISE_FEATURE_LEVEL, CHANGE_ACCESS, MOVE, MOVE_TENANT, BARRIER -> null;
        };
    }

    /** Without an explanation and released memory. */
    public Applied(MachineState next, CommandEnvelope envelope, long writeZxid, Result result, List<Change> changes) {
        this(next, envelope, writeZxid, result, changes, Explanation.NONE, 0);
    }
}
