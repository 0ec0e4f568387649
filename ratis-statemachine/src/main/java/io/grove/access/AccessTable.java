package io.grove.access;

import io.grove.collection.PersistentSortedMap;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The policy: users, roles, closed paths and tenants. Immutable. {@link Access} evaluates the policy for a caller. */
public final class AccessTable {
    /** Largest {@link #size}. Each change takes time in proportion to it, and the policy must fit into one message. */
    public static final int SIZE_MAX = 3_000_000;

    /**
     * The maximum number of role members with the scheme {@code ip} ({@link #networks}). It is limited because each
     * write compares its caller with all of them.
     */
    public static final int NETWORKS_MAX = 100;

    /** The maximum number of a caller's groups that fit in a log entry. */
    private static final int LOGGED_GROUPS_MAX = 256;

    /** The bytes that each policy entry, such as a user or a grant, adds to {@link #size} besides its text. */
    private static final int ENTRY_SIZE = 40;

    /** The initial policy, before any change. It adds nothing to the digest or the snapshot. */
    public static final AccessTable EMPTY = new AccessTable(
            0,
            PersistentSortedMap.empty(),
            PersistentSortedMap.empty(),
            PersistentSortedMap.empty(),
            PersistentSortedMap.empty());

    private final long version;
    private final PersistentSortedMap<String, List<Secret>> users;
    private final PersistentSortedMap<String, Role> roles;
    private final PersistentSortedMap<ZnodePath, PathMode> paths;
    private final PersistentSortedMap<String, Tenant> tenants;
    private final AccessIndex index;

    AccessTable(
            long version,
            PersistentSortedMap<String, List<Secret>> users,
            PersistentSortedMap<String, Role> roles,
            PersistentSortedMap<ZnodePath, PathMode> paths,
            PersistentSortedMap<String, Tenant> tenants) {
        this.version = version;
        this.users = users;
        this.roles = roles;
        this.paths = paths;
        this.tenants = tenants;
        this.index = new AccessIndex(users, roles, paths, tenants);
    }

    /** The policy after these edits, with a new version. */
    public AccessTable with(List<AccessEdit> edits, long newVersion) throws EditRejectedException {
        return new Editor(this).apply(edits, newVersion);
    }

    /** Zxid of the last change; 0 before the first. */
    public long version() {
        return version;
    }

    /** The secrets of each user, the older one first. */
    public PersistentSortedMap<String, List<Secret>> users() {
        return users;
    }

    /** The roles by name. */
    public PersistentSortedMap<String, Role> roles() {
        return roles;
    }

    /** The paths with the mode REPORT or CLOSED. */
    public PersistentSortedMap<ZnodePath, PathMode> paths() {
        return paths;
    }

    /** The tenants by name. */
    public PersistentSortedMap<String, Tenant> tenants() {
        return tenants;
    }

    /** The tenant whose subtree contains a path; null if there is none. The path need not be valid. */
    public @Nullable Tenant tenantAt(String path) {
        return tenants.isEmpty() || !path.startsWith("/") ? null : index.tenantAt(path);
    }

    /**
     * Whether a path belongs to a tenant that moved here after this zxid. The path's content at that zxid is not the
     * tenant's.
     */
    public boolean isBeforeArrival(ZnodePath path, long zxid) {
        Tenant tenant = tenantAt(path.value());
        return tenant != null
                && zxid < tenant.sinceZxid()
                && !tenant.moveState().equals(MoveState.NONE);
    }

    /**
     * The tenant whose owners manage a role; null if there is none. The role's name begins with the tenant's name, and
     * the role, if it exists, gives nothing outside of the tenant's subtree.
     */
    public @Nullable Tenant tenantOfRole(String name) {
        Tenant tenant = tenants.get(Tenant.nameIn(name));
        Role role = roles.get(name);
        return tenant != null && (role == null || tenant.confines(role)) ? tenant : null;
    }

    /**
     * The part of this policy that belongs to the given tenants: the tenants, their roles, and the modes of their
     * roots.
     */
    public AccessTable of(List<Tenant> some) {
        PersistentSortedMap<String, Role> ownRoles = PersistentSortedMap.empty();
        PersistentSortedMap<ZnodePath, PathMode> roots = PersistentSortedMap.empty();
        PersistentSortedMap<String, Tenant> own = PersistentSortedMap.empty();
        for (Tenant tenant : some) {
            own = own.plus(tenant.name(), tenant);
            roots = roots.plus(tenant.root(), Objects.requireNonNull(paths.get(tenant.root())));
            for (Map.Entry<String, Role> role : roles.entriesFrom(tenant.rolePrefix())) {
                if (!role.getKey().startsWith(tenant.rolePrefix())) {
                    break;
                }
                ownRoles = tenant.confines(role.getValue()) ? ownRoles.plus(role.getKey(), role.getValue()) : ownRoles;
            }
        }
        return new AccessTable(version, PersistentSortedMap.empty(), ownRoles, roots, own);
    }

    AccessIndex index() {
        return index;
    }

    /** Whether some path has the mode CLOSED. */
    public boolean hasClosedPaths() {
        return index.hasClosedPaths();
    }

    /** Whether some path has the mode REPORT. */
    public boolean hasReportedPaths() {
        return index.hasReportedPaths();
    }

    /** Whether exactly this identity is a member of some role. */
    public boolean names(Identity member) {
        return index.rolesOf(member) != null;
    }

    /**
     * The caller without the groups that no role names, which affect no decision and would only fill the log. Keeps as
     * many of the other groups as fit in a log entry.
     */
    public Caller withoutUnnamedGroups(Caller caller) {
        for (Identity identity : caller.identities()) {
            if (identity.scheme().equals(Identity.GROUP)) {
                return withNamedGroups(caller);
            }
        }
        return caller;
    }

    private Caller withNamedGroups(Caller caller) {
        List<Identity> kept = new ArrayList<>();
        int groups = 0;
        for (Identity identity : caller.identities()) {
            if (!identity.scheme().equals(Identity.GROUP) || (names(identity) && groups++ < LOGGED_GROUPS_MAX)) {
                kept.add(identity);
            }
        }
        return new Caller(kept);
    }

    /** The edits that build this policy from nothing. Digest and snapshot depend on their order. */
    public List<AccessEdit> edits() {
        List<AccessEdit> edits = new ArrayList<>();
        users.forEach((name, secrets) -> {
            edits.add(new AccessEdit.AddUser(name));
            secrets.forEach(secret -> edits.add(new AccessEdit.AddSecret(name, secret)));
        });
        roles.forEach((name, role) -> {
            edits.add(new AccessEdit.AddRole(name));
            if (role.duties() != 0) {
                edits.add(new AccessEdit.SetDuties(name, role.duties()));
            }
            role.grants().forEach((path, mask) -> edits.add(new AccessEdit.SetGrant(name, path, mask)));
            role.members().forEach((member, _) -> edits.add(new AccessEdit.Bind(name, member)));
        });
        paths.forEach((path, mode) -> edits.add(new AccessEdit.SetMode(path, mode)));
        tenants.forEach((name, tenant) -> edits.add(new AccessEdit.SetTenant(tenant)));
        return edits;
    }

    /** An upper bound for the policy's size in bytes in a response to a client. */
    public long size() {
        return index.entries() * ENTRY_SIZE + index.textBytes();
    }

    /** The total number of the policy's path components, users, secrets, roles, members, grants and tenants. */
    public long entries() {
        return index.entries();
    }

    /** The number of modes, grants and tenant roots below a path. */
    public int pathsBelow(ZnodePath top) {
        AccessIndex.Node node = index.find(top);
        return node == null ? 0 : node.pathsBelow();
    }

    /** The number of distinct role members with the scheme {@code ip}. */
    public int networks() {
        return index.networks().size();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AccessTable table && version == table.version && edits().equals(table.edits());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version);
    }
}
