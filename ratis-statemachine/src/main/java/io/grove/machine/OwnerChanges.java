package io.grove.machine;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.command.ErrorCode;
import io.grove.command.Explanation;
import io.grove.tree.SystemPaths;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What a caller who is not an administrator may change in the policy: the roles of the tenants that it owns. */
final class OwnerChanges {
    /** Largest {@link AccessTable#size} of the roles of one tenant. */
    private static final int TENANT_SIZE_MAX = 64_000;

    private static final int TENANT_NETWORKS_MAX = 8;

    /** The remaining tenth of the policy size limit is reserved for administrators. */
    private static final int SIZE_MAX = AccessTable.SIZE_MAX / 10 * 9;

    private static final int NETWORKS_MAX = AccessTable.NETWORKS_MAX / 2;

    private OwnerChanges() {}

    /** Why the caller may not make these edits; null if it may. */
    static @Nullable Rejection rejectionOfEdits(Draft draft, List<AccessEdit> edits) {
        List<Tenant> owned = draft.access().ownedTenants();
        if (owned.isEmpty()) {
            return Rejection.of(ErrorCode.NO_AUTH, "changing the policy needs ADMIN on " + SystemPaths.ZOOKEEPER);
        }
        Set<String> checked = new TreeSet<>();
        for (int i = 0; i < edits.size(); i++) {
            AccessEdit edit = edits.get(i);
            String role = edit instanceof AccessEdit.SetDuties ? "" : edit.role();
            Tenant tenant = owned.stream()
                    .filter(own -> role.startsWith(own.rolePrefix()))
                    .findFirst()
                    .orElse(null);
            if (tenant == null
                    || (checked.add(role) && draft.policy().tenantOfRole(role) == null)
                    || (edit instanceof AccessEdit.SetGrant grant
                            && !grant.path().isWithin(tenant.root()))) {
                Tenant named = tenant == null ? owned.getFirst() : tenant;
                return new Rejection(
                        ErrorCode.NO_AUTH,
                        Explanation.of("'" + edit.text() + "' needs ADMIN on " + SystemPaths.ZOOKEEPER
                                        + ": an owner of the tenant " + named.name()
                                        + " can manage only roles whose names begin with '" + named.rolePrefix()
                                        + "' and that grant nothing outside of " + named.root())
                                .with("edit", i));
            }
        }
        return null;
    }

    /** Why the changed policy is too large for an owner's change; null if it is not, or has not grown. */
    static @Nullable Rejection rejectionOfSize(Draft draft, AccessTable after) {
        AccessTable before = draft.policy();
        for (Tenant tenant : draft.access().ownedTenants()) {
            Rejection rejection = rejectionOfGrowth(
                    "the roles of the tenant " + tenant.name(),
                    before.of(List.of(tenant)),
                    after.of(List.of(tenant)),
                    TENANT_SIZE_MAX,
                    TENANT_NETWORKS_MAX);
            if (rejection != null) {
                return rejection;
            }
        }
        return rejectionOfGrowth("the policy", before, after, SIZE_MAX, NETWORKS_MAX);
    }

    private static @Nullable Rejection rejectionOfGrowth(
            String what, AccessTable before, AccessTable after, int sizeMax, int networksMax) {
        if (after.size() > Math.max(sizeMax, before.size())) {
            return tooLarge(what, "bytes", after.size(), sizeMax);
        }
        return after.networks() > Math.max(networksMax, before.networks())
                ? tooLarge(what, "networks", after.networks(), networksMax)
                : null;
    }

    private static Rejection tooLarge(String what, String unit, long actual, long limit) {
        return Rejection.limited(
                ErrorCode.TOO_LARGE,
                what + " would have " + actual + " " + unit + ", and an owner may use " + limit,
                actual,
                limit);
    }
}
