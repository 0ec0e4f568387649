package io.grove.machine;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.tree.Permission;
import io.grove.tree.Trail;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;

/**
 * Sets the data of a znode; writing the same bytes again raises the version, too. The checks are, in this order: znode,
 * WRITE on it, quota, version.
 */
final class SetDataHandler {
    private SetDataHandler() {}

    static Result apply(Draft draft, Command.SetData setData) {
        ZnodePath path = setData.path();
        Trail trail = draft.tree().trail(path);
        if (trail == null) {
            return Refusal.noNode(path).at(draft, path);
        }
        Znode znode = trail.znode();
        if (!draft.isListed(Permission.WRITE, znode)) {
            return Refusal.noAuth(Permission.WRITE, path).at(draft, path);
        }
        Refusal exceeded = QuotaCheck.refusalOfData(draft, path, znode, setData.data());
        if (exceeded != null) {
            return exceeded.at(draft, path);
        }
        if (!setData.expected().isMetBy(znode)) {
            return Refusal.badVersion(path, znode, setData.expected()).at(draft, path);
        }
        return new Result.DataSet(draft.setData(trail, setData.data()).stat());
    }
}
