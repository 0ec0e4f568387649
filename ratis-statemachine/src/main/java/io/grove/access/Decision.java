package io.grove.access;

import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.Znode;
import io.grove.tree.ZnodePath;
import io.grove.tree.ZnodeTree;

/**
 * The result of a "can I?" check. It is a denial if and only if the operation would fail with NO_AUTH (CAN_I_IS_TRUE).
 *
 * @param isAllowed whether the operation is allowed
 * @param reason a sentence that names the role or the ACL that decides
 */
public record Decision(boolean isAllowed, String reason) {
    /** Whether the caller may read, set, create or delete the znode at a path, or set its ACL. */
    public static Decision of(Access access, Permission permission, ZnodePath path, ZnodeTree tree) {
        Denial denial = access.ungranted(permission, path);
        if (denial != null) {
            return new Decision(false, denial.text());
        }
        if (access.caller().isSuper()) {
            return new Decision(true, "the superuser passes every check");
        }
        if (permission == Permission.DELETE && SystemPaths.contains(path)) {
            return new Decision(true, "no permission is missing, but " + path + " cannot be deleted");
        }
        boolean isOfParent = (permission == Permission.CREATE || permission == Permission.DELETE) && !path.isRoot();
        ZnodePath listed = isOfParent ? path.parent() : path;
        Znode znode = tree.find(listed);
        if (znode != null && !access.isAllowedByAcl(permission, znode.acl())) {
            return new Decision(false, Denial.byAcl(permission, listed).text());
        }
        String list = znode == null
                ? "there is no znode " + listed + " whose ACL could deny it"
                : "the ACL of " + listed + " allows " + permission;
        Denial later = access.ifReportedWereClosed().ungranted(permission, path);
        if (later != null) {
            return new Decision(true, list + ", but no role grants it: closing " + later.path() + " will deny it");
        }
        String role = access.grantingRole(permission, path);
        String policy = role != null
                ? "the role " + role + " grants " + permission
                : path + (access.closedAbove(path) == null ? " is not under a closed path" : " needs no grant");
        return new Decision(true, policy + ", and " + list);
    }

    /** Whether the caller has a duty; for QUOTAS, whether the caller may set every quota. */
    public static Decision of(Access access, Duty duty, ZnodeTree tree) {
        Denial denial = duty == Duty.QUOTAS ? access.quotasDenial(tree) : access.lacking(duty, tree);
        if (denial != null) {
            return new Decision(false, denial.text());
        }
        String role = access.roleWith(duty);
        if (role == null && !access.hasAdminPermission(tree)) {
            return new Decision(
                    true, "there are no closed paths, and the ACL of " + SystemPaths.QUOTA + " allows ADMIN");
        }
        if (!access.isNamedFor(duty, tree)) {
            return new Decision(true, "no administrator is named, and no ACL withholds this duty from the caller");
        }
        return new Decision(
                true,
                role == null
                        ? "ADMIN on " + SystemPaths.ZOOKEEPER + " gives every duty"
                        : "the role " + role + " has the duty " + duty);
    }
}
