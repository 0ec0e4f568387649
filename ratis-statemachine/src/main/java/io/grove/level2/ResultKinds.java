package io.grove.level2;

import io.grove.command.Command;
import io.grove.command.Result;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A snapshot of level 2 has no checksums of the requests whose results it stores. A member that has loaded one can only
 * check whether a request with a used write number could have had the stored result.
 */
public final class ResultKinds {
    private ResultKinds() {}

    /** Whether a command could have had this result. */
    public static boolean fit(Command command, Result result) {
        if (result instanceof Result.Failure) {
            return true;
        }
        return switch (command) {
            case Command.Create create ->
                result instanceof Result.Created created && created.path().startsWith(create.path());
            case Command.Delete _ -> result instanceof Result.Deleted;
            case Command.DeleteTree _ -> result instanceof Result.TreeDeleted;
            case Command.SetData _ -> result instanceof Result.DataSet;
            case Command.Add _ -> result instanceof Result.Added;
            case Command.SetAcl _ -> result instanceof Result.AclSet;
            case Command.SetQuota _ -> result instanceof Result.Accepted;
            case Command.Multi(List<Command.Operation> operations) ->
                result instanceof Result.Committed(List<Result> results)
                        && operations.size() == results.size()
                        && IntStream.range(0, results.size()).allMatch(i -> fit(operations.get(i), results.get(i)));
            case Command.Check _, Command.CheckNotExists _ -> result instanceof Result.Checked;
            case Command.ReadStat _ -> result instanceof Result.StatRead;
            case Command.ReadData _ -> result instanceof Result.DataRead;
            case Command.ReadChildren _ -> result instanceof Result.ChildrenRead;
            default -> true;
        };
    }
}
