package io.grove.server.read;

import io.grove.access.Access;
import io.grove.access.Denial;
import io.grove.server.request.Query;
import io.grove.tree.Permission;
import io.grove.tree.ZnodePath;
import org.jspecify.annotations.Nullable;

/**
 * The grant that a query needs at its own path. It is checked before the tree is read, so that no response reveals
 * which znodes exist (CLOSED_IS_CLOSED). Readers that visit further znodes check those themselves.
 */
public final class ReadGrants {
    private ReadGrants() {}

    /** Why the policy rejects a query; null if it does not. */
    public static @Nullable Denial denial(Access access, Query.OfPath query) {
        if (!access.canDeny()) {
            return null;
        }
        ZnodePath path = query.path();
        return switch (query) {
            case Query.Exists _ -> access.existsDenial(path);
            case Query.Get _, Query.ListChildren _, Query.ChildNames _ -> access.ungranted(Permission.READ, path);
            case Query.Scan _, Query.LockHolders _ -> access.ungranted(Permission.READ, path);
            case Query.GetAcl _ ->
                access.isGranted(Permission.ADMIN, path) ? null : access.ungranted(Permission.READ, path);
            case Query.CountDescendants _, Query.GetQuota _ -> access.ungrantedInTree(Permission.READ, path);
            case Query.ListSessions _, Query.ListEphemerals _, Query.ListQuotas _, Query.CheckPermission _ -> null;
        };
    }
}
