package io.grove.access;

import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.Permission;
import io.grove.tree.SystemPaths;
import io.grove.tree.ZnodeTree;

/** Whether an ensemble has administrators, and what a caller is told while it has none. */
public final class Administrators {
    /** The file in a member's data directory whose credential proves that a caller operates the ensemble. */
    public static final String OPERATOR_FILE = "operator.auth";

    private Administrators() {}

    /**
     * Whether ADMIN on {@code /zookeeper} is restricted. It tests a very low and a very high IP address: only an ACL or
     * a role that includes every address matches both.
     */
    public static boolean areNamed(AccessTable table, ZnodeTree tree) {
        return !(isIncluded(table, tree, "0.0.0.1") && isIncluded(table, tree, "255.255.255.254"))
                && !(isIncluded(table, tree, "::2") && isIncluded(table, tree, "ffff::1"));
    }

    private static boolean isIncluded(AccessTable table, ZnodeTree tree, String address) {
        return Access.of(table, Caller.ANONYMOUS.with(new Identity(Identity.IP, address)))
                .hasAdminPermission(tree);
    }

    /** The denial of an action, such as "resetting an ACL", that only an operator may take while none is named. */
    public static Denial operatorNeeded(String action) {
        return new Denial(
                action + " needs an administrator, and none is named: use --auth-file with " + OPERATOR_FILE
                        + " from a member's data directory, or the superuser",
                Permission.ADMIN,
                true,
                SystemPaths.ZOOKEEPER);
    }
}
