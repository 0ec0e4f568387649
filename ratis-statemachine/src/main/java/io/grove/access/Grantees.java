package io.grove.access;

import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The clients that the policy admits somewhere in a subtree. A caller who may not read the policy asks about them to
 * learn whether a copy into that subtree keeps its protection. The decision ignores ACLs, names no role or client, and
 * is a denial for paths at which the caller has no grant.
 *
 * @param top the root of the subtree; null for all clients
 */
public record Grantees(@Nullable ZnodePath top) {
    /**
     * Whether those with a permission in the subtree also have it at and below a path. For all clients, only the path
     * itself is checked.
     */
    public Decision decide(AccessTable table, Access asking, Permission permission, ZnodePath path) {
        Access anyone = Access.of(table, Caller.ANONYMOUS);
        boolean isAllowed = top == null
                ? anyone.isGranted(permission, path)
                : asking.ungrantedInTree(Permission.READ, path) == null
                        && (anyone.ungrantedInTree(permission, path) == null
                                || areAdmitted(table, asking, permission, path, top));
        return new Decision(isAllowed, (isAllowed ? "all" : "not all") + " of them are known to have " + permission);
    }

    private static boolean areAdmitted(
            AccessTable table, Access asking, Permission permission, ZnodePath path, ZnodePath top) {
        if (asking.closedAbove(top) == null
                || !(asking.isGranted(Permission.READ, top) || asking.isGranted(Permission.CREATE, top))) {
            return false;
        }
        Set<Identity> admitted = members(table, permission, path::isWithin);
        asking.caller().identities().stream()
                .filter(own -> own.isProven() && !own.scheme().equals(Identity.GROUP))
                .forEach(admitted::add);
        return admitted.containsAll(members(table, permission, at -> at.isWithin(top) || top.isWithin(at)));
    }

    /** The members of the roles that grant a permission at one of these paths. */
    private static Set<Identity> members(AccessTable table, Permission permission, Predicate<ZnodePath> paths) {
        Set<Identity> members = new TreeSet<>();
        for (Map.Entry<String, Role> role : table.roles()) {
            for (Map.Entry<ZnodePath, Integer> grant : role.getValue().grants()) {
                if (permission.isIn(grant.getValue()) && paths.test(grant.getKey())) {
                    role.getValue().members().forEach((member, _) -> members.add(member));
                    break;
                }
            }
        }
        return members;
    }
}
