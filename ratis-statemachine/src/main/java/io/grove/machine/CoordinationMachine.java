package io.grove.machine;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.command.MoveProgress;
import io.grove.command.Result;
import io.grove.level2.LevelTwo;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import java.util.List;

/**
 * The state machine of Grove: one pure function from a state and a command to the next state, a result and changes.
 *
 * <p><b>Contract.</b> Every member calls {@link #apply} for every envelope of the log, in the order of the log, each
 * time with the state that the previous call returned. Every envelope takes the next zxid (ZXID_MONOTONIC): even a
 * rejected command, a repeated write, or a barrier. So zxids count commands; they depend neither on Raft's index nor on
 * where a batch ends. Only a step of a move may skip zxids, see {@link MoveHandler} and {@link TenantMoveHandler}. A
 * command is applied completely or not at all. A rejected command gives a {@link Result.Failure} and changes only zxid
 * and time. A business error is a result, never an exception; an exception means a bug, its message names the broken
 * invariant, and the member must stop.
 *
 * <p><b>Determinism.</b> The outcome depends only on the state, the envelope and the batch's time
 * (APPLY_IS_DETERMINISTIC). Nothing here reads a clock, starts a thread, draws a random number, reads a configuration,
 * or iterates in hash order. The leader's clock comes with the batch, and the machine never lets time run backwards
 * (TIME_MONOTONIC), whatever the clock of a new leader says. Limits that may be configured differently on each member
 * (sizes, timeouts) are checked by the endpoint, before the log. {@link StateDigest} verifies determinism at run time.
 *
 * <p><b>Exactly once.</b> A session numbers its writes 1, 2, 3, and sends each until it has the result: after a lost
 * reply, after a change of leader, through another member. The log may hold a write several times; the machine applies
 * only the first copy (APPLIED_ONCE). It checks an envelope with a session in this order:
 *
 * <ol>
 *   <li>the session is not open, or is revoked: {@link ErrorCode#SESSION_EXPIRED};
 *   <li>the epoch is not that of the session, because the client has attached elsewhere since:
 *       {@link ErrorCode#SESSION_MOVED};
 *   <li>the write number was applied before: the recorded result and its zxid, or {@link ErrorCode#DUPLICATE_WRITE} if
 *       the client has acknowledged the result, which is then forgotten;
 *   <li>the write number leaves a gap, because an earlier write was lost: {@link ErrorCode#WRITE_OUT_OF_ORDER}; the
 *       member resends both, in order (SESSION_FIFO);
 *   <li>otherwise this is the next write: the machine applies it and records its result, even if the command is
 *       rejected.
 * </ol>
 *
 * <p>An envelope that fails one of the first checks is not recorded and acknowledges nothing. An envelope that passes
 * them removes the recorded results up to the number that it acknowledges, so a member that limits the writes in flight
 * limits the window. A command that closes its own session has nowhere to record a result; a repetition finds no
 * session. Commands of the ensemble itself have no session. They check again what the leader saw when it proposed them
 * (is the epoch still the same? is the container still empty?), and so are harmless when repeated or late.
 *
 * <p><b>Shape.</b> The state is immutable. A {@link Draft} collects what one command does; a handler for each command
 * checks first, in ZooKeeper's order, and then acts: which error comes first is part of the contract. The path in a
 * failure is that of the operation as it was sent, or the path below it that is at fault; failures of sessions, and of
 * operations that are allowed only in a multi, have an empty path.
 */
public final class CoordinationMachine {
    private CoordinationMachine() {}

    /**
     * Applies one command.
     *
     * @param state the state before
     * @param batchTimeMs the leader's clock when it made the batch, milliseconds since 1970
     * @param envelope the command
     * @return the state afterwards, the result, and the znode events
     */
    public static Applied apply(MachineState state, long batchTimeMs, CommandEnvelope envelope) {
        Applied applied = execute(state, batchTimeMs, LevelTwo.readOrigin(envelope));
        Command meant = LevelTwo.meaningOf(envelope.command());
        return meant == null ? applied : reportedAs(meant, applied);
    }

    /** The outcome of a command that was logged in a form of level 2, in the terms of the command that it means. */
    private static Applied reportedAs(Command meant, Applied applied) {
        RecordedWrite outcome =
                LevelTwo.read(new RecordedWrite(applied.writeZxid(), applied.result(), applied.explanation(), 0));
        // The command has the path of the rejected write, which the result of its form may lack.
        Explanation explanation = applied.isFirstExecution()
                        && meant instanceof Command.Rejected rejected
                        && outcome.result().equals(rejected.failure())
                ? rejected.explanationWithPath()
                : outcome.explanation();
        return new Applied(
                applied.next(),
                applied.envelope().with(meant),
                applied.writeZxid(),
                outcome.result(),
                applied.changes(),
                explanation,
                applied.releasedBytes());
    }

    /** Like {@link #apply}, for a command that means what it says. */
    static Applied execute(MachineState state, long batchTimeMs, CommandEnvelope envelope) {
        Draft draft = new Draft(state, batchTimeMs, envelope);
        if (envelope.sessionId().isNone()) {
            return next(state, draft, batchTimeMs, envelope);
        }
        Session session = state.sessions().findUsable(envelope.sessionId());
        if (session == null) {
            return rejected(draft, envelope, ErrorCode.SESSION_EXPIRED);
        }
        if (envelope.attachEpoch() != session.attachEpoch()) {
            return rejected(draft, envelope, ErrorCode.SESSION_MOVED);
        }
        if (envelope.writeNumber() <= session.lastWriteNumber()) {
            return repeated(draft, envelope, session);
        }
        if (envelope.writeNumber() != session.lastWriteNumber() + 1) {
            return rejected(draft, envelope, ErrorCode.WRITE_OUT_OF_ORDER);
        }
        return next(state, draft, batchTimeMs, envelope);
    }

    /** Applies a command that is its session's next write, or has no session. */
    private static Applied next(MachineState state, Draft draft, long batchTimeMs, CommandEnvelope envelope) {
        if (envelope.command() instanceof Command.Move move) {
            MoveHandler.Outcome moved = MoveHandler.apply(state, draft, batchTimeMs, move);
            Rejection rejection = moved.rejection();
            Draft after = new Draft(moved.state(), batchTimeMs, envelope);
            return recorded(after, envelope, rejection == null ? new Result.Accepted() : rejection.at(after, ""));
        }
        Result result = MoveHandler.holdsOff(state, envelope.command())
                ? Rejection.of(ErrorCode.BAD_ARGUMENTS, MoveProgress.RUNNING).at(draft, "")
                : applyOrDiscard(draft, envelope);
        return recorded(draft, envelope, result);
    }

    private static Applied recorded(Draft draft, CommandEnvelope envelope, Result result) {
        Session after = draft.sessions().find(envelope.sessionId());
        if (after != null) {
            draft.record(after, result);
        }
        return applied(draft, envelope, result);
    }

    private static Result applyOrDiscard(Draft draft, CommandEnvelope envelope) {
        Result result = Dispatch.apply(draft, envelope.command());
        if (result instanceof Result.Failure) {
            draft.discard();
        }
        return result;
    }

    private static Applied repeated(Draft draft, CommandEnvelope envelope, Session session) {
        RecordedWrite recorded = session.window().find(envelope.writeNumber());
        if (recorded == null) {
            return rejected(draft, envelope, ErrorCode.DUPLICATE_WRITE);
        }
        RecordedWrite first = LevelTwo.read(recorded);
        return new Applied(draft.finish(), envelope, first.zxid(), first.result(), List.of(), first.explanation(), 0);
    }

    private static Applied rejected(Draft draft, CommandEnvelope envelope, ErrorCode code) {
        return applied(draft, envelope, Result.Failure.of(code, ""));
    }

    private static Applied applied(Draft draft, CommandEnvelope envelope, Result result) {
        return new Applied(
                draft.finish(),
                envelope,
                draft.zxid(),
                result,
                draft.changes(),
                draft.explanation(),
                draft.releasedBytes());
    }
}
