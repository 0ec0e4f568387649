package io.grove.server.tenant;

import io.grove.command.Command;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes that are exempt from rate limits. A successful deletion was paid for by its creation; a failing
 * deletion is not exempt, because it could be repeated forever.
 */
final class FreeDeletions {
    private enum Effect {
        DELETES,
        /** The operation is a condition that holds. */
        HOLDS,
        /** The operation fails, or is neither a deletion nor a condition. */
        OTHER
    }

    private FreeDeletions() {}

    /** Whether permitted operations only delete and check, and would succeed, judged by their znodes in this tree. */
    static boolean succeed(ZnodeTree tree, List<? extends Command> operations) {
        if (operations.size() == 1 && operations.getFirst() instanceof Command.SetData) {
            return false; // Shortcut: the most frequent write is no deletion.
        }
        Set<ZnodePath> deleted = new HashSet<>();
        Map<ZnodePath, Integer> deletedChildren = new HashMap<>();
        for (Command operation : operations) {
            if (!(operation instanceof Command.OfPath one)) {
                return false;
            }
            ZnodePath path = one.path();
            Znode znode = deleted.contains(path) ? null : tree.find(path);
            Effect effect = effect(one, znode, deletedChildren.getOrDefault(path, 0));
            if (effect == Effect.OTHER || (effect == Effect.DELETES && path.isRoot())) {
                return false;
            }
            if (effect == Effect.DELETES) {
                deleted.add(path);
                deletedChildren.merge(path.parent(), 1, Integer::sum);
            }
        }
        return !deleted.isEmpty();
    }

    private static Effect effect(Command.OfPath operation, @Nullable Znode znode, int deletedChildren) {
        if (znode == null) {
            return operation instanceof Command.CheckNotExists ? Effect.HOLDS : Effect.OTHER;
        }
        return switch (operation) {
            case Command.Delete delete ->
                delete.expected().isMetBy(znode) && znode.children().size() == deletedChildren
                        ? Effect.DELETES
                        : Effect.OTHER;
            case Command.DeleteTree all ->
                all.expected().isMetBy(znode) && znode.descendants() < all.limit() ? Effect.DELETES : Effect.OTHER;
            case Command.Check check -> check.expected().isMetBy(znode) ? Effect.HOLDS : Effect.OTHER;
            case Command.CheckNotExists _, Command.SetData _, Command.Add _, Command.SetAcl _ -> Effect.OTHER;
            case Command.SetQuota _, Command.ReadStat _, Command.ReadData _, Command.ReadChildren _ -> Effect.OTHER;
            case Command.Reap _ -> Effect.OTHER;
        };
    }
}
