package io.grove.command;

import io.grove.tree.Caller;
import io.grove.tree.SessionId;

/**
 * A command and its position in its session's order. The state machine applies each write number of a session once, and
 * in order (APPLIED_ONCE, SESSION_FIFO).
 *
 * @param sessionId the session that sent the command, or {@link SessionId#NONE} for commands of the ensemble itself,
 *     which have no number and are harmless when repeated
 * @param attachEpoch the epoch under which the sender is attached
 * @param writeNumber 1 for the first write of a session, 2 for the next, and so on; 0 without a session
 * @param acknowledged the client has received all results up to this write number
 * @param caller the caller, against whom every member checks the ACLs
 * @param command the command
 * @param origin where this copy of the command comes from
 */
public record CommandEnvelope(
        SessionId sessionId,
        long attachEpoch,
        long writeNumber,
        long acknowledged,
        Caller caller,
        Command command,
        WriteOrigin origin) {

    /** An envelope without an origin. */
    public CommandEnvelope(
            SessionId sessionId,
            long attachEpoch,
            long writeNumber,
            long acknowledged,
            Caller caller,
            Command command) {
        this(sessionId, attachEpoch, writeNumber, acknowledged, caller, command, WriteOrigin.NONE);
    }

    /** A copy of this envelope with another command. */
    public CommandEnvelope with(Command other) {
        return new CommandEnvelope(sessionId, attachEpoch, writeNumber, acknowledged, caller, other, origin);
    }

    /** A copy of this envelope with another caller and origin. */
    public CommandEnvelope from(Caller otherCaller, WriteOrigin otherOrigin) {
        return new CommandEnvelope(
                sessionId, attachEpoch, writeNumber, acknowledged, otherCaller, command, otherOrigin);
    }

    /** A copy of this envelope that acknowledges the results up to a write number. */
    public CommandEnvelope acknowledging(long number) {
        return new CommandEnvelope(sessionId, attachEpoch, writeNumber, number, caller, command, origin);
    }

    /** A command of the ensemble itself. */
    public static CommandEnvelope ofEnsemble(Command command) {
        return ofEnsemble(Caller.ENSEMBLE, command);
    }

    /** A command of the ensemble itself, on behalf of a caller. */
    public static CommandEnvelope ofEnsemble(Caller caller, Command command) {
        return new CommandEnvelope(SessionId.NONE, 0, 0, 0, caller, command);
    }

    /** An upper bound for the size in the log, in bytes. */
    public long encodedBytesMax() {
        return EncodedBytes.FIELDS + EncodedBytes.of(caller) + EncodedBytes.of(origin) + command.encodedBytesMax();
    }
}
