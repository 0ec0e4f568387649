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
        return switch (command) {
            case Command.Create create ->
                result instanceof Result.Created created && created.path().startsWith(create.path());
            case Command.Delete _ -> result instanceof Result.Deleted;
            case Command.DeleteTree _ -> result instanceof Result.TreeDeleted;
            case Command.SetData _ -> result instanceof Result.DataSet;
            case Command.Add _ -> result instanceof Result.Added;
            case Command.SetAcl _ -> result instanceof Result.AclSet;
            case Command.SetQuota _ -> result instanceof Result.Accepted;
            case Command.Check _, Command.CheckNotExists _ -> result instanceof Result.Checked;
            case Command.ReadStat _ -> result instanceof Result.StatRead;
            case Command.ReadData _ -> result instanceof Result.DataRead;
            case Command.ReadChildren _ -> result instanceof Result.ChildrenRead;
            case Command.Multi multi ->
                result instanceof Result.Committed committed && canReturn(multi.operations(), committed.results());
            case Command.OpenSession _, Command.AttachSession _, Command.CloseSession _, Command.Linger _ -> false;
            case Command.ReplaceSessionSecret _ -> false;
            case Command.JoinTenant _, Command.Reap _, Command.PublishConfig _, Command.RaiseFeatureLevel _ -> false;
            case Command.ChangeAccess _, Command.Move _, Command.MoveTenant _, Command.Barrier _ -> false;
        };
    }

    private static boolean canReturn(List<Command.Operation> operations, List<Result> results) {
        return operations.size() == results.size()
                && IntStream.range(0, results.size()).allMatch(i -> canReturn(operations.get(i), results.get(i)));
    }
}
