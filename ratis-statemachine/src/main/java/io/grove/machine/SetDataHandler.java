package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.Trail;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Sets the data of a znode; writing the same bytes again raises the version, too. The checks are, in this order: znode,
 * WRITE on it, quota, version.
 */
final class SetDataHandler implements Handler<Command.SetData> {
    @Override
    public Feature feature(Command.SetData setData) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.SetData setData) {
        return access.ungranted(Permission.WRITE, setData.path());
    }

    @Override
    public long growthMax(Command.SetData setData, Caller caller) {
        return HeapBytes.ofData(setData.data());
    }

    @Override
    public Result apply(Draft draft, Command.SetData setData) {
        ZnodePath path = setData.path();
        Trail trail = draft.tree().trail(path);
        if (trail == null) {
            return Rejection.noNode(path).at(draft, path);
        }
        Znode znode = trail.znode();
        if (!draft.isAllowedByAcl(Permission.WRITE, znode)) {
            return Rejection.noAuth(Permission.WRITE, path).at(draft, path);
        }
        Rejection exceeded = QuotaCheck.rejectionOfData(draft, path, znode, setData.data());
        if (exceeded != null) {
            return exceeded.at(draft, path);
        }
        if (!setData.expected().isMetBy(znode)) {
            return Rejection.badVersion(path, znode, setData.expected()).at(draft, path);
        }
        Znode written = draft.setData(trail, setData.data());
        return new Result.DataSet(Containers.afterWrite(draft, path, written).stat());
    }
}
