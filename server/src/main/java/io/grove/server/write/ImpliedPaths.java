package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.server.request.Request;
import io.grove.tree.Znode;
import io.grove.tree.ZnodeTree;
import java.util.Map;

/**
 * Limits the paths that a write changes without naming them: the descendants of a deleted tree, and created parents.
 * Every member hashes and matches each of these paths, and sends them to watchers, so a short request could delay all
 * other writes for long. Members of release 0.3.0 also hold the texts of all paths of an entry together.
 *
 * <p>One instance limits the deleted trees of one command. Not thread-safe.
 */
final class ImpliedPaths {
    /** The size of a change, excluding the characters of its path. */
    private static final long CHANGE_BYTES = 200;

    /**
     * The estimate for a tree deletion, whose request does not show how long the paths below its znode are. It exceeds
     * the limit of any log entry.
     */
    private static final long UNKNOWN_BYTES = 1L << 40;

    /** The smallest memory budget for the paths of a tree deletion: enough for 10,000 paths of 300 characters. */
    private static final long BYTES_MIN = 8 << 20;

    private static final int PARTS_OF_STATE = 4;

    private final ZnodeTree tree;
    private long bytesLeft;
    private int pathCharsMax = Request.PATH_CHARS_MAX;

    private ImpliedPaths(ZnodeTree tree, long bytesMax) {
        this.tree = tree;
        this.bytesLeft = bytesMax;
    }

    /** An upper bound, in any state, on the memory for the paths that a command changes without naming them. */
    static long bytesMax(Command command) {
        return switch (command) {
            case Command.Multi multi ->
                multi.operations().stream().mapToLong(ImpliedPaths::bytesMax).sum();
            case Command.DeleteTree delete -> delete.limit() > 1 ? UNKNOWN_BYTES : 0;
            case Command.Create create -> {
                String path = create.path();
                yield create.parents() == Command.CreateParents.NO
                        ? 0
                        : path.chars().filter(next -> next == '/').count() * changeBytes(path.length());
            }
            case Command.Delete _, Command.SetData _, Command.Add _, Command.SetAcl _, Command.SetQuota _ -> 0;
            case Command.Check _, Command.CheckNotExists _, Command.ReadStat _, Command.ReadData _ -> 0;
            case Command.ReadChildren _, Command.OpenSession _, Command.AttachSession _, Command.CloseSession _ -> 0;
            case Command.Linger _, Command.JoinTenant _, Command.Reap _, Command.PublishConfig _ -> 0;
            case Command.ReplaceSessionSecret _, Command.Rejected _ -> 0;
            case Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _, Command.MoveTenant _ -> 0;
            case Command.Barrier _ -> 0;
        };
    }

    /**
     * Lowers the znode limit of each deletion whose tree has too many bytes of paths. Members of every version then
     * reject it as they reject a tree with too many znodes.
     */
    static Batch limited(Batch batch, ZnodeTree tree, long stateBytesMax) {
        long bytesMax = Math.max(BYTES_MIN, stateBytesMax / PARTS_OF_STATE);
        if (batch.envelopes().stream().allMatch(envelope -> bytesMax(envelope.command()) <= bytesMax)) {
            return batch;
        }
        return batch.map(envelope -> new ImpliedPaths(tree, bytesMax).limited(envelope));
    }

    private CommandEnvelope limited(CommandEnvelope envelope) {
        if (envelope.command() instanceof Command.Multi multi) {
            return envelope.with(new Command.Multi(
                    multi.operations().stream().map(this::limited).toList()));
        }
        return envelope.command() instanceof Command.DeleteTree delete ? envelope.with(limited(delete)) : envelope;
    }

    /**
     * Lowers a tree deletion's znode limit if its paths exceed the budget. The whole tree counts, because any part of
     * it may remain after the log entries in flight.
     */
    private Command.Operation limited(Command.Operation operation) {
        if (!(operation instanceof Command.DeleteTree delete)) {
            return operation;
        }
        long bytesBefore = bytesLeft;
        Znode top = tree.find(delete.path());
        if (top != null && bytesLeft >= 0) {
            count(top, delete.path().value().length());
        }
        long certain = Math.max(1, bytesBefore / changeBytes(pathCharsMax));
        return top == null || bytesLeft >= 0
                ? delete
                : new Command.DeleteTree(delete.path(), delete.expected(), (int) Math.min(delete.limit(), certain));
    }

    private void count(Znode znode, int pathChars) {
        bytesLeft -= changeBytes(pathChars);
        pathCharsMax = Math.max(pathCharsMax, pathChars);
        for (Map.Entry<String, Znode> child : znode.children()) {
            count(child.getValue(), pathChars + 1 + child.getKey().length());
        }
    }

    private static long changeBytes(int pathChars) {
        return CHANGE_BYTES + (long) Character.BYTES * pathChars;
    }
}
