package io.grove.server.write;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tells a repeat of a numbered write from a different request that reuses its number.
 *
 * <p>The state stores only a write's result, and storing more would need a feature level. So every member keeps the
 * checksum from the {@link WriteOrigin} of each write that it applies, for as long as the session keeps the result. A
 * member has no checksum for a write that it has loaded from a snapshot, or that an earlier version has proposed. It
 * then checks only that the request could have had the stored result, so a repeat is never rejected.
 *
 * <p>Guarded by the state lock.
 */
final class UsedNumbers {
    private final Map<SessionId, TreeMap<Long, String>> checksums = new HashMap<>();

    void applied(Applied applied) {
        CommandEnvelope envelope = applied.envelope();
        WriteOrigin origin = WriteOrigin.of(envelope);
        Session session = origin == null ? null : applied.next().sessions().find(envelope.sessionId());
        if (origin == null || session == null) {
            return;
        }
        RecordedWrite recorded = session.window().find(envelope.writeNumber());
        if (recorded != null && recorded.zxid() == applied.next().zxid()) {
            TreeMap<Long, String> byNumber = checksums.computeIfAbsent(session.id(), first -> new TreeMap<>());
            byNumber.put(envelope.writeNumber(), origin.checksum());
            byNumber.headMap(session.window().firstNumber()).clear();
        }
    }

    /** Removes the checksums of closed sessions when these have accumulated. */
    void prune(MachineState root) {
        if (checksums.size() > root.sessions().clientCount()) {
            checksums.keySet().removeIf(id -> root.sessions().find(id) == null);
        }
    }

    /** Whether the result that is stored for a write number is known to belong to a different request. */
    boolean belongsToAnother(SessionId session, long number, Result stored, NumberedWrites.Requested requested) {
        if (stored instanceof Result.Done) {
            return false; // The number was skipped, so no request has used it.
        }
        TreeMap<Long, String> byNumber = checksums.get(session);
        String checksum = byNumber == null ? null : byNumber.get(number);
        if (checksum != null && !checksum.equals(requested.checksum())) {
            return true;
        }
        return !(stored instanceof Result.Failure) && !canReturn(requested.command(), stored);
    }

    private static boolean canReturn(Command command, Result result) {
        return switch (command.kind()) {
            case CREATE ->
                result instanceof Result.Created created && created.path().startsWith(command.target());
            case DELETE -> result instanceof Result.Deleted;
            case DELETE_TREE -> result instanceof Result.TreeDeleted;
            case SET_DATA -> result instanceof Result.DataSet;
            case ADD -> result instanceof Result.Added;
            case SET_ACL -> result instanceof Result.AclSet;
            case SET_QUOTA -> result instanceof Result.Accepted;
            case CHECK, CHECK_NOT_EXISTS -> result instanceof Result.Checked;
            case READ_STAT -> result instanceof Result.StatRead;
            case READ_DATA -> result instanceof Result.DataRead;
            case READ_CHILDREN -> result instanceof Result.ChildrenRead;
            case MULTI ->
                result instanceof Result.Committed committed
                        && canReturn(((Command.Multi) command).operations(), committed.results());
            case OPEN_SESSION, ATTACH_SESSION, CLOSE_SESSION, LINGER, JOIN_TENANT -> false;
            case REAP, PUBLISH_CONFIG, RAISE_FEATURE_LEVEL, CHANGE_ACCESS, MOVE, MOVE_TENANT, BARRIER -> false;
        };
    }

    private static boolean canReturn(List<Command.Operation> operations, List<Result> results) {
        return operations.size() == results.size()
                && IntStream.range(0, results.size()).allMatch(i -> canReturn(operations.get(i), results.get(i)));
    }
}
