package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.FeatureLevel;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.session.Session;
import io.grove.session.SessionTable;
import io.grove.tree.Caller;
import io.grove.tree.QuotaTable;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodeTree;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies a step of a move from ZooKeeper, and keeps clients out until the last one (MOVE_BEFORE_SERVICE). A step is
 * unlike other commands: it may raise zxid and time by more than the log does, and it has no events. So it does not
 * work on a {@link Draft}; it gives the state on which the draft of the command begins.
 */
final class MoveHandler implements Handler<Command.Move> {
    static final Feature MOVES = new Feature("a move", FeatureLevel.ACCESS);

    /** How far the times of znodes may be ahead of the leader's clock. The log's time has to follow them. */
    private static final long AHEAD_MS_MAX = 60_000;

    /** The highest ZooKeeper zxid that a move accepts. It leaves enough range for all later zxids. */
    private static final long SOURCE_ZXID_MAX = 1L << 62;

    @Override
    public Feature feature(Command.Move move) {
        return MOVES;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.Move move) {
        return null; // No path grant is needed: only administrators may apply a step of a move.
    }

    @Override
    public long growthMax(Command.Move move, Caller caller) {
        return HeapBytes.editsMax(move.edits());
    }

    @Override
    public Result apply(Draft draft, Command.Move move) {
        throw new IllegalStateException("a step of a move is applied to the state, not to a draft");
    }

    /** The state with the edits of a step, or why the step is rejected. */
    record Outcome(MachineState state, @Nullable Rejection rejection) {}

    static Outcome apply(MachineState state, Draft draft, long batchTimeMs, Command.Move move) {
        MoveProgress from = state.move();
        MoveProgress to = move.to();
        if (from.step() >= to.step() && from.run() == to.run() && draft.access().hasAdminPermission(state.tree())) {
            return new Outcome(state, null); // The step is already applied: this is a retry after a lost response.
        }
        Rejection rejection = rejection(state, draft, move);
        if (rejection != null) {
            return new Outcome(state, rejection);
        }
        MovedContent content =
                new MovedContent(to.step() == 1 ? emptied(state) : state, to, batchTimeMs + AHEAD_MS_MAX);
        try {
            move.edits().forEach(content::apply);
        } catch (IllegalArgumentException | IllegalStateException unfit) {
            return new Outcome(state, Rejection.of(ErrorCode.BAD_ARGUMENTS, String.valueOf(unfit.getMessage())));
        }
        MachineState moved = content.finish();
        return move.digest().isEmpty() || move.digest().getAsLong() == StateDigest.moved(moved)
                ? new Outcome(moved, null)
                : new Outcome(state, Rejection.of(ErrorCode.BAD_VERSION, "the copy differs from ZooKeeper's tree"));
    }

    private static @Nullable Rejection rejection(MachineState state, Draft draft, Command.Move move) {
        MoveProgress from = state.move();
        MoveProgress to = move.to();
        if (!draft.has(MOVES)) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS, MOVES.notReached());
        }
        if (!draft.access().hasAdminPermission(state.tree())) {
            return Rejection.of(ErrorCode.NO_AUTH, "a move needs ADMIN on " + SystemPaths.ZOOKEEPER);
        }
        if (to.sourceZxid() > SOURCE_ZXID_MAX
                || (to.isFinished() && move.digest().isEmpty())) {
            return Rejection.of(ErrorCode.BAD_ARGUMENTS, "the zxid of the step is too large, or it lacks its digest");
        }
        if (from.isFinished()) {
            return Rejection.of(ErrorCode.NOT_EMPTY, "a move into this ensemble has already finished");
        }
        if (to.step() > 1) {
            return from.run() == to.run() && from.step() == to.step() - 1
                    ? null
                    : Rejection.of(ErrorCode.BAD_VERSION, "another `grove move` into this ensemble has started");
        }
        long znodes = state.tree().znodeCount() - SystemPaths.all().size();
        int sessions = state.sessions().clientCount();
        int quotas = state.quotas().quotas().size();
        return from.isRunning() || znodes + sessions + quotas == 0
                ? null
                : Rejection.of(
                        ErrorCode.NOT_EMPTY,
                        "a move needs an empty ensemble; this one has znodes: " + znodes + ", sessions: " + sessions
                                + ", quotas: " + quotas);
    }

    /**
     * The state reduced to the ensemble's own content: the member list, the members' sessions, and who may administer
     * the ensemble.
     */
    private static MachineState emptied(MachineState state) {
        Znode config = Objects.requireNonNull(state.tree().find(SystemPaths.CONFIG));
        Znode system = Objects.requireNonNull(state.tree().find(SystemPaths.ZOOKEEPER));
        ZnodeTree tree =
                ZnodeTree.initial().setAcl(SystemPaths.ZOOKEEPER, system.acl()).put(SystemPaths.CONFIG, config);
        SessionTable sessions = SessionTable.empty();
        for (Session session : state.sessions()) {
            sessions = session.isInternal() ? sessions.with(session) : sessions;
        }
        return MachineState.restored(
                tree, sessions, QuotaTable.EMPTY, state.access(), state.zxid(), state.timeMs(), state.featureLevel());
    }

    /** Whether a command has to be rejected in this state, because it concerns what a running move copies. */
    static boolean holdsOff(MachineState state, Command command) {
        if (!state.move().isRunning() || LevelTwo.passesMove(command)) {
            return false;
        }
        return switch (command) {
            case Command.OpenSession open -> !open.internal();
            case Command.CloseSession close -> {
                Session session = state.sessions().find(close.sessionId());
                yield session != null && !session.isInternal();
            }
            case Command.Barrier _, Command.PublishConfig _, Command.RaiseFeatureLevel _ -> false;
            case Command.ChangeAccess _, Command.Move _, Command.Rejected _ -> false;
            case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _ -> true;
            case Command.SetAcl _, Command.SetQuota _, Command.Multi _, Command.Check _ -> true;
            case Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _, Command.ReadChildren _ -> true;
            case Command.AttachSession _, Command.Linger _, Command.JoinTenant _, Command.Reap _ -> true;
            case Command.ReplaceSessionSecret _ -> true;
            case Command.MoveTenant _ -> true;
        };
    }
}
