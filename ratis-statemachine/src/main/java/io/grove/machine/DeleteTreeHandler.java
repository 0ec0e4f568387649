package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.TreeWalk;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a znode and all its descendants, children before their parents, as if one after the other, and all or none.
 * Each of these znodes has to allow DELETE, so that no caller deletes a part of the tree that another caller protects.
 */
final class DeleteTreeHandler implements Handler<Command.DeleteTree> {
    @Override
    public Feature feature(Command.DeleteTree delete) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.DeleteTree delete) {
        return access.ungrantedInTree(Permission.DELETE, delete.path());
    }

    @Override
    public long growthMax(Command.DeleteTree delete, Caller caller) {
        return 0;
    }

    @Override
    public Result apply(Draft draft, Command.DeleteTree delete) {
        ZnodePath top = delete.path();
        Rejection rejection = DeleteHandler.rejection(draft, top, delete.expected());
        if (rejection != null) {
            return rejection.at(draft, top);
        }
        Znode znode = draft.existing(top);
        if (znode.descendants() >= delete.limit()) {
            long count = 1 + znode.descendants();
            return Rejection.limited(
                            ErrorCode.NOT_EMPTY,
                            "the subtree of " + top + " has " + count + " znodes, and this request deletes at most "
                                    + delete.limit(),
                            count,
                            delete.limit())
                    .at(draft, top);
        }
        List<ZnodePath> paths = new ArrayList<>();
        for (TreeWalk walk = draft.tree().walkSharingPaths(top); walk.advance(); ) {
            if (!draft.isAllowedByAcl(Permission.DELETE, walk.znode())) {
                return Rejection.noAuth(Permission.DELETE, walk.path()).at(draft, walk.path());
            }
            if (draft.isOneOfTreeTooMany(walk.path())) {
                return Rejection.of(ErrorCode.TOO_LARGE, "the tree below " + top + " is too deep to be deleted at once")
                        .at(draft, top);
            }
            paths.add(walk.path());
        }
        for (int i = paths.size() - 1; i >= 0; i--) {
            draft.delete(paths.get(i));
        }
        return new Result.TreeDeleted(paths.size());
    }
}
