package io.grove.server.write;

import io.grove.command.Command;
import io.grove.tree.Znode;
import io.grove.tree.ZnodeTree;

/** Estimates the size of a commit's result before the commit is logged. A small commit can have a large result. */
public final class CommitResults {
    /** The result of an operation, without data and names. */
    private static final long OPERATION_BYTES = 160;

    /** A name in a list of children. */
    private static final long CHILD_BYTES = 64;

    private CommitResults() {}

    /** The size of a command's result in this tree; 0 unless the command is a commit. */
    static long bytes(ZnodeTree tree, Command command) {
        return command instanceof Command.Multi multi
                ? OPERATION_BYTES * multi.operations().size() + readBytes(tree, multi, 0)
                : 0;
    }

    /** The size of the data and names that a commit reads, if an earlier write may first store this many bytes. */
    public static long readBytes(ZnodeTree tree, Command.Multi multi, long writtenBytes) {
        long bytes = 0;
        for (Command.Operation operation : multi.operations()) {
            bytes += switch (operation) {
                case Command.ReadData read -> {
                    Znode znode = tree.find(read.path());
                    yield Math.max(writtenBytes, znode == null ? 0 : znode.dataLength());
                }
                case Command.ReadChildren read -> {
                    Znode znode = tree.find(read.path());
                    yield znode == null ? 0 : CHILD_BYTES * znode.children().size();
                }
                case Command.Create _, Command.Delete _, Command.DeleteTree _, Command.SetData _, Command.Add _ -> 0;
                case Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> 0;
            };
        }
        return bytes;
    }
}
