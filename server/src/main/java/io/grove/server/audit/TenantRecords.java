package io.grove.server.audit;

import io.grove.access.AccessEdit;
import io.grove.access.AccessTable;
import io.grove.access.Tenant;
import io.grove.machine.MachineState;
import io.grove.server.read.Visibility;
import io.grove.server.request.Operation;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which tenants a record is about, and what their owners see of it. */
public final class TenantRecords {
    /** Operations whose details concern only one tenant, even if the record has no path. */
    private static final Set<String> WITH_OWN_DETAIL =
            Set.of(Operation.CHANGE_ACCESS.label(), Operation.KILL_SESSION.label());

    private TenantRecords() {}

    /** Returns the record tagged with the tenants of its paths and of the session. */
    public static AuditRecord marked(AuditRecord record, MachineState state, SessionId session) {
        AccessTable policy = state.access();
        if (policy.tenants().isEmpty()) {
            return record;
        }
        Set<String> names = new TreeSet<>();
        String own = state.sessions().tenantOf(session);
        if (!own.isEmpty()) {
            names.add(own);
        }
        for (String path : record.paths()) {
            Tenant tenant = policy.tenantAt(path);
            if (tenant != null) {
                names.add(tenant.name());
            } else if (isDeletedTree(record)) {
                policy.tenants().forEach((name, below) -> {
                    if (below.root().isWithin(new ZnodePath(path))) {
                        names.add(name);
                    }
                });
            }
        }
        return names.isEmpty() ? record : record.of(List.copyOf(names));
    }

    private static boolean isDeletedTree(AuditRecord record) {
        return record.operation().equals(Operation.DELETE_TREE.label())
                && record.outcome().equals(AuditRecord.OK);
    }

    /** Returns the tenant that an edit concerns; an empty list if the edit names anything outside that tenant. */
    static List<String> of(AccessEdit edit, AccessTable before, AccessTable after) {
        return switch (edit) {
            case AccessEdit.SetTenant set -> List.of(set.tenant().name());
            case AccessEdit.RemoveTenant remove -> List.of(remove.tenant());
            case AccessEdit.SetMode set -> nameOf(after.tenantAt(set.path().value()));
            case AccessEdit.SetGrant grant -> {
                Tenant tenant = tenantOfRole(grant.role(), before, after);
                yield tenant != null && grant.path().isWithin(tenant.root()) ? nameOf(tenant) : List.of();
            }
            case AccessEdit.AddRole _, AccessEdit.RemoveRole _, AccessEdit.Bind _, AccessEdit.Unbind _ ->
                nameOf(tenantOfRole(edit.role(), before, after));
            case AccessEdit.AddUser _, AccessEdit.RemoveUser _, AccessEdit.AddSecret _ -> List.of();
            case AccessEdit.RemoveSecret _, AccessEdit.SetDuties _ -> List.of();
        };
    }

    /** Returns the tenant of a role, unless the role existed outside that tenant before the change. */
    private static @Nullable Tenant tenantOfRole(String role, AccessTable before, AccessTable after) {
        return before.roles().containsKey(role) && before.tenantOfRole(role) == null ? null : after.tenantOfRole(role);
    }

    private static List<String> nameOf(@Nullable Tenant tenant) {
        return tenant == null ? List.of() : List.of(tenant.name());
    }

    /** The part of a record that is visible; null if there is none. */
    static @Nullable AuditRecord seen(AuditRecord record, Visibility whole) {
        if (whole.isWhole()) {
            return record;
        }
        Visibility visibility = whole.at(record.zxid());
        List<String> tenants =
                record.tenants().stream().filter(visibility::seesTenant).toList();
        // Tenants see notices about missing records, because the lost records may have been theirs.
        if (tenants.isEmpty() && (visibility.isEmpty() || !record.isNotice())) {
            return null;
        }
        List<String> paths =
                record.paths().stream().filter(visibility::seesPath).toList();
        boolean isOwn = paths.size() == record.paths().size()
                && (!paths.isEmpty()
                        || (WITH_OWN_DETAIL.contains(record.operation())
                                && record.outcome().equals(AuditRecord.OK)));
        if (isDeletedTree(record) && !isOwn) {
            paths = visibility.tenants().stream()
                    .map(Tenant::root)
                    .filter(root ->
                            record.paths().stream().anyMatch(top -> root.value().startsWith(top + "/")))
                    .map(ZnodePath::value)
                    .toList();
        }
        return new AuditRecord(
                record.timeMs(),
                record.zxid(),
                record.member(),
                record.client(),
                record.operation(),
                paths,
                record.outcome(),
                isOwn ? record.detail() : "",
                tenants,
                record.isProtected());
    }
}
