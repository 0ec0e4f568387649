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
    private FreeDeletions() {}

    /** Whether permitted operations only delete and check, and would succeed, judged by their znodes in this tree. */
    static boolean succeed(ZnodeTree tree, List<? extends Command> operations) {
        if (operations.size() == 1 && operations.get(0) instanceof Command.SetData) {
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
            if (operation instanceof Command.Check || operation instanceof Command.CheckNotExists) {
                if (!holds(operation, znode)) {
                    return false;
                }
                continue;
            }
            if (znode == null || path.isRoot() || !deletes(operation, znode, deletedChildren.getOrDefault(path, 0))) {
                return false;
            }
            deleted.add(path);
            deletedChildren.merge(path.parent(), 1, Integer::sum);
        }
        return !deleted.isEmpty();
    }

    private static boolean holds(Command condition, @Nullable Znode znode) {
        return condition instanceof Command.Check check
                ? znode != null && check.expected().isMetBy(znode)
                : znode == null;
    }

    private static boolean deletes(Command operation, Znode znode, int deletedChildren) {
        return switch (operation) {
            case Command.Delete delete ->
                delete.expected().isMetBy(znode) && znode.children().size() == deletedChildren;
            case Command.DeleteTree all -> all.expected().isMetBy(znode) && znode.descendants() < all.limit();
            case Command.Create _, Command.SetData _, Command.Add _, Command.SetAcl _, Command.SetQuota _ -> false;
            case Command.Multi _, Command.Check _, Command.CheckNotExists _, Command.ReadStat _ -> false;
            case Command.ReadData _, Command.ReadChildren _, Command.OpenSession _, Command.AttachSession _ -> false;
            case Command.CloseSession _, Command.Linger _, Command.JoinTenant _, Command.Reap _ -> false;
            case Command.PublishConfig _, Command.RaiseFeatureLevel _, Command.ChangeAccess _, Command.Move _ -> false;
            case Command.MoveTenant _, Command.Barrier _ -> false;
        };
    }
}
