package io.grove.machine;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.command.Command;
import io.grove.command.Feature;
import io.grove.command.Result;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * Sets an ACL. It raises only {@code aversion}, and no watch fires. The checks are, in this order: grant, ACL validity,
 * znode, ADMIN on it, version.
 */
final class SetAclHandler implements Handler<Command.SetAcl> {
    @Override
    public Feature feature(Command.SetAcl setAcl) {
        return Feature.BASIC;
    }

    @Override
    public @Nullable Denial denial(Access access, Command.SetAcl setAcl) {
        return access.ungranted(Permission.ADMIN, setAcl.path());
    }

    @Override
    public long growthMax(Command.SetAcl setAcl, Caller caller) {
        return HeapBytes.aclMax(setAcl.acl(), caller);
    }

    @Override
    public Result apply(Draft draft, Command.SetAcl setAcl) {
        ZnodePath path = setAcl.path();
        Acl acl = draft.stored(setAcl.acl());
        if (acl == null) {
            return Rejection.invalidAcl(setAcl.acl(), draft).at(draft, path);
        }
        Znode znode = draft.find(path);
        if (znode == null) {
            return Rejection.noNode(path).at(draft, path);
        }
        if (!draft.isAllowedByAcl(Permission.ADMIN, znode)) {
            return Rejection.noAuth(Permission.ADMIN, path).at(draft, path);
        }
        long expected = setAcl.expectedAversion().orElse(znode.aversion());
        if (expected != znode.aversion()) {
            return Rejection.badVersion("aversion", path, znode.aversion(), expected)
                    .at(draft, path);
        }
        boolean isGuarded = path.equals(SystemPaths.ZOOKEEPER) && draft.policy().entries() > 0;
        Znode written = draft.setAcl(path, acl);
        Result result =
                new Result.AclSet(Containers.afterWrite(draft, path, written).stat());
        Rejection unsafe = isGuarded ? Safeguards.rejection(draft) : null;
        return unsafe == null ? result : unsafe.at(draft, path);
    }
}
